// Installs the thing that its argument names, if that's missing. The installers block and print, so `install.mjs` runs
// this file in a separate process.
import { ensureChromium, ensureHeadlessChromium, ensurePhoneFont } from '../../tests/support/chromium.mjs';
import { ensureEngine } from '../../tests/support/engines.mjs';
import { setUp } from './set-up.mjs';

const installers = {
  packages: setUp,
  font: ensurePhoneFont,
  'headless-chromium': ensureHeadlessChromium,
  chromium: ensureChromium,
  webkit: () => ensureEngine('webkit'),
  firefox: () => ensureEngine('firefox'),
};

try {
  if ((await installers[process.argv[2]]()) === false) process.exitCode = 1;
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
