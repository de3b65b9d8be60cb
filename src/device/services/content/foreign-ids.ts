import type { ContentService } from './content-service.ts';
import { nullIfUnavailable } from './null-if-unavailable.ts';

/** How many of some sections and questions this course has never had. */
export type ForeignIdShare = 'none' | 'some' | 'all';

/** It is `none` if the course's ids are not on the device, because then there is no evidence. */
export async function checkForeignIds(ids: readonly string[], content: ContentService): Promise<ForeignIdShare> {
  const own = await content.storedIds().catch(nullIfUnavailable);
  // The id of a drill begins with that of its family.
  const foreign = own ? ids.filter((id) => !own.ids.includes(id.replace(/\/.*/, ''))) : [];
  if (foreign.length === 0) return 'none';
  return foreign.length < ids.length ? 'some' : 'all';
}
