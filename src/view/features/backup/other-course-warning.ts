import type { BackupSummary } from '#device/services/backup/backup-service.ts';
import { matchesCourseName, parseCourseTitle } from '#device/services/backup/course-name.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { checkForeignIds } from '#device/services/content/foreign-ids.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';

const LONGEST_TITLE_CHARACTERS = 100;

/** An older backup names no course, and a copied course may have kept its id, so what a backup is about counts too. */
export async function getOtherCourseWarning(
  { course: name, studied }: BackupSummary,
  content: ContentService,
): Promise<string | null> {
  const course = await content.track().catch(nullIfUnavailable);
  if (!course) return null;
  const hasOtherName = name !== null && !matchesCourseName(course, name);
  if (!hasOtherName && (await checkForeignIds(studied, content)) !== 'all') return null;
  const title = name === null ? course.title : parseCourseTitle(name).slice(0, LONGEST_TITLE_CHARACTERS);
  const other = title === course.title ? 'another course' : `the course “${title}”`;
  return `This backup is from ${other}, but you’re in “${course.title}”. Restoring it mixes the two, so modules you haven’t studied may count as passed.`;
}
