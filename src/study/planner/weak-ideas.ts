/**
 * The one definition of *weak*. An idea is what one core section teaches, and it's weak while it has a question, a case
 * or a card that the learner missed and hasn't got right on a later day.
 */
import { groupBy } from '#base/group-by.ts';
import type { ModuleSummary, SectionSummary } from '#content/compiled.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { canRetryMiss, listMissedCases } from '#study/assessment/cases/case-record.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { type Collection, isCardRowCurrent, memoisePerCollection } from './collection.ts';
import { getOpenMisses } from './missed-questions.ts';

export interface WeakIdea {
  readonly module: ModuleSummary;
  readonly section: SectionSummary;
  readonly misses: readonly OpenMiss[];
}

export interface OpenMiss {
  readonly kind: 'question' | 'case' | 'card';
  /** The ID of the case or the card. A question has its card's. */
  readonly id: string;
  readonly section: string | undefined;
  /** When it was last missed. */
  readonly day: StudyDay;
  /** For a card, on how many days running it was missed. */
  readonly times: number;
}

const WEAKEST_IDEA_COUNT = 3;

/** Lists the weak ideas, those with the most misses first, and otherwise in course order. */
export const listWeakIdeas = memoisePerCollection((collection): readonly WeakIdea[] => {
  const missesBySection = groupBy(listOpenMisses(collection), ({ section }) => section);
  return collection.studyRows.modules
    .flatMap((module) =>
      module.sections.map((section) => ({ module, section, misses: missesBySection.get(section.id) ?? [] })),
    )
    .filter(({ misses }) => misses.length > 0)
    .sort((a, b) => sumMisses(b.misses) - sumMisses(a.misses));
});

export const listWeakestIdeas = (collection: Collection): readonly WeakIdea[] =>
  listWeakIdeas(collection).slice(0, WEAKEST_IDEA_COUNT);

/** Returns a missed case from these ideas that the learner can try again today. */
export const findCaseToRetry = (collection: Collection, sectionIds: readonly string[]): OpenMiss | undefined =>
  listWeakIdeas(collection)
    .flatMap(({ section, misses }) => (sectionIds.includes(section.id) ? misses : []))
    .find((miss) => miss.kind === 'case' && canRetryMiss(miss, collection.today));

/** A question or a case counts double, because it's marked, and because it's normal to forget a card now and then. */
export const sumMisses = (misses: readonly OpenMiss[]): number =>
  misses.reduce((sum, { kind, times }) => sum + (kind === 'card' ? times : 2), 0);

function listOpenMisses(collection: Collection): readonly OpenMiss[] {
  const { deck, cards, rows, studyRows } = collection;
  const { missed = [], cases = [] } = studyRows.practice ?? {};
  const questions = getOpenMisses(collection).map(({ item, card, day }): OpenMiss => {
    // An open miss has the day until which it waits, and the stored one has the day of the miss.
    const missDay = missed.find((miss) => miss.item === item)?.day ?? day;
    return { kind: 'question', id: card, section: cards.get(card)?.section, day: missDay, times: 1 };
  });
  const missedCases = listMissedCases(deck.cases, cases)
    // Like a missed question, a case waits until its section is done.
    .filter(({ item }) => studyRows.known.has(item.section))
    .map(({ item, day }): OpenMiss => ({
      kind: 'case',
      id: item.id,
      section: item.section,
      day,
      times: 1,
    }));
  const missedCards = deck.cards.flatMap(({ id, section }): OpenMiss | [] => {
    const row = rows.get(id);
    if (!row?.isMissedOnLastDay || row.isSuspended || !isCardRowCurrent(collection, row)) return [];
    // A missed question also grades its card, which is the same mistake.
    if (questions.some((question) => question.id === id)) return [];
    return { kind: 'card', id, section, day: row.lastDay ?? 0, times: countMissesRunning(row) };
  });
  return [...questions, ...missedCases, ...missedCards];
}

/** The last day's miss may have come after a right answer, so it counts whatever `firstOfDay` says. */
const countMissesRunning = ({ firstOfDay }: CardRow): number =>
  firstOfDay.length - 1 - firstOfDay.slice(0, -1).lastIndexOf(true);
