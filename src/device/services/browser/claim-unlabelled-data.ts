/**
 * Decides what a course gets of the data that a deployment stored without recording its course. The first course to
 * open it adopts it in place, unless all of its content is another course's. Any other course with events in its log
 * gets a copy of the whole log and its images, because own cards and settings don't say which course they're from.
 */
import type { Result } from '#base/result.ts';
import { listContentIds, splitContentIds, type CourseIdentity } from '#study/progress/log/course-identity.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { readEventsAtAnyVersion } from '#device/storage/database/any-version.ts';
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import { openOrUpgrade } from '#device/storage/database/database.ts';
import { withFreezeRetry } from '#device/storage/database/frozen-page.ts';
import type { CardImage } from '#device/storage/images/image-file.ts';
import { readSharedLog, saveSharedLog, type SharedLog } from '#device/storage/side-databases/shared-log.ts';
import { storageName, type StorageSuffixes } from './storage-names.ts';

/**
 * Returns the suffix that the course should use, and rejects if storage fails. Every step can be repeated, so it's safe
 * to call again after a failure or an interruption.
 */
export async function claimUnlabelledData(
  course: CourseIdentity,
  suffixes: StorageSuffixes,
  canAdopt: boolean,
): Promise<string> {
  const sharedLog = await readSharedLog(storageName('sharedLogDatabase', suffixes.deployment));
  if (sharedLog?.adoptedBy === course.id) return suffixes.deployment;
  if (sharedLog) await takeCopy(sharedLog, course, suffixes);
  if (sharedLog || !canAdopt) return suffixes.course;

  const events = await readLog(storageName('database', suffixes.deployment));
  const { own, foreign } = splitContentIds(listContentIds(events), course);
  if (foreign.length === 0) return suffixes.deployment;
  if (own.length === 0) return suffixes.course;
  // The copy is made now, because the original is about to change, and the learner may delete it.
  await copyImages(
    storageName('imageDatabase', suffixes.deployment),
    storageName('sharedImageDatabase', suffixes.deployment),
  );
  const newSharedLog = { adoptedBy: course.id, unclaimedIds: foreign, events };
  await saveSharedLog(storageName('sharedLogDatabase', suffixes.deployment), newSharedLog);
  return suffixes.deployment;
}

/** Copies the shared log into the course's own storage if the course has events in it. The last course empties it. */
async function takeCopy(sharedLog: SharedLog, course: CourseIdentity, suffixes: StorageSuffixes): Promise<void> {
  const { own, foreign: unclaimedIds } = splitContentIds(sharedLog.unclaimedIds, course);
  if (own.length === 0) return;
  const sharedImageDatabase = storageName('sharedImageDatabase', suffixes.deployment);
  await copyImages(sharedImageDatabase, storageName('imageDatabase', suffixes.course));
  const { createIndexedDbStore } = await import('#device/storage/indexeddb-store.ts');
  const store = createIndexedDbStore({ ...browserDependencies, name: storageName('database', suffixes.course) });
  unwrap(await store.merge(sharedLog.events).finally(store.close));

  const isLastCourse = unclaimedIds.length === 0;
  const remainder = { ...sharedLog, unclaimedIds, events: isLastCourse ? [] : sharedLog.events };
  await saveSharedLog(storageName('sharedLogDatabase', suffixes.deployment), remainder);
  if (isLastCourse) indexedDB.deleteDatabase(sharedImageDatabase);
}

/** Doesn't upgrade the database, because it may turn out to belong to another course. */
async function readLog(databaseName: string): Promise<readonly LogEvent[]> {
  const connection = unwrap(await openOrUpgrade(databaseName, browserDependencies, () => {}));
  try {
    // A database without any stores is one that the browser has only just created.
    return connection.objectStoreNames.length === 0 ? [] : await withFreezeRetry(connection, readEventsAtAnyVersion);
  } finally {
    connection.close();
  }
}

async function copyImages(sourceDatabase: string, targetDatabase: string): Promise<void> {
  const { openImageStore } = await import('#device/storage/images/image-store.ts');
  const source = openImageStore(sourceDatabase);
  async function* readImages(): AsyncIterable<CardImage> {
    for (const id of unwrap(await source.sizes()).keys()) {
      const image = unwrap(await source.get(id));
      if (image) yield image;
    }
  }
  unwrap(await openImageStore(targetDatabase).add(readImages()));
}

function unwrap<Value>(result: Result<Value, { readonly kind: string }>): Value {
  if (!result.ok) throw new Error(`Storage failed: ${result.error.kind}`);
  return result.value;
}
