/** Whether the icon of the installed app can show a number. */
export type BadgeState = 'unavailable' | 'needsPermission' | 'available';

export function badgeState(): BadgeState {
  // Chrome on Linux and Android may have the function, but shows nothing.
  if (!('setAppBadge' in navigator) || /Linux|Android/.test(navigator.userAgent)) return 'unavailable';
  // Only Apple's browsers have `standalone`. They show a badge only for an app that may send notifications.
  if (!('standalone' in navigator)) return 'available';
  if (typeof Notification === 'undefined') return 'unavailable';
  return ({ granted: 'available', default: 'needsPermission', denied: 'unavailable' } as const)[
    Notification.permission
  ];
}

/** Call this from a tap, or the browser refuses without asking. */
export async function askForBadge(): Promise<BadgeState> {
  await Notification.requestPermission?.();
  return badgeState();
}
