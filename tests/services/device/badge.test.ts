import { afterEach, expect, test, vi } from 'vitest';
import { badgeState } from '#services/device/badge.ts';

afterEach(() => vi.unstubAllGlobals());

const setAppBadge = () => {};
const iPhone = { userAgent: 'iPhone', standalone: true, setAppBadge };

test.each([
  ['Chrome on Windows', { userAgent: 'Windows NT', setAppBadge }, 'default', 'available'],
  ['Chrome on Android', { userAgent: 'Linux; Android 14', setAppBadge }, 'granted', 'unavailable'],
  ['Safari on an iPhone', { userAgent: 'iPhone', standalone: false }, 'default', 'unavailable'],
  ['the app on an iPhone', iPhone, 'default', 'needsPermission'],
  ['the app on an iPhone', iPhone, 'granted', 'available'],
  ['the app on an iPhone', iPhone, 'denied', 'unavailable'],
])('the badge is promised only where it shows: %s (%#)', (_device, navigator, permission, state) => {
  vi.stubGlobal('navigator', navigator);
  vi.stubGlobal('Notification', { permission });
  expect(badgeState()).toBe(state);
});
