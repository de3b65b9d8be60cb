/** The sentences that say where a learner stands. Each pair is a headline and a quieter addition, which may be empty. */
import type { Calibration } from '#study/assessment/calibration.ts';
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import type { Collection } from '#study/planner/collection.ts';
import type { ConceptLevels } from '#study/progress/memory/concept-level.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import type { SectionRow } from '#study/progress/projections/rows.ts';
import type { Standing } from '#study/progress/course/standing.ts';

export type ProgressHeadline = readonly [string, string];

export const COURSE_FINISHED_TITLE = 'You’ve finished the course';

export function describeCourseProgress(modules: readonly ModuleSummary[], standing: Standing): ProgressHeadline {
  const states = modules.map((module) => computeModuleState(module, standing));
  const all = formatCount(modules.flatMap((module) => module.sections).length, 'section');
  const done = states.reduce((sum, state) => sum + state.done, 0);
  const minutes = states.reduce((sum, state) => sum + state.minutesLeft, 0);
  const open = states.filter(({ module, isPassed }) => module.items > 0 && !isPassed).length;
  const left = [
    minutes > 0 && `About ${formatCount(minutes, 'minute')}`,
    open > 0 && formatCount(open, 'check'),
  ].filter((words) => words !== false);
  return [
    done === 0 ? `The course has ${all}.` : `You’ve completed ${done} of ${all}.`,
    left.length === 0 ? '' : `${formatList(left)} ${minutes + open === 1 ? 'remains' : 'remain'}.`,
  ];
}

export function describeFinishedCourse(
  levels: ConceptLevels | null,
  { keyConcepts: { length: all } }: TrackIndex,
  hasStepLeft: boolean,
): ProgressHeadline {
  const strong = [...(levels?.values() ?? [])].filter(
    ({ strength, isFading }) => !isFading && (strength === 'strong' || strength === 'veryStrong'),
  ).length;
  const share = strong === all ? 'Every concept is' : `${strong} of ${all} concepts ${strong === 1 ? 'is' : 'are'}`;
  return [
    hasStepLeft ? 'You’ve passed every check.' : `${COURSE_FINISHED_TITLE}.`,
    strong === 0 ? '' : `${share} strong or very strong.`,
  ];
}

export function explainConceptLevels(levels: ConceptLevels | null): string {
  if (levels === null) return 'The course’s cards haven’t been downloaded yet. Go online to download them.';
  const rule = 'Recalling a concept’s cards on later days raises its level, and frequent misses lower it.';
  return [...levels.values()].some(({ isFading }) => isFading)
    ? `${rule} A concept fades once most of its cards are over a week overdue, until you recall them.`
    : rule;
}

export function describeOwnCardProgress(collection: Collection): ProgressHeadline {
  const begun = countStartedOwnCards(collection);
  const all = formatCount(collection.ownCards.length, 'card');
  return [
    begun === 0 ? `You have ${all} of your own.` : `You’ve started ${begun} of your ${all}.`,
    'Each review helps you remember longer.',
  ];
}

/** A card that an import has brought with its schedule is begun too. */
export const countStartedOwnCards = ({ ownCards, rows, studyRows: { ownDeck } }: Collection): number =>
  ownCards.filter((card) => (rows.has(card) ? rows.get(card)?.memory : ownDeck?.imported?.dueDays.has(card))).length;

/** For somebody who has passed the course. It counts only the core, and no section that was skipped. */
export function describeSectionsRead(modules: readonly ModuleSummary[], rows: readonly SectionRow[]): string {
  const core = modules.flatMap(({ sections }) => sections.map(({ id }) => id));
  const read = rows.filter(({ section, isRead, isSkipped }) => isRead && !isSkipped && core.includes(section)).length;
  if (read === 0) return 'You’ve passed every check, so the sections are optional for you.';
  const hasDeeper = modules.some(({ deeper }) => deeper.length > 0);
  if (read === core.length) return `You’ve read every ${hasDeeper ? 'core ' : ''}section and passed every check.`;
  return `You’ve passed every check, and read ${read} of the ${formatCount(core.length, hasDeeper ? 'core section' : 'section')}.`;
}

/** With fewer answers than this, the share of right ones may still be due to luck, and the text says so. */
const MANY_ANSWERS = 20;

/**
 * "12 of 14 right, 86 %". There is no percentage for a handful of answers, because it would look more precise than it
 * is.
 */
export function formatAccuracy({ right, of, share, verdict }: Calibration): string {
  if (share === null) return 'no answer yet';
  const count = `${right} of ${of} right`;
  return verdict === 'too-few-answers' ? count : `${count}, ${Math.round(share * 100)} %`;
}

/** Explains in a sentence what the share says about the learner’s own judgement. */
export function describeCalibration({ confidence, of, verdict }: Calibration): string {
  switch (verdict) {
    case 'too-few-answers':
      return of === 0 ? '' : 'Not enough answers to tell yet.';
    case 'too-confident':
      return confidence === 'sure'
        ? 'When you’re sure, you should be right nine times out of ten. Ask yourself first what could prove you wrong.'
        : 'You were wrong more often than right. If you can’t explain an answer, mark it as a guess.';
    case 'too-modest':
      return confidence === 'guess'
        ? 'These were better than guesses, so you know more than you think.'
        : 'You were right so often that you can afford to be sure.';
    case 'as-expected':
      return of < MANY_ANSWERS
        ? `Your confidence matches your results so far, based on only ${formatCount(of, 'answer')}.`
        : 'Your confidence matches your results.';
  }
}
