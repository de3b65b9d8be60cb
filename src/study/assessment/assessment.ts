/**
 * An *assessment* is something that the learner can attempt: a module's check, a concept's quiz, the final exam, the
 * mixed quiz or a case. This file says what each one can ask, and how their rules differ.
 */
import type { CaseBank, CheckBank, DrillFamilySummary, KeyConceptSummary } from '#content/compiled.ts';
import type { CaseItem } from '#content/questions/case.ts';
import type { Item, ItemMetadata } from '#content/questions/item.ts';
import { hasAnswerTo, type Attempt } from './attempt.ts';
import { MIN_CORRECT_TO_PASS } from './check-result.ts';
import { buildDrillMetadata, parseDrillId } from './drill-metadata.ts';
import { selectMainStepItems } from './main-items.ts';
import { MIN_CORRECT_TO_PASS_QUIZ } from './quiz-size.ts';

export type AssessmentKind = 'check' | 'quiz' | 'exam' | 'mixed' | 'case';

/** What an attempt can ask. A case is apart from `Item`, because it has no card and belongs to no module's bank. */
export type AttemptItem = Item | CaseItem;

export interface Assessment {
  readonly kind: AssessmentKind;
  /** What its attempts are logged under: the module's ID for a check, and otherwise a quiz topic. */
  readonly topic: string;
  /** The banks that its questions come from. A check has exactly one. */
  readonly banks: readonly CheckBank[];
  /** The written items and drill families that a new attempt can ask. */
  readonly items: readonly Item[];
  readonly drills: readonly DrillFamilySummary[];
  /** The key concepts of a concept's quiz or the exam, in course order. */
  readonly concepts: readonly AssessedConcept[];
  /** Only the exam and the cases' own assessment have one. */
  readonly caseBank?: CaseBank | undefined;
  /** The ID of a missed case whose pair the learner has asked to try again. */
  readonly caseToRetry?: string | undefined;
}

export interface AssessedConcept extends KeyConceptSummary {
  /** The IDs of its written items. */
  readonly questions: readonly string[];
}

interface AssessmentRules {
  /** How many correct answers pass, or `null` if there's no pass mark. */
  readonly passMark: number | null;
  /** Whether the learner submits an answer by saying how sure they are. */
  readonly asksConfidence: boolean;
  /** Whether the verdict follows each answer, instead of waiting for the result. */
  readonly hasInstantFeedback: boolean;
  /** Whether a miss offers a similar question. A concept's quiz doesn't, because that would use up its few questions. */
  readonly offersFollowUp: boolean;
  /** Whether the result offers to ask the missed questions again, without a score. */
  readonly offersRetry: boolean;
  /**
   * Whether the learner can give up an attempt for a new one. Otherwise, a later attempt comes from a device that hadn't
   * synced, and both can be finished.
   */
  readonly canRestart: boolean;
}

const commonRules: AssessmentRules = {
  passMark: null,
  asksConfidence: false,
  hasInstantFeedback: true,
  offersFollowUp: false,
  offersRetry: false,
  canRestart: false,
};

export const assessmentRules: Readonly<Record<AssessmentKind, AssessmentRules>> = {
  check: {
    passMark: MIN_CORRECT_TO_PASS,
    asksConfidence: true,
    hasInstantFeedback: true,
    offersFollowUp: true,
    offersRetry: true,
    canRestart: true,
  },
  quiz: { ...commonRules, passMark: MIN_CORRECT_TO_PASS_QUIZ },
  exam: { ...commonRules, hasInstantFeedback: false, canRestart: true },
  mixed: { ...commonRules, offersFollowUp: true },
  case: commonRules,
};

export const buildCheck = (bank: CheckBank): Assessment => ({
  kind: 'check',
  topic: bank.module.id,
  banks: [bank],
  items: selectMainStepItems(bank),
  drills: bank.drills,
  concepts: [],
});

type Banks = Pick<Assessment, 'banks' | 'caseBank'>;

/** Finds a written item or a drill by ID. Returns `undefined` if the item or drill family has left the course. */
export function findItemMetadata(id: string, { banks }: Banks): ItemMetadata | undefined {
  return banks.map((bank) => findInBank(id, bank)).find((item) => item !== undefined);
}

export const findCase = (id: string, { caseBank }: Banks): CaseItem | undefined =>
  caseBank?.cases.find((item) => item.id === id);

export const findItemBank = (id: string, { banks }: Banks): CheckBank | undefined =>
  banks.find((bank) => findInBank(id, bank));

export const findAssessedConcept = (itemId: string, { concepts }: Assessment): AssessedConcept | undefined =>
  concepts.find(({ questions }) => questions.includes(itemId));

/** Returns the first unanswered item, skipping any that have left the course since the attempt started. */
export function findNextItem(attempt: Attempt, assessment: Banks): ItemMetadata | CaseItem | undefined {
  const unansweredIds = attempt.items.filter((id) => !hasAnswerTo(attempt, id));
  return unansweredIds
    .map((id) => findItemMetadata(id, assessment) ?? findCase(id, assessment))
    .find((item) => item !== undefined);
}

function findInBank(id: string, { items, drills }: CheckBank): ItemMetadata | undefined {
  const drill = parseDrillId(id, drills);
  return drill ? buildDrillMetadata(drill.family, drill.level, drill.seed) : items.find((item) => item.id === id);
}
