// @vitest-environment happy-dom
import { beforeEach, expect, test } from 'vitest';
import { createBrowserDevice } from '#device/services/device/browser-device.ts';
import { runBootScript } from '#tests/support/boot-script.ts';

const page = document.documentElement;

/** Opens a page on this device, up to the moment when `public/boot.js` has run and nothing else. */
function openPage(): void {
  for (const { name } of [...page.attributes]) page.removeAttribute(name);
  document.head.innerHTML =
    '<meta name="theme-color" media="(prefers-color-scheme: light)" content="#faf8f3">' +
    '<meta name="theme-color" media="(prefers-color-scheme: dark)" content="#15161a">';
  runBootScript();
}

const look = () => ({
  theme: page.dataset['theme'],
  text: page.dataset['text'],
  lines: page.dataset['lines'],
  letters: page.dataset['letters'],
  isReturning: page.hasAttribute('data-returning'),
  colours: [...document.querySelectorAll('meta')].map(({ content }) => content),
});

beforeEach(() => {
  localStorage.clear();
  openPage();
});

test('on a first visit the page follows the system settings', () => {
  expect(look()).toEqual({ isReturning: false, colours: ['#faf8f3', '#15161a'] });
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
  const left = look();
  openPage();
  expect(look()).toEqual(left);
  expect(left).toEqual({
    theme: 'dark',
    text: 'large',
    lines: 'wide',
    letters: 'wide',
    isReturning: true,
    colours: ['#15161a', '#15161a'],
  });
});

test('a later call of saveFirstPaint keeps the values of earlier calls', () => {
  const device = createBrowserDevice();
  device.saveFirstPaint({ isReturning: true });
  device.saveFirstPaint({ theme: 'light' });
  openPage();
  expect(look()).toMatchObject({ theme: 'light', isReturning: true });
});

test('settings that an older version stored, without the spacing of text, still set the text size', () => {
  localStorage.setItem('quorum.first', '{"textSize":"larger","isReturning":true}');
  openPage();
  expect(look()).toMatchObject({ text: 'larger', isReturning: true });
  expect([look().lines, look().letters]).toEqual([undefined, undefined]);
});

test('choosing the system theme again restores both colours of the browser’s bar', () => {
  const device = createBrowserDevice();
  device.saveFirstPaint({ theme: 'dark' });
  device.saveFirstPaint({ theme: 'system' });
  expect(look().colours).toEqual(['#faf8f3', '#15161a']);
});

test('a page still works if its stored values are damaged', () => {
  localStorage.setItem('quorum.first', '{"theme":');
  openPage();
  expect(look().theme).toBeUndefined();
  createBrowserDevice().saveFirstPaint({ theme: 'dark' });
  openPage();
  expect(look().theme).toBe('dark');
});

test('the learner can install the app once the browser offers it, and the device then says that it is installed', async () => {
  const device = createBrowserDevice();
  expect(device.install.value).toBe('unavailable');
  let asked = 0;
  const offer = Object.assign(new Event('beforeinstallprompt', { cancelable: true }), {
    prompt: () => {
      asked++;
      return Promise.resolve({ outcome: 'accepted' });
    },
  });
  window.dispatchEvent(offer);
  expect(device.install.value).toBe('prompt');
  expect(offer.defaultPrevented).toBe(true);

  await device.promptInstall();
  await device.promptInstall();
  expect(asked).toBe(1);
  window.dispatchEvent(new Event('appinstalled'));
  expect(device.install.value).toBe('installed');
});
