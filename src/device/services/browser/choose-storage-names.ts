/**
 * Keeps deployments and courses apart, by choosing a suffix for their storage names on the first visit. The choice is
 * saved in `localStorage`, where `public/boot.js` reads it too.
 */
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadCourseIdentity } from '#device/services/content/load-course-identity.ts';
import { setStorageSuffix, storageName, type StorageSuffixes } from './storage-names.ts';
import { listWebStorageKeys, readWebStorage, writeWebStorage } from './web-storage.ts';

type DatabaseNames = readonly (string | undefined)[];

export async function chooseStorageNames(base: string, courseId: string, content: ContentService): Promise<void> {
  setStorageSuffix('');
  // If storage is blocked, no choice could be saved, so every visit uses the plain names.
  if (listWebStorageKeys('localStorage') === null) return;
  const savedSuffix = readSuffix(`${base}@${courseId}`);
  if (savedSuffix !== null) return setStorageSuffix(savedSuffix);
  try {
    const databaseNames = ((await globalThis.indexedDB?.databases?.()) ?? []).map(({ name }) => name);
    const deployment = readSuffix(base) ?? ((await arePlainNamesTaken(base, databaseNames)) ? base : '');
    const suffixes: StorageSuffixes = { deployment, course: `${deployment}@${courseId}` };
    const canAdopt = !isSuffixSaved(`${base}@`, deployment) && !hasData(suffixes.course, databaseNames);
    // This suffix applies to this visit if anything below fails, so that a failure never hides existing progress.
    let suffix = canAdopt ? suffixes.deployment : suffixes.course;
    setStorageSuffix(suffix);
    if (hasData(deployment, databaseNames)) {
      const [{ claimUnlabelledData }, course] = await Promise.all([
        import('./claim-unlabelled-data.ts'),
        loadCourseIdentity(content),
      ]);
      suffix = await claimUnlabelledData(course, suffixes, canAdopt);
      setStorageSuffix(suffix);
    }
    if (saveSuffix(base, deployment)) saveSuffix(`${base}@${courseId}`, suffix);
  } catch {
    // The next visit chooses again.
  }
}

/** An `owner` is a deployment's base path or, for a course, that path followed by `@` and the course's ID. */
const readSuffix = (owner: string) => readWebStorage('localStorage', 'chosenSuffixes', owner);
const saveSuffix = (owner: string, suffix: string) => writeWebStorage('localStorage', 'chosenSuffixes', suffix, owner);

const isSuffixSaved = (ownerPrefix: string, suffix: string): boolean =>
  (listWebStorageKeys('localStorage') ?? [])
    .filter((key) => key.startsWith(storageName('chosenSuffixes', ownerPrefix)))
    .some((key) => readSuffix(key.slice(storageName('chosenSuffixes', '').length)) === suffix);

const hasData = (suffix: string, databaseNames: DatabaseNames): boolean =>
  databaseNames.includes(storageName('database', suffix)) ||
  readWebStorage('localStorage', 'firstPaint', suffix) !== null;

/**
 * Whether another deployment uses the plain names. That deployment may not have a `quorum.names` item, because the
 * browser lost it or the data predates that item, so we also look for its data and its service worker.
 */
async function arePlainNamesTaken(base: string, databaseNames: DatabaseNames): Promise<boolean> {
  if (isSuffixSaved('', '')) return true;
  // This deployment already has a database with a suffix, so the plain names were already taken.
  if (databaseNames.includes(storageName('database', base))) return true;
  // If nothing is stored under the plain names, they're free.
  if (!hasData('', databaseNames)) return false;
  const registrations = (await navigator.serviceWorker?.getRegistrations()) ?? [];
  // If our own service worker is registered, this deployment has run here before, so that data is ours.
  if (registrations.some(({ scope }) => new URL(scope).pathname === base)) return false;
  const isQuorumPerScope = await Promise.all(registrations.map(({ scope }) => belongsToQuorum(scope)));
  return isQuorumPerScope.includes(true);
}

/**
 * Whether the service worker with this scope belongs to a Quorum deployment. Other projects on the host can have
 * service workers too.
 */
async function belongsToQuorum(scope: string): Promise<boolean> {
  const shell = await caches.match(`${scope}shell.html`, { ignoreSearch: true });
  return shell !== undefined && (await shell.text()).includes('Quorum');
}
