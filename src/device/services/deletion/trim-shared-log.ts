/** The part of "Delete everything" that covers the copy of a shared log (see `claim-unlabelled-data.ts`). */
import { failed, ok, type Result } from '#base/result.ts';
import { listContentIds, splitContentIds } from '#study/progress/log/course-identity.ts';
import { selectOtherCourseEvents } from '#study/progress/log/other-course-events.ts';
import { getDeploymentSuffix, storageName } from '#device/services/browser/storage-names.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadCourseIdentity } from '#device/services/content/load-course-identity.ts';
import { deleteDatabase } from '#device/storage/database/delete-database.ts';
import { toStorageError } from '#device/storage/errors.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { readSharedLog, saveSharedLog } from '#device/storage/side-databases/shared-log.ts';

/** Finds out whether `trimSharedLog` would work, by rewriting the copy unchanged. */
export async function checkSharedLogTrim(content: ContentService): Promise<Result<null, StorageError>> {
  try {
    const copy = await findCopyToTrim(content);
    if (copy) await saveSharedLog(getLogDatabaseName(), copy.sharedLog);
    return ok(null);
  } catch (error) {
    return failed(error instanceof DOMException ? toStorageError(error) : { kind: 'unknown', message: String(error) });
  }
}

/**
 * If this course has events in a copy that's waiting for another course, reduces the copy to the other course's events.
 * If that fails, this rejects or resolves with false, and it's safe to call again.
 */
export async function trimSharedLog(content: ContentService): Promise<boolean> {
  const copy = await findCopyToTrim(content);
  if (copy === null) return true;
  const { sharedLog, course } = copy;
  // Only own cards have images. They go first, because a later call can't tell that a trimmed log was ever ours.
  if (!(await deleteDatabase(storageName('sharedImageDatabase', getDeploymentSuffix()))).ok) return false;
  await saveSharedLog(getLogDatabaseName(), {
    ...sharedLog,
    events: selectOtherCourseEvents(sharedLog.events, course),
  });
  return true;
}

async function findCopyToTrim(content: ContentService) {
  const sharedLog = await readSharedLog(getLogDatabaseName());
  if (sharedLog === undefined || sharedLog.events.length === 0) return null;
  const course = await loadCourseIdentity(content);
  return splitContentIds(listContentIds(sharedLog.events), course).own.length === 0 ? null : { sharedLog, course };
}

const getLogDatabaseName = (): string => storageName('sharedLogDatabase', getDeploymentSuffix());
