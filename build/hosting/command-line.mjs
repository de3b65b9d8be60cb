// What `quorum`, `npm start` and `npm run export` have in common. They differ in where the built site comes from.
import { readFileSync } from 'node:fs';
import { networkInterfaces } from 'node:os';
import { resolve } from 'node:path';
import { serve } from './serve.mjs';
import { addressWords } from './address-words.mjs';
import { exportSite } from './export-site.mjs';
import { help, readOptions } from './options.mjs';
import { readerFor } from './packaged-site.mjs';

/**
 * Does what the arguments ask for, or says why it cannot. `siteFor` is called only if the arguments are right, and
 * returns the folder of the built site.
 * @param {readonly string[]} words
 * @param {(wanted: { command: string, base: string }) => string} siteFor
 */
export async function runCommandLine(words, siteFor) {
  try {
    const wanted = readOptions(words, process.env);
    if (wanted.command === 'help') console.log(help);
    else if (wanted.command === 'version') console.log(version());
    else if (wanted.command === 'export') writeExport(siteFor(wanted), wanted);
    else await startServing(siteFor(wanted), wanted);
  } catch (error) {
    console.error(error.message);
    process.exitCode = 1;
  }
}

const version = () => JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8')).version;

function writeExport(root, { folder, base }) {
  const count = exportSite({ root, folder, base });
  console.log(`Wrote ${count} files to ${resolve(folder)}. Serve them over HTTPS at ${base} on your host.`);
  if (base !== '/') console.log("A host reads _headers only in its top folder, so add that file's lines there.");
}

async function startServing(root, { port, host, base }) {
  const { url } = await serve({ root, base, port, host, readFile: readerFor(root, base) }).catch((error) => {
    const noSuchHost = `${host} isn't one of this computer's addresses. --host without an address uses all of them.`;
    const reasons = {
      EADDRINUSE: `port ${port} is already in use. Choose another one with --port or PORT.`,
      EACCES: `you don't have permission to use port ${port}. Choose another one with --port or PORT.`,
      EADDRNOTAVAIL: noSuchHost,
      ENOTFOUND: noSuchHost,
      EAI_AGAIN: noSuchHost,
    };
    throw new Error(`Can't serve Quorum: ${reasons[error.code] ?? error.message}`);
  });
  console.log(addressWords(url, networkInterfaces(), process.stdout.hasColors?.() ?? false));
}
