/** The text that describes a learner's progress. */
import type { Calibration } from '#study/assessment/calibration.ts';
import { formatCount } from '#base/plural.ts';
import { formatList } from '#base/format-list.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { computeModuleState } from '#study/progress/course/module-state.ts';
import type { SectionRow } from '#study/progress/projections/rows.ts';
import type { Standing } from '#study/progress/course/standing.ts';

/** A title and a subtitle, which may be empty. */
type RecordHeadline = readonly [string, string];

export const HISTORY_TITLE = 'History and course record';
/** The URL fragment that opens the course record's list of attempts. */
export const ATTEMPTS_ID = 'attempts';
export const COURSE_FINISHED_TITLE = 'You’ve finished the course';

export function describeCourseProgress(modules: readonly ModuleSummary[], standing: Standing): RecordHeadline {
  const states = modules.map((module) => computeModuleState(module, standing));
  const sectionTotal = formatCount(modules.flatMap((module) => module.sections).length, 'section');
  const doneCount = states.reduce((sum, state) => sum + state.done, 0);
  const minutesLeft = states.reduce((sum, state) => sum + state.minutesLeft, 0);
  const checksLeft = states.filter(({ module, isPassed }) => module.checkItemCount > 0 && !isPassed).length;
  const remainingParts = [
    minutesLeft > 0 && `About ${formatCount(minutesLeft, 'minute')}`,
    checksLeft > 0 && formatCount(checksLeft, 'check'),
  ].filter((part) => part !== false);
  return [
    doneCount === 0 ? `The course has ${sectionTotal}.` : `You’ve done ${doneCount} of ${sectionTotal}.`,
    remainingParts.length === 0
      ? ''
      : `${formatList(remainingParts)} ${minutesLeft + checksLeft === 1 ? 'remains' : 'remain'}.`,
  ];
}

export const CARDS_MISSING_NOTE = 'The course’s cards haven’t been downloaded yet. Go online to download them.';

/** Says how much was read by a learner who has passed the course. It only counts core sections that weren't skipped. */
export function describeSectionsRead(modules: readonly ModuleSummary[], rows: readonly SectionRow[]): string {
  const coreSectionIds = modules.flatMap(({ sections }) => sections.map(({ id }) => id));
  const readCount = rows.filter(
    ({ section, isRead, isSkipped }) => isRead && !isSkipped && coreSectionIds.includes(section),
  ).length;
  if (readCount === 0) return 'You’ve passed every check, so the sections are optional for you.';
  const hasDeeper = modules.some(({ deeper }) => deeper.length > 0);
  if (readCount === coreSectionIds.length) {
    return `You’ve read every ${hasDeeper ? 'core ' : ''}section and passed every check.`;
  }
  return `You’ve passed every check, and read ${readCount} of the ${formatCount(coreSectionIds.length, hasDeeper ? 'core section' : 'section')}.`;
}

/** With fewer answers than this, the accuracy may still be down to luck, so the text adds a caveat. */
const MIN_RELIABLE_ANSWERS = 20;

/**
 * Returns text such as "12 of 14 right, 86 %". The percentage is left out if there are only a few answers, because it
 * would suggest false precision.
 */
export function formatAccuracy({
  right: correctCount,
  of: answerCount,
  share: accuracy,
  verdict,
}: Calibration): string {
  if (accuracy === null) return 'no answer yet';
  const score = `${correctCount} of ${answerCount} right`;
  return verdict === 'too-few-answers' ? score : `${score}, ${Math.round(accuracy * 100)} %`;
}

/** Explains how well the learner's confidence matches their accuracy. */
export function describeCalibration({ confidence, of: answerCount, verdict }: Calibration): string {
  switch (verdict) {
    case 'too-few-answers':
      return answerCount === 0 ? '' : 'Not enough answers to tell yet.';
    case 'too-confident':
      return confidence === 'sure'
        ? 'When you’re sure, you should be right nine times out of ten. Ask yourself first what could prove you wrong.'
        : 'You were wrong more often than right. If you can’t explain an answer, mark it as a guess.';
    case 'too-modest':
      return confidence === 'guess'
        ? 'These were better than guesses, so you know more than you think.'
        : 'You were right so often that you can afford to be sure.';
    case 'as-expected':
      return answerCount < MIN_RELIABLE_ANSWERS
        ? `Your confidence matches your results so far, based on only ${formatCount(answerCount, 'answer')}.`
        : 'Your confidence matches your results.';
  }
}
