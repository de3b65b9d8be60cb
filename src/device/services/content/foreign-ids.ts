import type { ContentService } from './content-service.ts';
import { nullIfUnavailable } from './null-if-unavailable.ts';

/** How many of a set of section and question IDs are foreign, meaning that this course has never had them. */
export type ForeignIdShare = 'none' | 'some' | 'all';

/** Returns `none` if the course's own IDs can't be loaded, because then there's nothing to compare against. */
export async function checkForeignIds(ids: readonly string[], content: ContentService): Promise<ForeignIdShare> {
  const courseIds = await content.storedIds().catch(nullIfUnavailable);
  // A drill's ID starts with its family's ID and a slash. The course only lists the family.
  const foreignIds = courseIds ? ids.filter((id) => !courseIds.ids.includes(id.replace(/\/.*/, ''))) : [];
  if (foreignIds.length === 0) return 'none';
  return foreignIds.length < ids.length ? 'some' : 'all';
}
