// npm runs `prepare` when it packs Quorum or installs it from a Git URL, and then this builds the package's site. It also
// runs it after every `npm install` in a clone, without saying where the package comes from, and then this writes the
// schemas that editors use for the content.
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { buildPackagedSite } from './build-site.ts';
import { markAsInstalled, root, run, setUp } from './set-up.ts';

// npm clones a Git URL into its cache. For a global install it would report success, but leave only a link to that
// clone, which it then deletes.
const { npm_config_global: isGlobal, npm_config_cache: cache = '' } = process.env;
if (isGlobal === 'true' && existsSync(cache) && root.startsWith(realpathSync(cache))) {
  console.error(
    'npm cannot install Quorum globally from a Git URL. Omit --global, ' +
      'or run "npm pack --allow-git=all" with the URL and install the file that it writes.',
  );
  process.exit(1);
}

const hasTools = existsSync(join(root, 'node_modules/vite'));

if (process.env.npm_package_resolved !== undefined) {
  if (!hasTools) setUp();
  buildPackagedSite();
} else if (hasTools) {
  // Only a whole `npm ci` is sure to leave exactly the packages of the lock file, and npm runs this in a dry run too.
  const { npm_command: command, npm_config_omit: omit, npm_config_dry_run: dryRun } = process.env;
  if (command === 'ci' && !omit && !dryRun) markAsInstalled();
  // A mistake in the sources must not keep anybody from installing the packages, so a failure is only printed.
  run(process.execPath, ['authoring/commands/write-schemas.ts']);
}
