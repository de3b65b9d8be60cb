// `npm start` and `npm run export`: installs what is missing, builds, and then does the same as the `quorum` command.
import { setUp } from './set-up.mjs';

setUp();
const { runCommandLine } = await import('../hosting/command-line.mjs');
const { buildPackagedSite, buildServedSite } = await import('./build-site.mjs');

await runCommandLine(process.argv.slice(2), ({ command, base }) =>
  command === 'export' ? buildPackagedSite() : buildServedSite(base),
);
