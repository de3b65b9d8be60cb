/** Turns what a design review stores into one numbered list of risks, which the screen and the export share. */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question } from '#content/track.ts';
import { getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { parseSavedConfigs, type SavedFinding } from './saved-config.ts';
import { acceptedField, TRAP_APPLIES, TRAP_RULED_OUT, trapField } from './review-fields.ts';
import {
  mentionsOption,
  findOptionsForFinding,
  addReviewOptions,
  type ReviewOption,
  type ReviewConfig,
} from './review-options.ts';

export type DesignReviewQuestion = Pick<Question, 'id' | 'text' | 'traps' | 'findings'>;

export interface DesignReviewSummary {
  readonly setUps: readonly ReviewConfig[];
  readonly questions: readonly QuestionSummary[];
  /** Harms that the search found and traps that apply, worst first. Accepting a risk doesn't move it. */
  readonly risks: readonly ReviewRisk[];
}

export interface QuestionSummary {
  readonly question: DesignReviewQuestion;
  readonly isAnswered: boolean;
  /** The texts of its traps, by what the learner has said about them. */
  readonly traps: Readonly<Record<'applying' | 'ruledOut' | 'unchecked', readonly string[]>>;
}

export interface ReviewRisk {
  readonly number: number;
  readonly kind: RiskKind;
  readonly text: string;
  readonly caveat: string;
  readonly isAccepted: boolean;
  readonly options: readonly ReviewOption[];
  /** The ID of the question that it's relevant to. */
  readonly question: string | undefined;
  /** Absent for a trap. */
  readonly finding?: SavedFinding & { readonly setUp: ReviewConfig };
}

/** In list order. Nobody knows how bad an outdated finding is, so it comes first. */
const riskKinds = ['outOfDate', 'loss', 'outage', 'trap', 'passing'] as const;
export type RiskKind = (typeof riskKinds)[number];

type FieldReader = (field: string) => string;
type UnnumberedRisk = Omit<ReviewRisk, 'number'>;

/** `text` reads a field, so that a form can pass what is being typed. */
export function summariseDesignReview(
  review: WritingRow,
  asked: readonly DesignReviewQuestion[],
  text: FieldReader = (field) => getFieldText(review, field),
): DesignReviewSummary {
  const setUps = addReviewOptions(parseSavedConfigs(review).filter(({ field }) => text(field) !== ''));
  const questions = asked.map((question) => summaryOfQuestion(question, text));
  const risks = [...setUps.flatMap((setUp) => foundRisks(setUp, asked, text)), ...questions.flatMap(trapRisks)]
    .toSorted(worstFirst)
    .map((risk, index) => ({ ...risk, number: index + 1 }));
  return { setUps, questions, risks };
}

function summaryOfQuestion(question: DesignReviewQuestion, text: FieldReader): QuestionSummary {
  const marked = (fits: (mark: string) => boolean): readonly string[] =>
    question.traps.filter((trap) => fits(text(trapField(trap)))).map((trap) => markupToPlainText(trap.text));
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

function foundRisks(
  setUp: ReviewConfig,
  asked: readonly DesignReviewQuestion[],
  text: FieldReader,
): readonly UnnumberedRisk[] {
  return setUp.findings
    .filter(({ path }) => path !== '')
    .map((finding) => {
      const options = findOptionsForFinding(finding, setUp);
      const details = finding.details.filter((detail) => !options.some((option) => mentionsOption(detail, option)));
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

function splitCaveat(whole: string, pattern: RegExp): Pick<ReviewRisk, 'text' | 'caveat'> {
  const [, text = whole, caveat = ''] = pattern.exec(whole) ?? [];
  return { text, caveat };
}

const worstFirst = (one: UnnumberedRisk, other: UnnumberedRisk): number =>
  riskKinds.indexOf(one.kind) - riskKinds.indexOf(other.kind) ||
  (one.finding?.faults ?? 0) - (other.finding?.faults ?? 0);
