import { sectionOfItem } from '#assessment/mixed-draw.ts';
import type { Item } from '#content/item.ts';
import { majorOf } from '#content/revision.ts';
import { chooseStandIns } from '#drills/stand-ins.ts';
import { loadDrills } from '#services/content/load-drills.ts';
import type { Services } from '#services/services.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';

/**
 * Makes the drills of a review while its first card is open, so that card is never replaced. The code of the families
 * and of the view is only loaded if a drill needs it.
 */
export async function loadStandIns(
  { progress, newSeed }: Pick<Services, 'progress' | 'newSeed'>,
  { entries, cards, rows, deck }: TodaysQueue,
): Promise<readonly Item[]> {
  const sections = await progress.rows('section');
  const read = new Set(sections.ok ? sections.value.flatMap(({ section, isRead }) => (isRead ? [section] : [])) : []);
  const due = entries.slice(1).flatMap(({ card }) => {
    const row = rows.get(card);
    // A card that was revised or reworded may no longer ask what the learner knew, or what the drill asks.
    const isUnchanged = row?.reworded === null && row.major === majorOf(cards.get(card) ?? {});
    return isUnchanged ? [{ card, daysKnown: row.daysKnown }] : [];
  });
  const heads = chooseStandIns(
    due,
    deck.drills.filter((family) => read.has(sectionOfItem(family))),
    newSeed(),
  );
  if (heads.length === 0) return [];
  const [drillOf] = await Promise.all([loadDrills(), import('./review-drill.tsx')]);
  return drillOf ? heads.map(drillOf) : [];
}
