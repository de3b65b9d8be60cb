// Reads the arguments of `quorum` and of `npm start`.
import { parseArgs } from 'node:util';

export const help = `Usage:
  quorum [--port <number>] [--host [<address>]] [--base </path/>]
  quorum export <folder> [--base </path/>]

Without a command, Quorum serves the course. "export" writes it to a folder for any static host.

  --port <number>     the port to serve on (default: $PORT or 4173; 0 picks a free one)
  --host [<address>]  let other devices connect, on one address or all of them (default: only this computer)
  --base </path/>     the path the site is served under (default: $BASE_PATH or /)
  -h, --help          show this help
  -v, --version       show the version`;

const options = /** @type {const} */ ({
  port: { type: 'string' },
  host: { type: 'string' },
  base: { type: 'string' },
  help: { type: 'boolean', short: 'h' },
  version: { type: 'boolean', short: 'v' },
});

/**
 * @typedef {{ command: 'help' } | { command: 'version' } | { command: 'export', folder: string, base: string }
 *   | { command: 'serve', port: number, host: string, base: string }} Options
 */

/**
 * Throws an error that says what is wrong with the arguments.
 * @param {readonly string[]} argv
 * @param {Record<string, string | undefined>} env
 * @returns {Options}
 */
export function parseOptions(argv, env) {
  // `parseArgs` doesn't support an option with an optional value.
  const args = argv.map((arg, i) =>
    arg === '--host' && (argv[i + 1] ?? '-').startsWith('-') ? '--host=0.0.0.0' : arg,
  );
  const unknown = parseArgs({ args, options, strict: false, tokens: true }).tokens.find(
    (token) => token.kind === 'option' && !Object.hasOwn(options, token.name),
  );
  if (unknown) throw new Error(`Unknown option ${args[unknown.index]}. Use --help to list the options.`);
  const { values, positionals } = parseArgs({ args, options, allowPositionals: true });
  if (values.help) return { command: 'help' };
  if (values.version) return { command: 'version' };
  const base = parseBase(values.base ?? env.BASE_PATH ?? '/');
  const [command, folder, ...more] = positionals;
  if (command === undefined) {
    const port = parsePort(values.port ?? (env.PORT || '4173'));
    return { command: 'serve', port, host: values.host || 'localhost', base };
  }
  if (command !== 'export') throw new Error(`Unknown command ${command}. Use --help to list the commands.`);
  if (!folder || more.length > 0) throw new Error('The export needs one folder, as in "quorum export site".');
  if (values.port ?? values.host) {
    throw new Error("The export doesn't start a server, so it doesn't accept --port or --host.");
  }
  return { command, folder, base };
}

/** @param {string} text */
export function parsePort(text) {
  if (/^\s*\d+\s*$/.test(text) && Number(text) <= 65_535) return Number(text);
  throw new Error(`The port must be a whole number from 0 to 65535, not "${text}".`);
}

/** @param {string} text The slashes at both ends may be left out. */
function parseBase(text) {
  const names = text.split('/').filter((name) => name !== '');
  if (names.every((name) => /^[\w.~-]+$/.test(name) && !/^\.+$/.test(name))) return ['', ...names, ''].join('/');
  throw new Error(`The base must be a path such as /quorum/, made of letters, digits and . _ ~ -, not "${text}".`);
}
