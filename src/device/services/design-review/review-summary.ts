/** Turns what a design review stores into one numbered list of risks, which the screen and the export share. */
import { plainText } from '#content/text/markup.ts';
import type { Question } from '#content/track.ts';
import { textOf, type WritingRow } from '#study/progress/writing/writing.ts';
import { setUpsOf, type FiledFinding } from './saved-config.ts';
import { acceptedField, TRAP_APPLIES, TRAP_RULED_OUT, trapField } from './review-fields.ts';
import { namesOption, optionsAgainst, withOptions, type ReviewOption, type ReviewSetUp } from './review-options.ts';

export type AskedQuestion = Pick<Question, 'id' | 'text' | 'traps' | 'findings'>;

export interface ReviewSummary {
  readonly setUps: readonly ReviewSetUp[];
  readonly questions: readonly QuestionSummary[];
  /** Harms that the search found and traps that apply, worst first. Accepting a risk doesn't move it. */
  readonly risks: readonly Risk[];
}

export interface QuestionSummary {
  readonly question: AskedQuestion;
  readonly isAnswered: boolean;
  /** The texts of its traps, by what the learner has said about them. */
  readonly traps: Readonly<Record<'applying' | 'ruledOut' | 'unchecked', readonly string[]>>;
}

export interface Risk {
  readonly number: number;
  readonly kind: RiskKind;
  readonly text: string;
  readonly caveat: string;
  readonly isAccepted: boolean;
  readonly options: readonly ReviewOption[];
  /** The ID of the question that it's relevant to. */
  readonly question: string | undefined;
  /** Absent for a trap. */
  readonly finding?: FiledFinding & { readonly setUp: ReviewSetUp };
}

/** In list order. Nobody knows how bad an outdated finding is, so it comes first. */
const riskKinds = ['outOfDate', 'loss', 'outage', 'trap', 'passing'] as const;
export type RiskKind = (typeof riskKinds)[number];

type FieldReader = (field: string) => string;
type UnnumberedRisk = Omit<Risk, 'number'>;

/** `text` reads a field, so that a form can pass what is being typed. */
export function summaryOfReview(
  review: WritingRow,
  asked: readonly AskedQuestion[],
  text: FieldReader = (field) => textOf(review, field),
): ReviewSummary {
  const setUps = withOptions(setUpsOf(review).filter(({ field }) => text(field) !== ''));
  const questions = asked.map((question) => summaryOfQuestion(question, text));
  const risks = [...setUps.flatMap((setUp) => foundRisks(setUp, asked, text)), ...questions.flatMap(trapRisks)]
    .toSorted(worstFirst)
    .map((risk, index) => ({ ...risk, number: index + 1 }));
  return { setUps, questions, risks };
}

function summaryOfQuestion(question: AskedQuestion, text: FieldReader): QuestionSummary {
  const marked = (fits: (mark: string) => boolean): readonly string[] =>
    question.traps.filter((trap) => fits(text(trapField(trap)))).map((trap) => plainText(trap.text));
  return {
    question,
    isAnswered: text(question.id).trim() !== '',
    traps: {
      applying: marked((mark) => mark === TRAP_APPLIES),
      ruledOut: marked((mark) => mark === TRAP_RULED_OUT),
      unchecked: marked((mark) => mark !== TRAP_APPLIES && mark !== TRAP_RULED_OUT),
    },
  };
}

function foundRisks(setUp: ReviewSetUp, asked: readonly AskedQuestion[], text: FieldReader): readonly UnnumberedRisk[] {
  return setUp.findings
    .filter(({ path }) => path !== '')
    .map((finding) => {
      const options = optionsAgainst(finding, setUp);
      const details = finding.details.filter((detail) => !options.some((option) => namesOption(detail, option)));
      return {
        ...splitCaveat(finding.headline, /^(.*?\.) (.*)/s),
        kind: setUp.isOutOfDate ? 'outOfDate' : (riskKinds.find((kind) => kind === finding.rank) ?? 'loss'),
        isAccepted: text(acceptedField(finding.path)) !== '',
        options,
        question: finding.topics.flatMap((topic) => asked.filter(({ findings }) => findings?.includes(topic)))[0]?.id,
        finding: { ...finding, details, setUp },
      };
    });
}

/** A trap usually quotes a belief, and then says what's wrong with it. */
const trapRisks = ({ question, traps }: QuestionSummary): readonly UnnumberedRisk[] =>
  traps.applying.map((trap) => ({
    ...splitCaveat(trap, /^(“.*?[.?!]”) (.*)/s),
    kind: 'trap',
    isAccepted: false,
    options: [],
    question: question.id,
  }));

function splitCaveat(whole: string, pattern: RegExp): Pick<Risk, 'text' | 'caveat'> {
  const [, text = whole, caveat = ''] = pattern.exec(whole) ?? [];
  return { text, caveat };
}

const worstFirst = (one: UnnumberedRisk, other: UnnumberedRisk): number =>
  riskKinds.indexOf(one.kind) - riskKinds.indexOf(other.kind) ||
  (one.finding?.faults ?? 0) - (other.finding?.faults ?? 0);
