// Installs the packages of the lock file, and starts programs. It imports no package, because it runs on a clean clone.
import { spawnSync, type SpawnOptions } from 'node:child_process';
import { hash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export const root = join(import.meta.dirname, '../..');

const stampFile = join(root, 'node_modules/.cache/installed-lock');

/** Installs the packages, unless they were already installed from this lock file and for this Node. */
export function setUp(): void {
  if (existsSync(stampFile) && readFileSync(stampFile, 'utf8') === describeInstallation()) return;
  console.log('Installing packages…');
  // The build needs its tools here, whatever NODE_ENV or the npm command that has called us says.
  const status = run('npm', ['ci', '--include=dev', '--no-global', '--no-dry-run', '--no-audit', '--no-fund']);
  if (status !== 0) {
    console.error('npm ci failed: the packages could not be installed. Check your network connection.');
    process.exit(status);
  }
  markAsInstalled();
}

export function markAsInstalled(): void {
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(stampFile, describeInstallation());
}

/** Runs a command, shows its output, and returns its exit code. */
export function run(command: string, args: readonly string[]): number {
  const { status, error } = spawnSync(...toSpawnArguments(command, args, { stdio: 'inherit' }));
  if (error) console.error(`Couldn't start ${command}: ${error.message}`);
  return status ?? 1;
}

/** On Windows, npm and the programs of packages are batch files, which only a shell can start. */
export function toSpawnArguments(
  command: string,
  args: readonly string[],
  options?: SpawnOptions,
): [string, readonly string[], SpawnOptions] {
  if (process.platform !== 'win32') return [command, args, { cwd: root, ...options }];
  const quote = (word: string) => (/^[\w./:=-]+$/.test(word) ? word : `"${word}"`);
  return [[command, ...args].map(quote).join(' '), [], { cwd: root, shell: true, ...options }];
}

export const getPackageProgram = (name: string): string => join(root, 'node_modules/.bin', name);

/** npm's choice of packages depends on the lock file, Node and the platform. */
function describeInstallation(): string {
  const lockHash = hash('sha256', readFileSync(join(root, 'package-lock.json')));
  return [lockHash, process.versions.node, process.platform, process.arch].join(' ');
}
