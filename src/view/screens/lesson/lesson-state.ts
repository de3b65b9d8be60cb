/** The state of one visit to a section. Its transitions are pure functions, and `lesson-model.ts` does all the I/O. */
import type { Item } from '#content/questions/item.ts';
import { isArticle, type Lesson, type LessonStep } from '#content/lessons/lesson.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { nothingToSave, type SavingState } from '#device/services/journal/transition-saver.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

/** A graded recall prompt, which is one of the flashcards that follow the main steps. */
interface GradedRecall {
  readonly card: string;
  readonly grade: Grade;
  /** The events that undo the grade. It's `null` until the grade has been logged, and absent in a restored visit. */
  readonly reversal?: readonly EventBody[] | null;
}

/** Progress on an "in your own words" question. The typed answer isn't here, because it's stored as a writing. */
export interface OwnWordsProgress {
  /** The learner writes an answer, compares it with the model answer's points, and then sees how many they covered. */
  readonly stage: 'write' | 'compare' | 'done';
  /** The IDs of the model answer's points that the learner says they covered. */
  readonly ticked: readonly string[];
}

/** Progress through the quiz at the end of a deeper section. */
export interface SectionQuizProgress {
  /** Determines which question of each twin pair is asked. */
  readonly seed: number;
  /** The index of the current question. */
  readonly at: number;
  /** The learner's progress on the current question or drill. */
  readonly work?: QuestionProgress | undefined;
  /** The extra drill that is offered after a miss. */
  readonly drill?: Item;
  readonly isDrillOpen?: boolean;
}

export interface StepAnswer {
  /** The serialised answer, as stored in the log. Only the rules for the step's action can parse it. */
  readonly choice: string;
  /** `null` if the answer was revealed rather than given by the learner. */
  readonly isRight: boolean | null;
}

export const REVEALED_ANSWER: StepAnswer = { choice: '', isRight: null };

/** The learner's progress on one step, or on one block that asks a question. */
export interface StepRecord {
  /** The final answer. It's absent while the question is open. */
  readonly answer?: StepAnswer | undefined;
  /** The wrong answers, oldest first, each serialised like `StepAnswer.choice`. */
  readonly misses?: readonly string[] | undefined;
  /** The serialised answer that the learner has entered but not submitted yet. */
  readonly draft?: string | undefined;
  /** The first answer in this pass through the section. Later tries never change it. */
  readonly firstTry?: StepAnswer | undefined;
  /** True if the step was missed, but then answered correctly straight away when it was asked again. */
  readonly isMended?: boolean;
  /** Whether the step has been answered or seen. For an extra step, this includes earlier visits. */
  readonly isPlayed?: boolean;
}

/** Keyed by step or block ID. */
export type StepRecords = Readonly<Record<string, StepRecord>>;

/**
 * A step's index, or one of the stages after the steps: the recall prompts (`cards`), the quiz (`questions`, in deeper
 * sections only) or the wrap-up (`end`).
 */
export type LessonPosition = number | 'cards' | 'questions' | 'end';

export interface LessonState extends SavingState {
  readonly section: Lesson;
  /** The learner's current position. */
  readonly at: LessonPosition;
  /** The position that's saved in the log, as far as this visit knows. It's `null` if there's none to resume from. */
  readonly savedAt: LessonPosition | null;
  readonly records: StepRecords;
  /** The indexes of the steps in the current retry round. It's empty outside a retry round. */
  readonly repeated: readonly number[];
  /** The progress on each "in your own words" question, by its block's ID. */
  readonly ownWords: Readonly<Record<string, OwnWordsProgress | undefined>>;
  /** Whether the section has a quiz that hasn't been finished in this visit. */
  readonly hasQuestions: boolean;
  /** The progress through the quiz, or `null` before it starts and once it's finished. */
  readonly questions: SectionQuizProgress | null;
  /** The day on which the current recall prompt's answer was revealed, or `null` while it's hidden. */
  readonly cardShownOn: StudyDay | null;
  /**
   * In the one-page view, the ID of the block at the top of the viewport, or an empty string if there's none. It's
   * `null` outside that view.
   */
  readonly onePageAt: string | null;
  /** The IDs of the steps whose "At work" is expanded, plus the section's ID if "Go deeper" is expanded. */
  readonly unfolded: readonly string[];
  /** The recall prompts that have been graded in this visit, in order. */
  readonly recalled: readonly GradedRecall[];
  /**
   * Whether the section is read or marked as known. When the learner finishes the section, this only becomes true once
   * that write and all the earlier ones have succeeded.
   */
  readonly isRead: boolean;
  /** The IDs of this module's sections that were marked as known without being read. */
  readonly skippedSectionIds: readonly string[];
  /** The IDs of the sections that had already been read when this visit started. */
  readonly previouslyReadSectionIds: readonly string[];
  /** Whether the log has been applied to this state. */
  readonly isLoaded: boolean;
  /** Whether the learner has moved in this visit, not counting scrolling. If so, opening it doesn't move them. */
  readonly hasNavigated: boolean;
  /** Whether the learner has got past the recall prompts in this visit. */
  readonly isFinished: boolean;
}

export const createInitialLessonState = (section: Lesson, hasQuestions = false): LessonState => ({
  ...nothingToSave,
  section,
  at: 0,
  savedAt: null,
  records: {},
  repeated: [],
  ownWords: {},
  hasQuestions,
  questions: null,
  cardShownOn: null,
  onePageAt: null,
  unfolded: [],
  recalled: [],
  isRead: false,
  skippedSectionIds: [],
  previouslyReadSectionIds: [],
  isLoaded: false,
  hasNavigated: false,
  isFinished: false,
});

const EMPTY_STEP_RECORD: StepRecord = {};

export const getStepRecord = ({ records }: LessonState, id: string): StepRecord => records[id] ?? EMPTY_STEP_RECORD;

export const updateStepRecord = (state: LessonState, id: string, change: StepRecord): LessonState => ({
  ...state,
  records: { ...state.records, [id]: { ...state.records[id], ...change } },
});

export const getCurrentLessonStep = ({ section, at }: LessonState): LessonStep | undefined =>
  typeof at === 'number' ? section.steps[at] : undefined;

export const isExtraStep = ({ mainSteps }: Lesson, position: LessonPosition): boolean =>
  typeof position === 'number' && position >= mainSteps;

/**
 * Whether the learner has finished or skipped the section, in this visit or earlier. Only then is the wrap-up shown.
 */
export const hasLessonEnded = ({
  section: { id },
  isFinished,
  previouslyReadSectionIds,
  skippedSectionIds,
}: LessonState): boolean => isFinished || previouslyReadSectionIds.includes(id) || skippedSectionIds.includes(id);

export const getLessonIds = ({ section }: LessonState): { readonly section: string; readonly module: string } => ({
  section: section.id,
  module: section.module,
});
export const withoutId = (ids: readonly string[], id: string): readonly string[] =>
  ids.filter((otherId) => otherId !== id);

/** Whether the learner is in the text of an article. If so, `at` is the index of the part that they've scrolled to. */
export const isInArticle = ({ section, at }: LessonState): boolean => typeof at === 'number' && isArticle(section);

/** Whether the step has a question that the learner hasn't finished answering. */
export const hasOpenQuestion = (state: LessonState, { id, ask }: LessonStep): boolean =>
  ask !== undefined &&
  (getStepRecord(state, id).answer === undefined || (state.ownWords[id]?.stage ?? 'done') !== 'done');
