import { beforeEach, expect, test } from 'vitest';
import { createBrowserDevice } from '#device/services/browser/browser-device.ts';
import { runBootScript } from '#tests/support/boot-script.ts';

const root = document.documentElement;

/** Simulates opening a page on this device, up to the point where only `public/boot.js` has run. */
function openPage(): void {
  for (const { name } of [...root.attributes]) root.removeAttribute(name);
  document.head.innerHTML =
    '<meta name="theme-color" media="(prefers-color-scheme: light)" content="#faf8f3">' +
    '<meta name="theme-color" media="(prefers-color-scheme: dark)" content="#15161a">';
  runBootScript();
}

const readAppearance = () => ({
  theme: root.dataset['theme'],
  text: root.dataset['text'],
  lines: root.dataset['lines'],
  letters: root.dataset['letters'],
  isReturning: root.hasAttribute('data-returning'),
  colours: [...document.querySelectorAll('meta')].map(({ content }) => content),
});

beforeEach(() => {
  localStorage.clear();
  openPage();
});

test('on a first visit the page follows the system settings', () => {
  expect(readAppearance()).toEqual({ isReturning: false, colours: ['#faf8f3', '#15161a'] });
});

test('the first paint of the next visit looks like the page that the learner left', () => {
  createBrowserDevice().saveFirstPaint({
    theme: 'dark',
    textSize: 'large',
    lines: 'wide',
    letters: 'wide',
    shortcuts: false,
    isReturning: true,
  });
  const previousAppearance = readAppearance();
  openPage();
  expect(readAppearance()).toEqual(previousAppearance);
  expect(previousAppearance).toEqual({
    theme: 'dark',
    text: 'large',
    lines: 'wide',
    letters: 'wide',
    isReturning: true,
    colours: ['#15161a', '#15161a'],
  });
});

test('a page applies a setting that another tab has already saved', () => {
  createBrowserDevice().saveFirstPaint({ theme: 'dark' });
  // This tab's page was painted before the other tab's change.
  root.dataset['theme'] = 'light';
  createBrowserDevice().saveFirstPaint({ theme: 'dark' });
  expect(readAppearance().theme).toBe('dark');
});

test('a later call of saveFirstPaint keeps the values of earlier calls', () => {
  const device = createBrowserDevice();
  device.saveFirstPaint({ isReturning: true });
  device.saveFirstPaint({ theme: 'light' });
  openPage();
  expect(readAppearance()).toMatchObject({ theme: 'light', isReturning: true });
});

test('settings saved by an older version, which had no text spacing, still set the text size', () => {
  localStorage.setItem('quorum.first', '{"textSize":"larger","isReturning":true}');
  openPage();
  expect(readAppearance()).toMatchObject({ text: 'larger', isReturning: true });
  expect([readAppearance().lines, readAppearance().letters]).toEqual([undefined, undefined]);
});

test('choosing the system theme again restores both of the browser’s theme colours', () => {
  const device = createBrowserDevice();
  device.saveFirstPaint({ theme: 'dark' });
  device.saveFirstPaint({ theme: 'system' });
  expect(readAppearance().colours).toEqual(['#faf8f3', '#15161a']);
});

test('a page still works if its stored values are damaged', () => {
  localStorage.setItem('quorum.first', '{"theme":');
  openPage();
  expect(readAppearance().theme).toBeUndefined();
  createBrowserDevice().saveFirstPaint({ theme: 'dark' });
  openPage();
  expect(readAppearance().theme).toBe('dark');
});

test('the learner can install the app once the browser offers it, and the device then reports it as installed', async () => {
  const device = createBrowserDevice();
  expect(device.install.value).toBe('unavailable');
  let promptCount = 0;
  const installEvent = Object.assign(new Event('beforeinstallprompt', { cancelable: true }), {
    prompt: () => {
      promptCount++;
      return Promise.resolve({ outcome: 'accepted' });
    },
  });
  window.dispatchEvent(installEvent);
  expect(device.install.value).toBe('prompt');
  expect(installEvent.defaultPrevented).toBe(true);

  await device.promptInstall();
  await device.promptInstall();
  expect(promptCount).toBe(1);
  window.dispatchEvent(new Event('appinstalled'));
  expect(device.install.value).toBe('installed');
});
