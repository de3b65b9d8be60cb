import { ok, type Result } from '#base/result.ts';
import { computeStanding, type Standing } from '#study/progress/course/standing.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '../services.ts';
import type { StorageError } from '#device/storage/progress-store.ts';

/**
 * Returns which sections the learner knows, and which modules' checks they've passed or begun. All screens use this, so
 * they always agree. If the course can't be loaded, it's treated as having no modules.
 */
export async function readStanding({
  progress,
  content,
}: Pick<Services, 'progress' | 'content'>): Promise<Result<Standing, StorageError>> {
  const [course, sections, checks, prompts, order] = await Promise.all([
    content.track().catch(nullIfUnavailable),
    progress.rows('section'),
    progress.rows('check'),
    // Unscored answers, such as a guess before reading, and markers such as a lesson step having been seen.
    progress.rows('prompt'),
    // There's only one row of this kind, and its key is `all`.
    progress.row('courseOrder', 'all'),
  ]);
  if (!sections.ok) return sections;
  if (!checks.ok) return checks;
  if (!prompts.ok) return prompts;
  if (!order.ok) return order;
  const rows = { sections: sections.value, checks: checks.value, prompts: prompts.value, order: order.value };
  return ok(computeStanding(course?.modules ?? [], rows));
}
