/** Checks that a learner can't do well on a course's cases by approving, or by going by position or wording. */
import { allCaseDesigns, type CaseDesign } from '../cases.ts';
import type { Course } from '../course.ts';
import { issueAt, issueIf, withRemedy, type ContentIssue, type Located } from '../issue.ts';
import { CASE_BANK_LIMITS, formatAmountRange, isInAmountRange, type AmountRange } from './amounts.ts';
import {
  approvingGuesser,
  countCorrectGuesses,
  listWordingGuessers,
  positionGuessers,
  type CaseGuesser,
} from './case-guessers.ts';
import type { LintRule } from './lint-index.ts';

export const checkGuessableCases: LintRule = (course) => {
  if (course.cases.length < CASE_BANK_LIMITS.minPairs) return [];
  const designs = listDesigns(course);
  const folder = { value: null, file: course.track.file.replace(/track\.json$/, 'cases/'), path: '' };
  return [
    ...checkSoundShare(designs, folder),
    ...checkFlawPositions(designs, folder),
    ...listWordingGuessers(course).flatMap((guesser) => checkWordingGuesser(guesser, designs, folder)),
  ];
};

/** Describes the number of cases, where their flaws are, and how well the best guesser does on them. */
export function formatCaseCounts(course: Course): string {
  const designs = listDesigns(course);
  const count = (guesser: CaseGuesser): number => countCorrectGuesses(designs, guesser);
  const best = [...positionGuessers, ...listWordingGuessers(course)].reduce(
    (leader, guesser) => (count(guesser) > count(leader) ? guesser : leader),
    approvingGuesser,
  );
  return [
    `Cases: ${designs.length} designs, ${count(approvingGuesser)} of them sound`,
    `Flaws by sentence: ${positionGuessers.map(count).join(', ')}`,
    `Best guesser: ${describeScore(best, designs)}\n`,
  ].join('\n');
}

function checkSoundShare(designs: readonly CaseDesign[], folder: Located<null>): readonly ContentIssue[] {
  const soundCount = countCorrectGuesses(designs, approvingGuesser);
  const range = toCountRange(CASE_BANK_LIMITS.soundShare, designs.length);
  const reason = `${soundCount} of the ${designs.length} designs are sound; aim for a quarter, or ${formatAmountRange(range)}`;
  return withRemedy(
    soundCount < range.least
      ? 'In some twins, change a fact so that nothing fails.'
      : 'In some sound twins, change a fact so that another sentence fails.',
    issueIf(!isInAmountRange(soundCount, range), folder, '', reason),
  );
}

function checkFlawPositions(designs: readonly CaseDesign[], folder: Located<null>): readonly ContentIssue[] {
  const flawCount = designs.filter(({ flaw }) => flaw).length;
  const range = toCountRange(CASE_BANK_LIMITS.positionShare, flawCount);
  return positionGuessers.flatMap((guesser) => {
    const count = countCorrectGuesses(designs, guesser);
    const reason = `${guesser.description} has ${count} of the ${flawCount} flaws; it must have ${formatAmountRange(range)}`;
    return withRemedy(
      count < range.least
        ? 'Reorder the sentences of some cases, to move their flaw there.'
        : `Reorder the sentences in some of these: ${listGuessedIds(designs, guesser)}.`,
      issueIf(!isInAmountRange(count, range), folder, '', reason),
    );
  });
}

function checkWordingGuesser(
  guesser: CaseGuesser,
  designs: readonly CaseDesign[],
  folder: Located<null>,
): readonly ContentIssue[] {
  const limit = Math.round(designs.length * CASE_BANK_LIMITS.maxGuessShare);
  if (countCorrectGuesses(designs, guesser) <= limit) return [];
  return withRemedy(
    `Reword the sentences so that an innocent one fits that description in some of these: ${listGuessedIds(designs, guesser)}.`,
    [issueAt(folder, '', `${describeScore(guesser, designs)}; it may get at most ${limit}`)],
  );
}

const listDesigns = (course: Course): readonly CaseDesign[] => allCaseDesigns(course).map(({ value }) => value);

const toCountRange = ({ least, most }: Readonly<Record<'least' | 'most', number>>, total: number): AmountRange => ({
  least: Math.round(total * least),
  most: Math.round(total * most),
});

function describeScore(guesser: CaseGuesser, designs: readonly CaseDesign[]): string {
  // A guesser breaks ties at random, so its expected count can be a fraction.
  const count = Number(countCorrectGuesses(designs, guesser).toFixed(1));
  return `picking ${guesser.description} gets ${count} of the ${designs.length} designs right`;
}

const listGuessedIds = (designs: readonly CaseDesign[], { guess }: CaseGuesser): string =>
  designs.flatMap((design) => (guess(design) > 0 ? design.id : [])).join(', ');
