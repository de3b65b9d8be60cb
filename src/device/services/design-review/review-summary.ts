/** Files what a design review holds under its questions, and works out which risks are still open. */
import { counted } from '#base/counted.ts';
import { plainText } from '#content/markup.ts';
import type { Question } from '#content/track.ts';
import { textOf, type WritingRow } from '#progress/writing.ts';
import { setUpsOf, type FiledFinding, type HeldSetUp } from './filed-set-up.ts';
import { acceptedField, TRAP_APPLIES, TRAP_RULED_OUT, trapField } from './review-fields.ts';
import { WITHDRAWN_ADVICE } from './withdrawn-words.ts';

export type AskedQuestion = Pick<Question, 'id' | 'text' | 'why' | 'traps' | 'findings'>;

export interface ReviewFinding extends FiledFinding {
  /** The title of its set-up. */
  readonly system: string;
  readonly isAccepted: boolean;
  readonly isOutOfDate: boolean;
}

export interface QuestionSummary {
  readonly question: AskedQuestion;
  readonly isAnswered: boolean;
  readonly findings: readonly ReviewFinding[];
  /** The texts of its traps, by what the learner has said about them. */
  readonly traps: Readonly<Record<'applying' | 'ruledOut' | 'unchecked', readonly string[]>>;
}

export interface ReviewSummary {
  readonly setUps: readonly HeldSetUp[];
  readonly questions: readonly QuestionSummary[];
  /** Harms that the search has found and nobody has accepted, and traps that apply, the worst first. */
  readonly risks: readonly RankedRisk[];
  /** What nobody has looked at yet, as a sentence for each question. */
  readonly gaps: readonly OpenRisk[];
}

export interface OpenRisk {
  /** The id of the question. */
  readonly question: string;
  readonly text: string;
}

export interface RankedRisk extends OpenRisk {
  /** The name of its group, such as "Outages". */
  readonly group: string;
  readonly faults: number;
  /** Absent for a trap. */
  readonly finding?: ReviewFinding;
}

/** In the order in which they are listed. Nobody knows how bad an outdated finding is, so it must not be overlooked. */
const groups = new Map([
  ['outOfDate', 'Out of date'],
  ['loss', 'Permanent loss or damage'],
  ['outage', 'Outages'],
  ['trap', 'Traps that apply'],
  ['passing', 'Passing effects'],
]);

export const OUT_OF_DATE =
  'These findings are out of date, because the model has been corrected since. They may count too many faults, so open the configuration and add it to the review again.';

/** `text` reads a field, so that a form can pass what is being typed. */
export function summaryOfReview(
  review: WritingRow,
  asked: readonly AskedQuestion[],
  text: (field: string) => string = (field) => textOf(review, field),
): ReviewSummary {
  const setUps = setUpsOf(review).filter(({ field }) => text(field) !== '');
  const findings = setUps.flatMap((setUp) =>
    setUp.findings.map((finding) => ({
      ...finding,
      system: nameOfSetUp(setUp, setUps),
      isOutOfDate: setUp.isOutOfDate,
      isAccepted: text(acceptedField(finding.path)) !== '',
    })),
  );
  const questions = asked.map((question): QuestionSummary => {
    const marked = (fits: (mark: string) => boolean): readonly string[] =>
      question.traps.filter((trap) => fits(text(trapField(trap)))).map((trap) => plainText(trap.text));
    return {
      question,
      isAnswered: text(question.id).trim() !== '',
      findings: findings.filter((finding) => questionFor(finding, asked) === question),
      traps: {
        applying: marked((mark) => mark === TRAP_APPLIES),
        ruledOut: marked((mark) => mark === TRAP_RULED_OUT),
        unchecked: marked((mark) => mark !== TRAP_APPLIES && mark !== TRAP_RULED_OUT),
      },
    };
  });
  const found = questions.flatMap(risksOf).toSorted((one, other) => one.faults - other.faults);
  const risks = [...groups.values()].flatMap((name) => found.filter(({ group }) => group === name));
  return { setUps, questions, risks, gaps: questions.flatMap(gapOf) };
}

export const riskGroups = ({
  risks,
}: ReviewSummary): readonly (readonly [name: string, risks: readonly RankedRisk[]])[] =>
  [...new Set(risks.map(({ group }) => group))].map((name) => [name, risks.filter(({ group }) => group === name)]);

/** Two set-ups of one product get numbers. */
export function nameOfSetUp(setUp: HeldSetUp, all: readonly HeldSetUp[]): string {
  const alike = all.filter(({ title }) => title === setUp.title);
  return alike.length > 1 ? `${setUp.title} (${alike.indexOf(setUp) + 1})` : setUp.title;
}

/** A finding that no question asks for stands under the last one, so that none is lost. */
const questionFor = ({ topics }: FiledFinding, asked: readonly AskedQuestion[]): AskedQuestion | undefined =>
  topics.flatMap((topic) => asked.filter(({ findings }) => findings?.includes(topic)))[0] ?? asked.at(-1);

const groupOf = (rank = ''): string => groups.get(rank) ?? groups.get('loss') ?? '';

const risksOf = ({ question: { id }, findings, traps }: QuestionSummary): readonly RankedRisk[] => [
  ...findings
    .filter(({ path, isAccepted }) => path !== '' && !isAccepted)
    .map((finding) => ({
      question: id,
      text: `${finding.system}: ${finding.headline}`,
      group: groupOf(finding.isOutOfDate ? 'outOfDate' : finding.rank),
      faults: finding.faults ?? 0,
      finding,
    })),
  ...traps.applying.map((trap) => ({ question: id, text: trap, group: groupOf('trap'), faults: 0 })),
];

function gapOf({ question, isAnswered, traps: { unchecked } }: QuestionSummary): readonly OpenRisk[] {
  const count = unchecked.length;
  const missing = [...(isAnswered ? [] : ['no answer']), ...(count > 0 ? [counted(count, 'unchecked trap')] : [])];
  return missing.length === 0
    ? []
    : [{ question: question.id, text: `“${question.text}” has ${missing.join(' and ')}.` }];
}

/** What a reader has to know about a set-up before trusting its findings, or having followed its advice. */
export const warningsAbout = ({ isOutOfDate, hasWithdrawnAdvice }: HeldSetUp): readonly string[] => [
  ...(isOutOfDate ? [OUT_OF_DATE] : []),
  ...(hasWithdrawnAdvice ? [WITHDRAWN_ADVICE] : []),
];

/** They have no count and no run, so they stand beside the open risks. */
export const unseenLossLines = ({ setUps }: ReviewSummary): readonly string[] =>
  setUps.flatMap((setUp) => setUp.unseenLosses.map((loss) => `${nameOfSetUp(setUp, setUps)}: ${loss}`));

/** Says what an empty list of risks means, and what it does not. */
export function noRisksWords({ setUps, gaps }: ReviewSummary): string {
  if (setUps.some(({ unseenLosses }) => unseenLosses.length > 0))
    return 'The losses that the model does not see are still open, although no other risk is.';
  return gaps.length > 0 || setUps.length === 0
    ? 'No risk is recorded so far, which only means that nobody has found one.'
    : 'No open risks. That covers these traps, and the configurations within the limits of their models.';
}
