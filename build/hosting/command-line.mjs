// What `quorum`, `npm start` and `npm run export` have in common. They differ in where the built site comes from.
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import manifest from '../../package.json' with { type: 'json' };
import { serve } from './serve.mjs';
import { formatServerMessage } from './server-message.mjs';
import { exportSite } from './export-site.mjs';
import { help, parseOptions } from './options.mjs';
import { createSiteReader } from './packaged-site.mjs';

/**
 * Does what the arguments ask for, or says why it cannot. `getSiteFolder` is called only if the arguments are right, and
 * returns the folder of the built site.
 * @param {readonly string[]} argv
 * @param {(options: { command: string, base: string }) => string} getSiteFolder
 */
export async function runCommandLine(argv, getSiteFolder) {
  try {
    const options = parseOptions(argv, process.env);
    if (options.command === 'help') console.log(help);
    else if (options.command === 'version') console.log(manifest.version);
    else if (options.command === 'export') writeExport({ ...options, root: getSiteFolder(options) });
    else await startServing({ ...options, root: getSiteFolder(options) });
  } catch (error) {
    console.error(/** @type {Error} */ (error).message);
    process.exitCode = 1;
  }
}

/** @param {{ root: string, folder: string, base: string }} options */
function writeExport({ root, folder, base }) {
  const count = exportSite({ root, folder, base });
  console.log(`Wrote ${count} files to ${resolve(folder)}. Serve them over HTTPS at ${base} on your host.`);
  if (base !== '/') console.log("A host reads _headers only in its top folder, so add that file's lines there.");
}

/** @param {{ root: string, port: number, host: string, base: string }} options */
async function startServing({ root, port, host, base }) {
  const { url } = await serve({ root, base, port, host, readFile: createSiteReader(root, base) }).catch((error) => {
    const noSuchHost = `${host} isn't one of this computer's addresses. --host without an address uses all of them.`;
    /** @type {Record<string, string>} */
    const reasons = {
      EADDRINUSE: `port ${port} is already in use. Choose another one with --port or PORT.`,
      EACCES: `you don't have permission to use port ${port}. Choose another one with --port or PORT.`,
      EADDRNOTAVAIL: noSuchHost,
      ENOTFOUND: noSuchHost,
      EAI_AGAIN: noSuchHost,
    };
    throw new Error(`Can't serve Quorum: ${reasons[error.code] ?? error.message}`);
  });
  console.log(formatServerMessage(url, networkInterfaces(), process.stdout.hasColors?.() ?? false));
}
