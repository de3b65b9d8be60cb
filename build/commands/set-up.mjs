// Makes sure that a command can run: Node has to be a supported version, and the packages of the lock file have to be
// installed. This file uses only old syntax, so that an old Node can still say that it is too old.
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

export const root = join(dirname(fileURLToPath(import.meta.url)), '..', '..');

/** On Windows, npm and the programs of packages are batch files, which only a shell can start. */
const needsShell = process.platform === 'win32';
const quoted = (word) => (/^[\w./:=-]+$/.test(word) ? word : `"${word}"`);

/**
 * The arguments with which `spawn` or `spawnSync` start a command on any system.
 * @param {string} command
 * @param {readonly string[]} args
 * @param {import('node:child_process').SpawnOptions} [options]
 * @returns {[string, readonly string[], import('node:child_process').SpawnOptions]}
 */
export function launchOf(command, args, options) {
  const all = Object.assign({ cwd: root, shell: needsShell }, options);
  return needsShell ? [[command, ...args].map(quoted).join(' '), [], all] : [command, args, all];
}

/** The path of a program from one of the installed packages. */
export const localProgram = (name) => join(root, 'node_modules', '.bin', name);

/** Runs a command, shows its output, and returns its exit code. */
export function run(command, args, env) {
  const options = { stdio: 'inherit', env: Object.assign({}, process.env, env) };
  const { status, error } = spawnSync(...launchOf(command, args, options));
  if (error) console.error(`Couldn't start ${command}: ${error.message}`);
  return status === null ? 1 : status;
}

/**
 * Whether `engines` in `package.json` accepts this version of Node.
 * @param {string} version
 */
export const isSupportedNode = (version) => Number.parseInt(version, 10) >= 26;

/** On an older version, npm can leave out a tool's native code without an error, and the build then fails. */
function requireNode() {
  if (isSupportedNode(process.versions.node)) return;
  console.error(
    `Quorum needs Node 26 or newer, but this is Node ${process.versions.node}. Get it from nodejs.org, then run the command again.`,
  );
  process.exit(1);
}

const mark = join(root, 'node_modules', '.cache', 'installed-lock');

/** The lock file and this Node, on which npm's choice of packages depends. */
function installation() {
  const lock = createHash('sha256')
    .update(readFileSync(join(root, 'package-lock.json')))
    .digest('hex');
  return [lock, process.versions.node, process.platform, process.arch].join(' ');
}

export function markAsInstalled() {
  mkdirSync(dirname(mark), { recursive: true });
  writeFileSync(mark, installation());
}

const hasPackages = () => existsSync(mark) && readFileSync(mark, 'utf8') === installation();

function requirePackages() {
  if (hasPackages()) return;
  console.log('Installing packages…');
  // The build needs its tools here, whatever NODE_ENV or the npm command that has called us says.
  const status = run('npm', ['ci', '--include=dev', '--no-global', '--no-dry-run', '--no-audit', '--no-fund']);
  if (status !== 0) {
    console.error('npm ci failed: the packages could not be installed. Check your network connection.');
    process.exit(status);
  }
  markAsInstalled();
}

export function setUp() {
  requireNode();
  requirePackages();
}
