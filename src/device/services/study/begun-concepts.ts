import { memoriesIn } from './concept-memories.ts';
import type { TodaysQueue } from './todays-queue.ts';

/** The key concepts of which a card is begun or a section is done. */
export function begunConcepts(queue: TodaysQueue): ReadonlySet<string> {
  const { known } = queue.studyRows;
  const taught = queue.deck.cards.filter(({ section = '', isDeeper }) => !isDeeper && known.has(section));
  const graded = [...memoriesIn(queue).concepts].filter(([, { begun }]) => begun > 0);
  return new Set([...graded.map(([concept]) => concept), ...taught.map(({ keyConcept }) => keyConcept)]);
}
