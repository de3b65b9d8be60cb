// Installs what the tests need. The installers' output goes to a log, and is only printed if they fail.
import { join, relative } from 'node:path';
import { print, withProgress } from './progress.mjs';
import { runLogged, testLogs } from './run-logged.mjs';
import { hasPackages, requireNode, root } from './set-up.mjs';

const logFile = join(testLogs, 'install.log');
/** The tests can go on without a font or the headless shell, so only the output shows that apt-get has failed. */
const ENDS_WITH_APT_ERROR = /\n(E|sudo): .*\s*$/;

/** apt-get can't run twice at once, so each installation waits for the previous one. */
let queue = Promise.resolve(true);

/** Ends the process if Node is unsupported or the packages can't be installed. */
export async function setUpTests() {
  requireNode();
  if (hasPackages()) return;
  print(process.stdout, `Installing packages… The output is in ${relative(root, logFile)}.`);
  if (!(await withProgress(process.stdout, () => 'npm ci', install('packages')))) process.exit(1);
}

/**
 * Runs one of the installers in `installers.mjs`, and returns whether the tests that need it can run.
 * @param {string} name
 */
export function install(name) {
  queue = queue.then(async () => {
    const { hasPassed, log } = await runLogged([process.execPath, 'build/commands/installers.mjs', name], logFile);
    if (!hasPassed || ENDS_WITH_APT_ERROR.test(log)) print(process.stdout, `\n${log.trim()}\n`);
    return hasPassed;
  });
  return queue;
}
