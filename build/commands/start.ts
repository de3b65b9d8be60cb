// `npm start` and `npm run export`: installs what is missing, builds, and then does the same as the `quorum` command.
import { buildPackagedSite, buildServedSite } from './build-site.ts';
import { setUp } from './set-up.ts';

setUp();
// This module imports a package, so it can only be loaded now.
const { runCommandLine } = await import('../hosting/command-line.mjs');

await runCommandLine(process.argv.slice(2), ({ command, base }) =>
  command === 'export' ? buildPackagedSite() : buildServedSite(base),
);
