import { signal, type Signal } from '@preact/signals';
import type { DeviceService, LogLossDetector } from './device-service.ts';
import { readFirstPaint, saveFirstPaint } from './first-paint.ts';
import { hasSeparateStorage } from './separate-storage.ts';

export type BrowserDevice = DeviceService & LogLossDetector;

/** This code is seldom needed, so it is loaded when it is first called. */
const actions = () => import('./browser-actions.ts');

type Install = DeviceService['install']['value'];

/** An event that only Chromium has, so TypeScript does not know it. `prompt` can be called only once. */
interface InstallPromptEvent extends Event {
  readonly prompt: () => Promise<{ readonly outcome: 'accepted' | 'dismissed' }>;
}

export function createBrowserDevice(): BrowserDevice {
  const install = signal<Install>(installAtStart());
  const promptInstall = followInstall(install);
  const wasEmptied = signal(false);
  // Read this first, because the app soon stores that somebody has studied here.
  const hadStudied = readFirstPaint().isReturning === true;
  let loading: Promise<LogLossDetector> | undefined;
  const knownLog = () =>
    (loading ??= import('#device/services/backup/log-loss-detector.ts').then(({ createLogLossDetector }) =>
      createLogLossDetector(wasEmptied, hadStudied),
    ));

  return {
    install,
    promptInstall,
    storage: async () => (await actions()).readStorageState(),
    persist: async () => (await actions()).requestPersistentStorage(),
    downloadFile: (name, type, text) => void actions().then(({ downloadFile }) => downloadFile(name, type, text)),
    takeReceivedFile: async () => (await actions()).takeReceivedFile(),
    isVersionReplaced,
    saveFirstPaint,
    wasEmptied,
    compareLog: async (log) => (await knownLog()).compareLog(log),
    acceptLog: async (log) => (await knownLog()).acceptLog(log),
    forgetLog: async () => (await knownLog()).forgetLog(),
  };
}

function installAtStart(): Install {
  if ('isSecureContext' in globalThis && !isSecureContext) return 'needsHttps';
  if (matchMedia('(display-mode: standalone)').matches || hasSeparateStorage()) return 'installed';
  // An iPad says that it is a Mac, but no Mac has a touch screen.
  const isIos =
    /iPhone|iPad|iPod/.test(navigator.userAgent) ||
    (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);
  if (isIos) return 'ios';
  return /Macintosh.*Version\/.*Safari/.test(navigator.userAgent) ? 'safari' : 'unavailable';
}

/** Keeps `install` up to date, and returns a function that shows the browser's install prompt. */
function followInstall(install: Signal<Install>): () => Promise<void> {
  // `public/boot.js` keeps an offer that came before this code.
  let offer = (self as { earlyInstallOffer?: InstallPromptEvent }).earlyInstallOffer;
  if (offer) install.value = 'prompt';
  addEventListener('beforeinstallprompt', (event) => {
    // Keep the browser from asking in the middle of something, because Today has the offer.
    event.preventDefault();
    offer = event as InstallPromptEvent;
    install.value = 'prompt';
  });
  addEventListener('appinstalled', () => {
    install.value = 'installed';
  });
  return async () => {
    const event = offer;
    offer = undefined;
    if (event === undefined) return;
    // If the learner declines, the browser may offer it again with a new event.
    install.value = 'unavailable';
    const { outcome } = await event.prompt();
    if (outcome === 'accepted') install.value = 'installed';
  };
}

/** The service worker never keeps `version.json`, so the answer comes from the host. */
async function isVersionReplaced(): Promise<boolean> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}version.json`, { cache: 'no-store' });
    const { id } = (await response.json()) as { readonly id?: string };
    return id !== undefined && id !== import.meta.env.BUILD_ID;
  } catch {
    return false;
  }
}
