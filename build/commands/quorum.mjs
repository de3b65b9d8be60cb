#!/usr/bin/env node
// The command of the installed package. It serves or exports the site that was built when the package was packed.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import './check-node.cjs';

// An old Node would fail to link these modules before the check could run.
const { runCommandLine } = await import('../hosting/command-line.mjs');
const { packagedSite } = await import('../hosting/packaged-site.mjs');

if (process.env['COURSE']) {
  console.warn(
    'COURSE is ignored, because this package contains one built course. To pack another, run "npm pack" with COURSE in a clone.',
  );
}

await runCommandLine(process.argv.slice(2), () => {
  if (existsSync(join(packagedSite, 'sw.js'))) return packagedSite;
  throw new Error(
    'This copy of Quorum has no built site. In a clone, use "npm start" or "npm run export". ' +
      'Otherwise install it again without --ignore-scripts, or from a file made by "npm pack".',
  );
});
