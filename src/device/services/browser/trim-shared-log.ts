/** The part of "Delete everything" that covers the copy of a shared log (see `claim-unlabelled-data.ts`). */
import { listContentIds, splitContentIds } from '#study/progress/log/course-identity.ts';
import { selectOtherCourseEvents } from '#study/progress/log/other-course-events.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { loadCourseIdentity } from '#device/services/content/load-course-identity.ts';
import { readSharedLog, saveSharedLog } from '#device/storage/shared-log.ts';
import { getDeploymentSuffix, storageName } from './storage-names.ts';

/**
 * If this course has events in a copy that's waiting for another course, reduces the copy to the other course's events.
 * Resolves with false if that fails, in which case it's safe to call again.
 */
export async function trimSharedLog(content: ContentService): Promise<boolean> {
  const logDatabase = storageName('sharedLogDatabase', getDeploymentSuffix());
  try {
    const sharedLog = await readSharedLog(logDatabase);
    if (sharedLog === undefined || sharedLog.events.length === 0) return true;
    const course = await loadCourseIdentity(content);
    if (splitContentIds(listContentIds(sharedLog.events), course).own.length === 0) return true;
    // Only own cards have images. They go first, because a later call can't tell that a trimmed log was ever ours.
    const { openImageStore } = await import('#device/storage/image-store.ts');
    const images = openImageStore(storageName('sharedImageDatabase', getDeploymentSuffix()));
    const imageSizes = await images.sizes();
    if (!imageSizes.ok || !(await images.remove([...imageSizes.value.keys()])).ok) return false;
    await saveSharedLog(logDatabase, { ...sharedLog, events: selectOtherCourseEvents(sharedLog.events, course) });
    return true;
  } catch {
    return false;
  }
}
