/**
 * Stops an older version from replacing the app once a newer one has upgraded the learner's database, because the older
 * version couldn't open it.
 */
import { databaseVersion } from '#device/storage/database/database-version.ts';
import { getStateUrl, openStateCache } from './state-cache.ts';

declare const self: ServiceWorkerGlobalScope & {
  /** The course's ID, which the build fills in. */
  readonly __COURSE_ID: string;
};

/** Each course has its own database, so one course's version never blocks another's. */
const databaseNameUrl = getStateUrl(`database-name/${self.__COURSE_ID}`);

/** Only a page knows the name, because it depends on what's in `localStorage`. */
export async function recordDatabaseName(name: string): Promise<void> {
  await (await openStateCache()).put(databaseNameUrl, new Response(name));
}

/** Rejects if this worker would replace another one, and the course's database is too new for this version. */
export async function refuseRollback(): Promise<void> {
  if (self.registration.active === null) return;
  const name = await (await (await openStateCache()).match(databaseNameUrl))?.text();
  const databases = (await indexedDB.databases?.()) ?? [];
  const { version = 0 } = databases.find((database) => database.name === name) ?? {};
  if (version > databaseVersion) throw new Error(`The database has version ${version}, which needs a newer app.`);
}
