import { ok, type Result } from '#base/result.ts';
import { computeStanding, type Standing } from '#study/progress/course/standing.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import type { Services } from '../services.ts';
import type { StorageError } from './progress-service.ts';

/** Every screen gets the state of sections and checks from here, so that no two screens can disagree. */
export async function readStanding({
  progress,
  content,
}: Pick<Services, 'progress' | 'content'>): Promise<Result<Standing, StorageError>> {
  const [track, sections, checks, prompts, order] = await Promise.all([
    content.track().catch(nullIfUnavailable),
    progress.rows('section'),
    progress.rows('check'),
    progress.rows('prompt'),
    progress.row('courseOrder', 'all'),
  ]);
  if (!sections.ok) return sections;
  if (!checks.ok) return checks;
  if (!prompts.ok) return prompts;
  if (!order.ok) return order;
  const rows = { sections: sections.value, checks: checks.value, prompts: prompts.value, order: order.value };
  return ok(computeStanding(track?.modules ?? [], rows));
}
