// `boot.js` loads this if the app cannot start, because a script is missing or broken. The usual cause is that the
// service worker keeps pages of one version and scripts of another, so it helps to download everything again.
// This file must never touch IndexedDB, localStorage or any other cache, because a learner's progress is there.
const scope = new URL('.', import.meta.url).href;
// Marks that a repair was tried, so that the page cannot reload in a loop. The app removes the mark once it has started
// (`src/device/services/updates/chunk-reload.ts`).
const REPAIRED_KEY = 'quorum.repaired';

const isServerReachable = () =>
  fetch(`${scope}version.json`, { cache: 'no-store' }).then(
    ({ ok }) => ok,
    () => false,
  );

function isFirstTry() {
  try {
    if (sessionStorage.getItem(REPAIRED_KEY)) return false;
    sessionStorage.setItem(REPAIRED_KEY, 'once');
    return true;
  } catch {
    return false;
  }
}

async function repair() {
  // A page without HTTPS has neither caches nor a service worker.
  await globalThis.caches?.delete(`workbox-precache-v2-${scope}`);
  const registration = await navigator.serviceWorker?.getRegistration(scope);
  // It may belong to another site in a folder above this one.
  if (registration?.scope === scope) await registration.unregister();
  location.reload();
}

/** @param {string} message */
function showNotice(message) {
  const notice = document.createElement('div');
  notice.setAttribute('role', 'alert');
  notice.style.cssText =
    'position: relative; z-index: 9; padding: 16px; background: var(--wrong-wash); font: 1rem/1.5 var(--sans)';
  const retryButton = document.createElement('button');
  retryButton.textContent = 'Try again';
  retryButton.style.cssText = 'display: block; margin-top: 8px; min-height: 44px; padding: 0 16px; font: inherit';
  retryButton.addEventListener('click', () => {
    try {
      sessionStorage.removeItem(REPAIRED_KEY);
    } catch {}
    location.reload();
  });
  notice.append(message, retryButton);
  document.body.prepend(notice);
}

const reassurance =
  'Your progress is safe on this device. Please don’t clear this site’s data, because that would delete it.';
// Firefox and Safari also load this file if somebody leaves the page while it starts. Waiting is enough in that case,
// because the page is gone in a moment.
await new Promise((resolve) => setTimeout(resolve, 2000));
if (!(await isServerReachable())) {
  showNotice(
    `Quorum can’t start, because part of it is missing from this device and the network isn’t responding. ${reassurance}`,
  );
} else if (isFirstTry()) {
  await repair();
} else {
  showNotice(
    `Quorum still can’t start after downloading its files again. ${reassurance} A new version may just be on its way, so try again in a few minutes. If that doesn’t help, update your browser.`,
  );
}
