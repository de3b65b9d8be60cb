import { counted } from '#base/counted.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import type { Concept } from '#content/concept.ts';
import { filterCards, noFilter, queryOfFilter } from '#services/cards/card-filter.ts';
import type { CardList } from '#services/cards/card-list.ts';
import { filteredQueue } from '#services/cards/filtered-queue.ts';

export interface ConceptAction {
  readonly kind: 'review' | 'section' | 'practice';
  readonly label: string;
  readonly path: string;
}

/** What the main button of a key concept does. There is none if everything is read and all its cards are put away. */
export function conceptAction(
  concept: Concept,
  list: CardList,
  modules: readonly ModuleSummary[],
): ConceptAction | undefined {
  const filter = { ...noFilter, from: `concept:${concept.id}` };
  const query = queryOfFilter(filter);
  const found = filterCards(list, filter);
  const due = filteredQueue(list, filter, found).entries.length;
  if (due > 0) return { kind: 'review', label: `Review ${counted(due, 'card')}`, path: `/review/${query}` };

  const { studyRows, cards, rows } = list.queue;
  const { known } = studyRows;
  // Another module may prepare the concept without ever naming it.
  const isOwn = ({ id }: ModuleSummary): boolean => id === concept.module;
  const ownFirst = [...modules.filter(isOwn), ...modules.filter((module) => !isOwn(module))];
  const unread = ownFirst.flatMap(({ id: module, sections }) =>
    sections.filter(({ id }) => !known.has(id)).map((section) => ({ ...section, module })),
  );
  const cardsIn = (section: string): number =>
    found.filter(({ card }) => cards.get(card.id)?.section === section).length;
  // A section that teaches a single card of the concept is mostly about something else, so it comes last.
  const next = unread.find(({ id }) => cardsIn(id) > 1) ?? unread.find(({ id }) => cardsIn(id) > 0);
  if (next) return { kind: 'section', label: `Read “${next.title}”`, path: `/learn/${next.module}/${next.id}/` };

  const left = found.filter(({ card }) => !rows.get(card.id)?.isSuspended).length;
  if (left === 0) return undefined;
  return { kind: 'practice', label: `Cram ${counted(left, 'card')}`, path: `/cards/cram/${query}` };
}
