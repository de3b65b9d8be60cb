/**
 * Turns a stored design review into one numbered list of risks, which both the screen and the export use. A risk is one
 * of two things:
 *
 * - A finding: a harm, such as a lost write, that the design tool's search found in one of the review's configurations.
 * - A trap (an answer that sounds good but isn't) that the learner says applies to their system.
 *
 * An option is an alternative configuration, which may do better on some findings.
 */
import { markupToPlainText } from '#content/text/markup.ts';
import type { Question } from '#content/track.ts';
import { getFieldText, listConflictingFields, type WritingRow } from '#study/progress/writing/writing.ts';
import { parseSavedConfigs, type SavedFinding } from './saved-config.ts';
import {
  acceptedField,
  TRAP_APPLIES,
  TRAP_RULED_OUT,
  trapField,
} from '#study/progress/writing/design-review-fields.ts';
import {
  mentionsOption,
  findOptionsForFinding,
  addReviewOptions,
  type ReviewOption,
  type ReviewConfig,
} from './review-options.ts';

export type DesignReviewQuestion = Pick<Question, 'id' | 'text' | 'traps' | 'findings'>;

export interface DesignReviewSummary {
  /** The configurations that have been added to the review. */
  readonly setUps: readonly ReviewConfig[];
  readonly questions: readonly QuestionSummary[];
  /** Harms that the search found and traps that apply, worst first. Accepting a risk doesn't move it. */
  readonly risks: readonly ReviewRisk[];
}

export interface QuestionSummary {
  readonly question: DesignReviewQuestion;
  readonly isAnswered: boolean;
  /** The text of each trap, grouped by how the learner has marked it. */
  readonly traps: Readonly<Record<'applying' | 'ruledOut' | 'unchecked', readonly string[]>>;
}

export interface ReviewRisk {
  /** The risk's position in the list, starting at 1. */
  readonly number: number;
  readonly kind: RiskKind;
  readonly text: string;
  /** The qualification or explanation that follows `text`. Can be empty. */
  readonly caveat: string;
  readonly isAccepted: boolean;
  /** Whether two devices disagree about accepting the risk, or about whether its trap applies. It then stays open. */
  readonly isDisputed: boolean;
  /** The options that do better on this risk. */
  readonly options: readonly ReviewOption[];
  /** The ID of the question that the risk relates to, if any. */
  readonly question: string | undefined;
  /** The finding, with its configuration as `setUp`. Absent for a trap. */
  readonly finding?: SavedFinding & { readonly setUp: ReviewConfig };
}

/**
 * In display order. An outdated finding comes first, because we don't know how bad it is. `passing` is a temporary
 * effect.
 */
const riskKinds = ['outOfDate', 'loss', 'outage', 'trap', 'passing'] as const;
export type RiskKind = (typeof riskKinds)[number];

type FieldReader = (field: string) => string;
type UnnumberedRisk = Omit<ReviewRisk, 'number'>;

/** Stands in for the mark of a trap or a risk while two devices disagree about it, so that neither side wins. */
const DISPUTED = 'Disputed';
const doesTrapApply = (mark: string): boolean => mark === TRAP_APPLIES || mark === DISPUTED;

/** `readField` defaults to the stored text. A form can override it to include what the learner is typing. */
export function summariseDesignReview(
  review: WritingRow,
  courseQuestions: readonly DesignReviewQuestion[],
  readField: FieldReader = (field) => getFieldText(review, field),
): DesignReviewSummary {
  const configs = addReviewOptions(parseSavedConfigs(review).filter(({ field }) => readField(field) !== ''));
  const disputedFields = listConflictingFields(review);
  const readMark: FieldReader = (field) => (disputedFields.includes(field) ? DISPUTED : readField(field));
  const questions = courseQuestions.map((question) => summariseQuestion(question, readField, readMark));
  const risks = [
    ...configs.flatMap((config) => listFindingRisks(config, courseQuestions, readMark)),
    ...courseQuestions.flatMap((question) => listTrapRisks(question, readMark)),
  ]
    .toSorted(compareWorstFirst)
    .map((risk, index) => ({ ...risk, number: index + 1 }));
  return { setUps: configs, questions, risks };
}

function summariseQuestion(
  question: DesignReviewQuestion,
  readField: FieldReader,
  readMark: FieldReader,
): QuestionSummary {
  const listTrapsByMark = (matchesMark: (mark: string) => boolean): readonly string[] =>
    question.traps.filter((trap) => matchesMark(readMark(trapField(trap)))).map((trap) => markupToPlainText(trap.text));
  return {
    question,
    isAnswered: readField(question.id).trim() !== '',
    traps: {
      applying: listTrapsByMark(doesTrapApply),
      ruledOut: listTrapsByMark((mark) => mark === TRAP_RULED_OUT),
      unchecked: listTrapsByMark((mark) => !doesTrapApply(mark) && mark !== TRAP_RULED_OUT),
    },
  };
}

/**
 * Returns a risk for each finding that has a run. A finding with an empty `path` is a harm that the search didn't find.
 */
function listFindingRisks(
  config: ReviewConfig,
  courseQuestions: readonly DesignReviewQuestion[],
  readMark: FieldReader,
): readonly UnnumberedRisk[] {
  return config.findings
    .filter(({ path }) => path !== '')
    .map((finding) => {
      const options = findOptionsForFinding(finding, config);
      const details = finding.details.filter((detail) => !options.some((option) => mentionsOption(detail, option)));
      const mark = readMark(acceptedField(finding.path));
      return {
        // The headline's first sentence is the risk, and the rest is its caveat.
        ...splitCaveat(finding.headline, /^(.*?\.) (.*)/s),
        // A finding with a missing or unknown rank counts as a loss.
        kind: config.isOutOfDate ? 'outOfDate' : (riskKinds.find((kind) => kind === finding.rank) ?? 'loss'),
        isAccepted: mark !== '' && mark !== DISPUTED,
        isDisputed: mark === DISPUTED,
        options,
        question: finding.topics.flatMap((topic) =>
          courseQuestions.filter(({ findings }) => findings?.includes(topic)),
        )[0]?.id,
        finding: { ...finding, details, setUp: config },
      };
    });
}

/**
 * A trap usually quotes a belief and then says what's wrong with it. The quotation becomes the risk's text, and the
 * rest its caveat.
 */
const listTrapRisks = (question: DesignReviewQuestion, readMark: FieldReader): readonly UnnumberedRisk[] =>
  question.traps
    .filter((trap) => doesTrapApply(readMark(trapField(trap))))
    .map((trap) => ({
      ...splitCaveat(markupToPlainText(trap.text), /^(“.*?[.?!]”) (.*)/s),
      kind: 'trap',
      isAccepted: false,
      isDisputed: readMark(trapField(trap)) === DISPUTED,
      options: [],
      question: question.id,
    }));

/** `pattern` captures the text and then the caveat. If it doesn't match, there's no caveat. */
function splitCaveat(fullText: string, pattern: RegExp): Pick<ReviewRisk, 'text' | 'caveat'> {
  const [, text = fullText, caveat = ''] = pattern.exec(fullText) ?? [];
  return { text, caveat };
}

/** Sorts by kind, and then puts the risks that need the fewest faults first. */
const compareWorstFirst = (a: UnnumberedRisk, b: UnnumberedRisk): number =>
  riskKinds.indexOf(a.kind) - riskKinds.indexOf(b.kind) || (a.finding?.faults ?? 0) - (b.finding?.faults ?? 0);
