/**
 * The names of everything that this deployment stores on the device. All projects on a host share their storage, so a
 * second deployment of Quorum there (a staging copy, a fork) adds its base path to every name. The first deployment
 * uses the plain names. `public/boot.js` follows the same rule.
 */
const plainNames = {
  database: 'quorum',
  labDatabase: 'quorum-lab',
  syncDatabase: 'quorum-sync',
  bundleDatabase: 'quorum-sync-bundles',
  imageDatabase: 'quorum-images',
  workDatabase: 'quorum-unfinished-work',
  syncCode: 'quorum.sync-code',
  syncStatus: 'quorum.sync-status',
  channel: 'quorum',
  firstPaint: 'quorum.first',
  rememberedDays: 'quorum.days',
  chunkReload: 'quorum.reloaded',
  knownLog: 'quorum.log',
  protectionPrompted: 'quorum.protection-prompted',
  snapshots: 'quorum-snapshots',
  journal: 'quorum.journal',
  drafts: 'quorum.draft',
  visits: 'quorum.visit',
  firstTries: 'quorum.first-tries',
  typedWords: 'quorum.typed',
  ownWords: 'quorum.own-words',
  cramRounds: 'quorum.cram-rounds',
  labRun: 'quorum.lab-run',
  installDismissed: 'quorum.install-dismissed',
  reminderDismissed: 'quorum.reminder-dismissed',
  reminderHour: 'quorum.reminder-hour',
  sevenDaysDismissed: 'quorum.seven-days-dismissed',
  offlineDismissed: 'quorum.offline-dismissed',
  seenUpdateNotes: 'quorum.seen-update-notes',
} as const;

/**
 * The item `quorum.names/quorum/` in `localStorage` holds the suffix of the deployment at `/quorum/`, which is empty or
 * its base path.
 */
const suffixKey = 'quorum.names';

let suffix = '';

/** The name is correct only once `chooseStorageNames` has run, so the app calls that first. */
export const storageName = (what: keyof typeof plainNames): string => plainNames[what] + suffix;

/**
 * At the first visit to a deployment, decides whether it can use the plain names. Later visits look that decision up.
 */
export async function chooseStorageNames(base: string): Promise<void> {
  suffix = '';
  try {
    suffix = localStorage.getItem(suffixKey + base) ?? ((await arePlainNamesTaken(base)) ? base : '');
    localStorage.setItem(suffixKey + base, suffix);
  } catch {
    // If storage is denied, there are no names to confuse. If it is full, the next visit will decide in the same way.
  }
}

/**
 * Whether another deployment uses the plain names. That deployment may have no `quorum.names` item, because the browser
 * has lost it or because an older version never wrote one. In that case, we look for its data and its service worker.
 */
async function arePlainNamesTaken(base: string): Promise<boolean> {
  if (Object.keys(localStorage).some((key) => key.startsWith(suffixKey) && localStorage.getItem(key) === '')) {
    return true;
  }
  const databases = ((await globalThis.indexedDB?.databases?.()) ?? []).map(({ name }) => name);
  // This deployment already has a database with a suffix, so the plain names were taken before.
  if (databases.includes(plainNames.database + base)) return true;
  // Without any data under the plain names, nobody uses them.
  if (!databases.includes(plainNames.database) && localStorage.getItem(plainNames.firstPaint) === null) return false;
  const registrations = (await navigator.serviceWorker?.getRegistrations()) ?? [];
  // Our own service worker shows that this deployment was here before, so the data under the plain names is its own.
  if (registrations.some(({ scope }) => new URL(scope).pathname === base)) return false;
  const neighbours = await Promise.all(registrations.map(({ scope }) => belongsToQuorum(scope)));
  return neighbours.includes(true);
}

/**
 * Whether the service worker of this scope belongs to a deployment of Quorum. Other projects on the host can have
 * service workers too.
 */
async function belongsToQuorum(scope: string): Promise<boolean> {
  const shell = await caches.match(`${scope}shell.html`, { ignoreSearch: true });
  return shell !== undefined && (await shell.text()).includes('Quorum');
}
