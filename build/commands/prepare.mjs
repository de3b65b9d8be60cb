// Builds the site that goes into the package. npm runs `prepare` when it packs Quorum or installs it from a Git URL,
// but also after every `npm install` in a clone. Only in the first two cases does it say where the package comes from.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildPackagedSite } from './build-site.mjs';
import { root, setUp } from './set-up.mjs';

if (process.env.npm_package_resolved !== undefined) {
  if (!existsSync(join(root, 'node_modules/vite'))) setUp();
  buildPackagedSite();
}
