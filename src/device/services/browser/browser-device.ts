import { signal, type Signal } from '@preact/signals';
import { fetchReceivedFile } from '#device/services/backup/received-file.ts';
import type { DeviceService, LogLossDetector, StorageState } from './device-service.ts';
import { readFirstPaint, saveFirstPaint } from './first-paint.ts';
import { hasSeparateStorage } from './separate-storage.ts';

export type BrowserDevice = DeviceService & LogLossDetector;

type InstallState = DeviceService['install']['value'];

/** Only Chromium has this event, so TypeScript has no type for it. `prompt` can only be called once. */
interface InstallPromptEvent extends Event {
  readonly prompt: () => Promise<{ readonly outcome: 'accepted' | 'dismissed' }>;
}

export function createBrowserDevice(): BrowserDevice {
  const install = signal<InstallState>(getInitialInstallState());
  const promptInstall = trackInstallState(install);
  const wasStorageWiped = signal(false);
  // Read this now, because the app soon sets `isReturning` itself.
  const hadStudied = readFirstPaint().isReturning === true;
  let detectorPromise: Promise<LogLossDetector> | undefined;
  const loadLossDetector = () =>
    (detectorPromise ??= import('#device/services/backup/log-loss-detector.ts').then(({ createLogLossDetector }) =>
      createLogLossDetector(wasStorageWiped, hadStudied),
    ));

  return {
    install,
    promptInstall,
    storage: readStorageState,
    persist: requestPersistentStorage,
    downloadFile,
    takeReceivedFile,
    isVersionReplaced,
    saveFirstPaint,
    wasStorageWiped,
    compareLog: async (log) => (await loadLossDetector()).compareLog(log),
    acceptLog: async (log) => (await loadLossDetector()).acceptLog(log),
    forgetLog: async () => (await loadLossDetector()).forgetLog(),
  };
}

function getInitialInstallState(): InstallState {
  if ('isSecureContext' in globalThis && !isSecureContext) return 'needsHttps';
  if (matchMedia('(display-mode: standalone)').matches || hasSeparateStorage()) return 'installed';
  // An iPad's user agent claims to be a Mac, but no Mac has a touch screen.
  const isIos =
    /iPhone|iPad|iPod/.test(navigator.userAgent) ||
    (/Macintosh/.test(navigator.userAgent) && navigator.maxTouchPoints > 1);
  if (isIos) return 'ios';
  return /Macintosh.*Version\/.*Safari/.test(navigator.userAgent) ? 'safari' : 'unavailable';
}

/** Keeps `install` up to date, and returns a function that shows the browser's install prompt. */
function trackInstallState(install: Signal<InstallState>): () => Promise<void> {
  // `public/boot.js` saves the event if it fires before this code has loaded.
  let promptEvent = (self as { earlyInstallOffer?: InstallPromptEvent }).earlyInstallOffer;
  if (promptEvent) install.value = 'prompt';
  addEventListener('beforeinstallprompt', (event) => {
    // Stop the browser from interrupting the learner with its own prompt, because Today offers to install the app.
    event.preventDefault();
    promptEvent = event as InstallPromptEvent;
    install.value = 'prompt';
  });
  addEventListener('appinstalled', () => {
    install.value = 'installed';
  });
  return async () => {
    const event = promptEvent;
    promptEvent = undefined;
    if (event === undefined) return;
    // If the learner declines, the browser may fire a new event later.
    install.value = 'unavailable';
    const { outcome } = await event.prompt();
    if (outcome === 'accepted') install.value = 'installed';
  };
}

/** The service worker never caches `version.json`, so the response always comes from the host. */
async function isVersionReplaced(): Promise<boolean> {
  try {
    const response = await fetch(`${import.meta.env.BASE_URL}version.json`, { cache: 'no-store' });
    const { id } = (await response.json()) as { readonly id?: string };
    return id !== undefined && id !== import.meta.env.BUILD_ID;
  } catch {
    return false;
  }
}

async function readStorageState(): Promise<StorageState> {
  const [estimate, isPersisted] = await Promise.all([
    navigator.storage?.estimate?.(),
    navigator.storage?.persisted?.(),
  ]);
  return {
    isPersisted: isPersisted ?? false,
    usedBytes: estimate?.usage ?? null,
    quotaBytes: estimate?.quota ?? null,
  };
}

const requestPersistentStorage = async (): Promise<boolean> => (await navigator.storage?.persist?.()) ?? false;

function downloadFile(name: string, type: string, content: string | Blob): void {
  const url = URL.createObjectURL(typeof content === 'string' ? new Blob([content], { type }) : content);
  const link = document.createElement('a');
  link.href = url;
  link.download = name;
  link.click();
  // After a minute, the download has its own reference to the data, so the URL can be revoked.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

async function takeReceivedFile(): Promise<File | null> {
  return new URLSearchParams(location.search).has('received') ? fetchReceivedFile() : null;
}
