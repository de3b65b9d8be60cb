// Builds the site that goes into the package. npm runs `prepare` when it packs Quorum or installs it from a Git URL,
// but also after every `npm install` in a clone. Only in the first two cases does it say where the package comes from.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { buildPackagedSite } from './build-site.mjs';
import { root, setUp } from './set-up.mjs';

// npm would report success here, but leave only a link to its temporary clone, which it then deletes.
if (process.env['_PACOTE_NO_PREPARE_'] && process.env.npm_config_global === 'true') {
  console.error(
    'npm cannot install Quorum globally from a Git URL. Leave out --global, ' +
      'or run "npm pack" with the URL and install the file that it writes.',
  );
  process.exit(1);
}

if (process.env.npm_package_resolved !== undefined) {
  if (!existsSync(join(root, 'node_modules/vite'))) setUp();
  buildPackagedSite();
}
