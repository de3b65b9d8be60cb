import type { BackupSummary } from '#device/services/backup/backup-service.ts';
import { matchesCourseName, parseCourseTitle } from '#device/services/backup/course-name.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { checkForeignIds } from '#device/services/content/foreign-ids.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';

const MAX_TITLE_CHARACTERS = 100;

/**
 * Returns a warning if the backup is from another course. Returns `null` if it isn't, or if this course can't be
 * loaded. Older backups don't name their course, and a copied course may have kept its ID, so a backup also counts as
 * foreign if this course has none of its sections and questions.
 */
export async function getOtherCourseWarning(
  { course: backupCourseName, studied: studiedIds }: BackupSummary,
  content: ContentService,
): Promise<string | null> {
  const course = await content.track().catch(nullIfUnavailable);
  if (!course) return null;
  const hasOtherName = backupCourseName !== null && !matchesCourseName(course, backupCourseName);
  if (!hasOtherName && (await checkForeignIds(studiedIds, content)) !== 'all') return null;
  const title =
    backupCourseName === null ? course.title : parseCourseTitle(backupCourseName).slice(0, MAX_TITLE_CHARACTERS);
  const otherCourse = title === course.title ? 'another course' : `the course “${title}”`;
  return `This backup is from ${otherCourse}, but you’re in “${course.title}”. Restoring it mixes the two, so modules you haven’t studied may count as passed.`;
}
