// Finds and installs the browser engines that the long tests use besides Chromium.
import { spawnSync } from 'node:child_process';
import { findProgram, installPackages } from './programs.ts';

/** The path of an installed Firefox, or `undefined`. */
export const findFirefox = (): string | undefined =>
  findProgram(
    ['firefox-esr', 'firefox'],
    ['/Applications/Firefox.app/Contents/MacOS/firefox', 'C:\\Program Files\\Mozilla Firefox\\firefox.exe'],
  );

/** Whether everything that tests/engines/webkit needs is installed. */
function hasWebKit(): boolean {
  const binding = 'import gi; gi.require_version("Gtk", "3.0"); gi.require_version("WebKit2", "4.1")';
  return (
    findProgram(['WebKitWebDriver']) !== undefined &&
    findProgram(['Xvfb']) !== undefined &&
    spawnSync('/usr/bin/python3', ['-c', binding]).status === 0
  );
}

const engines = {
  firefox: { isInstalled: () => findFirefox() !== undefined, packages: ['firefox-esr'] },
  webkit: {
    isInstalled: hasWebKit,
    packages: ['webkit2gtk-driver', 'gir1.2-webkit2-4.1', 'gir1.2-gtk-3.0', 'python3-gi', 'xvfb'],
  },
};

/**
 * Installs an engine if it is missing. Returns whether it is installed now, and if not, prints what to install by hand.
 */
export function ensureEngine(name: keyof typeof engines): boolean {
  const { isInstalled, packages } = engines[name];
  if (isInstalled()) return true;
  if (installPackages(packages) && isInstalled()) return true;
  console.error(
    `The app was not tested in ${name}, because it is not installed. ` +
      `On Debian or Ubuntu, run "sudo apt-get install ${packages.join(' ')}", and then this command again. ` +
      'With CI=1, the tests do that themselves.',
  );
  return false;
}
