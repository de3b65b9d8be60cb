/** What the plan of an import comes to, with the learner's choices. */
import type { PlannedSchedule } from '#device/workers/import/import-schedules.ts';
import type { ImportPlan } from '#device/workers/import/plan-import.ts';
import type { TextOutcome, PlannedText } from '#device/workers/import/plan-text.ts';
import { changesSides } from '#device/workers/import/planned-changes.ts';

export type { ImportPlan, PlannedSchedule, PlannedText };

/** The plan of a learner who wants to start every card as new. */
export const withoutSchedules = (plan: ImportPlan): ImportPlan => ({
  ...plan,
  texts: plan.texts.map((text) => (text.schedules.length > 0 ? { ...text, schedules: [] } : text)),
});

/** A card that stays deleted takes no schedule. */
export const listPlannedSchedules = ({ texts }: ImportPlan): readonly PlannedSchedule[] =>
  texts.flatMap(({ outcome, schedules }) => (outcome.kind === 'deleted' ? [] : schedules));

/** Everything that the import writes about schedules. */
export const listSchedulesToWrite = ({ texts }: ImportPlan): readonly PlannedSchedule[] =>
  texts.flatMap(({ outcome, schedules, suspensionChanges }) =>
    outcome.kind === 'deleted' ? [] : [...suspensionChanges, ...schedules],
  );

/** The plan after the learner has chosen the other outcome for the texts with these keys. */
export const applyAlternativeOutcomes = (plan: ImportPlan, keys: ReadonlySet<string>): ImportPlan => ({
  ...plan,
  texts:
    keys.size === 0
      ? plan.texts
      : plan.texts.map((text) =>
          text.alternativeOutcome && keys.has(text.key) ? { ...text, outcome: text.alternativeOutcome } : text,
        ),
});

/** The texts that the file has reworded, as opposed to only moved or formatted. */
export const listRewordedTexts = ({ texts }: ImportPlan): readonly PlannedText[] =>
  texts.filter(({ pair }) => pair?.rewording);

/** The texts whose sides the file changes without a question. */
export const listChangedTexts = ({ texts }: ImportPlan): readonly PlannedText[] =>
  texts.filter((text) => changesSides(text) && !text.conflict && !text.pair?.rewording);

/** The keys of the paired texts that are other cards than their rows. `ticks` has what the learner has said, by key. */
export const findUnpairedKeys = (plan: ImportPlan, ticks: ReadonlyMap<string, boolean>): ReadonlySet<string> =>
  new Set(
    listRewordedTexts(plan).flatMap(({ key, pair }) => ((ticks.get(key) ?? !pair?.rewording?.isDoubtful) ? [] : key)),
  );

/** The plan in which the rows that were paired with these keys are other cards. */
export function unpairTexts(plan: ImportPlan, keys: ReadonlySet<string>): ImportPlan {
  if (keys.size === 0) return plan;
  const parted = plan.texts.flatMap(({ key, pair }) =>
    keys.has(key) && pair?.rewording ? { key, ...pair.rewording } : [],
  );
  return {
    ...plan,
    texts: plan.texts.map((text) => (keys.has(text.key) ? (text.pair?.rewording?.apart ?? text) : text)),
    holds: [...plan.holds, ...parted.map(({ apart }) => apart.key)],
    releases: parted.filter(({ isShared }) => isShared).map(({ key }) => key),
    unmatched: [...plan.unmatched, ...parted.flatMap(({ unmatched }) => unmatched)],
  };
}

/** The plan of a learner who wants to put away the cards that the file no longer has. */
export const suspendUnmatchedCards = (plan: ImportPlan): ImportPlan => ({
  ...plan,
  cardsToSuspend: plan.unmatched.flatMap(({ cards }) => cards),
});

/** Whether an import comes to hold texts that the learner has already, which then stay if their other import is removed. */
export const changesImportMembership = ({ holds, releases = [], doubt }: ImportPlan): boolean =>
  holds.length + releases.length > 0 && doubt === undefined;

export const renamesDeck = ({ continuedName, deckName }: ImportPlan): boolean =>
  continuedName !== undefined && continuedName !== deckName;

/** How many cards have each outcome. */
export function countCardsByOutcome(texts: readonly PlannedText[]): Readonly<Record<TextOutcome['kind'], number>> {
  const counts = { added: 0, restored: 0, updated: 0, unchanged: 0, kept: 0, deleted: 0 };
  for (const { outcome, cards } of texts) counts[outcome.kind] += cards;
  return counts;
}

/** The texts that the file makes much shorter, and that the learner may keep as they are. */
export const listShortenedTexts = ({ texts }: ImportPlan): readonly PlannedText[] =>
  texts.filter(
    ({ conflict, outcome, alternativeOutcome }) => !conflict && outcome.kind === 'updated' && alternativeOutcome,
  );
