import type { VNode } from 'preact';
import { href } from '#device/services/device/navigation-service.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { listMissedConcepts } from '#study/planner/redo.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { describeRedo } from '#view/features/day/redo-offer.ts';
import { Tile } from '#view/ui/drawing/tile.tsx';
import styles from './review-screen.module.css';

interface MissedConceptLinkProps {
  readonly day: DayOverview;
  /** Each card's first grade in the review that has just ended. */
  readonly firstGrades: ReadonlyMap<string, Grade>;
}

/**
 * Points out a concept that the learner keeps missing. It links to a section to redo if the planner offers one, which
 * it only does once no task is open. Otherwise, it links to the concept's card.
 */
export function MissedConceptLink({ day, firstGrades }: MissedConceptLinkProps): VNode | null {
  const tile = buildRedoTile(day) ?? buildConceptTile(day, firstGrades);
  if (!tile) return null;
  return (
    <div class={styles.redo}>
      <Tile {...tile} picture={null} />
    </div>
  );
}

type TileContent = Omit<Parameters<typeof Tile>[0], 'picture'>;

function buildRedoTile({ offers }: DayOverview): TileContent | undefined {
  const redo = offers.find((offer) => offer.kind === 'redo');
  if (!redo) return undefined;
  const { title, reason, path } = describeRedo(redo);
  return { href: href(path), hue: redo.module.hue, kicker: 'Worth redoing', title, note: reason };
}

/** Picks the concept with the most missed cards, among those that were missed again in this review. */
function buildConceptTile(
  { collection, modules }: DayOverview,
  firstGrades: ReadonlyMap<string, Grade>,
): TileContent | undefined {
  const [concept] = (collection ? listMissedConcepts(collection) : [])
    .filter(({ missedCards }) => missedCards.some(({ id }) => firstGrades.get(id) === 'again'))
    .sort((a, b) => b.missedCards.length - a.missedCards.length);
  if (!concept) return undefined;
  const { id, name, missedCards } = concept;
  return {
    href: href(`/concepts/${id}/`),
    hue: modules.find((module) => module.id === missedCards[0]?.module)?.hue,
    kicker: 'Worth another look',
    title: name,
    note: `You’ve missed ${missedCards.length} of its cards twice in a row.`,
  };
}
