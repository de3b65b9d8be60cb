/** The state of one visit to a section. Its transitions are pure, so the model does all reading and writing. */
import type { Item } from '#content/questions/item.ts';
import { isArticle, type Lesson, type LessonStep } from '#content/lessons/lesson.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { PendingEvent } from '#device/services/journal/pending-event.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import type { QuestionProgress } from '#view/features/item/open-item.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';

interface Recalled {
  readonly card: string;
  readonly grade: Grade;
  /** The events that undo the grade, or `null` until the grade is in the log. A visit that was restored has none. */
  readonly reversal?: readonly EventBody[] | null;
}

/** How far the reader is with a question in their own words. What they type is a writing, and so not in here. */
export interface OwnWordsProgress {
  readonly stage: 'write' | 'compare' | 'done';
  readonly ticked: readonly string[];
}

/** How far the reader is with the questions of a deeper section. */
export interface SectionQuizProgress {
  /** Decides which of two twins is asked. */
  readonly seed: number;
  readonly at: number;
  readonly work?: QuestionProgress | undefined;
  /** The extra drill that is offered after a miss. */
  readonly drill?: Item;
  readonly isDrillOpen?: boolean;
}

export interface StepAnswer {
  /** The answer as the log keeps it, which only the rules of its action can read. */
  readonly choice: string;
  /** `null` if the answer was shown, so that the reader has not given it. */
  readonly isRight: boolean | null;
}

export const REVEALED_ANSWER: StepAnswer = { choice: '', isRight: null };

/** What the reader has done in one step, or in one block that asks something. */
export interface StepRecord {
  /** The answer that has closed the question. */
  readonly answer?: StepAnswer | undefined;
  /** The wrong answers in their order, each as the log would keep it. */
  readonly misses?: readonly string[] | undefined;
  /** What the reader has marked, dialled or moved without submitting it. */
  readonly draft?: string | undefined;
  /** How the step went when it was first tried in this reading. No later try changes that. */
  readonly firstTry?: StepAnswer | undefined;
  /** Whether the step was missed, and then right at once when it was asked again. */
  readonly isMended?: boolean;
  /** For an extra step, this covers earlier visits too. */
  readonly isPlayed?: boolean;
}

/** By the id of the step or block. */
export type StepRecords = Readonly<Record<string, StepRecord>>;

/** The index of a step, or a part of the ending. Only a deeper section has questions. */
export type LessonPosition = number | 'cards' | 'questions' | 'end';

export interface LessonState {
  readonly section: Lesson;
  readonly at: LessonPosition;
  /** Where the log has the reader, as far as this visit knows. */
  readonly savedAt: LessonPosition | null;
  readonly records: StepRecords;
  /** The indexes of the missed steps while the reader goes through them again, and otherwise none. */
  readonly repeated: readonly number[];
  readonly ownWords: Readonly<Record<string, OwnWordsProgress | undefined>>;
  /** Whether the section has questions that this visit has not finished. */
  readonly hasQuestions: boolean;
  readonly questions: SectionQuizProgress | null;
  /** The day on which the answer of the open recall prompt was shown, or `null` while it is hidden. */
  readonly cardShownOn: StudyDay | null;
  /** While the steps are shown as one page, the id of what is at the top of the window, or an empty text. */
  readonly onePageAt: string | null;
  /** The ids of the steps whose "At work" is open, or the id of the section for the fold at its end. */
  readonly unfolded: readonly string[];
  readonly recalled: readonly Recalled[];
  /**
   * Whether the log says that the section was read. In that case, it also has everything that was answered on this
   * visit.
   */
  readonly isRead: boolean;
  /** The sections of this module that are only marked as known. */
  readonly markedKnown: readonly string[];
  /** The ids of the sections that had been read when this visit began. */
  readonly readBefore: readonly string[];
  /** Why the last write failed, or `null`. `retry` tries again. */
  readonly error: StorageError | null;
  readonly isLoaded: boolean;
  /** Whether the learner has gone to another step on this visit. The saved step then no longer matters. */
  readonly hasNavigated: boolean;
  /** Whether the learner has got past the recall prompts on this visit. */
  readonly isFinished: boolean;
}

/** The next state, and the events that are to be written for it. */
export type LessonTransition = readonly [state: LessonState, ...events: PendingEvent[]];

export const createInitialLessonState = (section: Lesson, hasQuestions = false): LessonState => ({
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
  markedKnown: [],
  readBefore: [],
  error: null,
  isLoaded: false,
  hasNavigated: false,
  isFinished: false,
});

const UNTOUCHED: StepRecord = {};

export const getStepRecord = ({ records }: LessonState, id: string): StepRecord => records[id] ?? UNTOUCHED;

export const updateStepRecord = (state: LessonState, id: string, change: StepRecord): LessonState => ({
  ...state,
  records: { ...state.records, [id]: { ...state.records[id], ...change } },
});

export const getCurrentLessonStep = ({ section, at }: LessonState): LessonStep | undefined =>
  typeof at === 'number' ? section.steps[at] : undefined;

export const isExtraStep = ({ mainSteps }: Lesson, place: LessonPosition): boolean =>
  typeof place === 'number' && place >= mainSteps;

/** Whether the reader has finished or skipped the section, now or earlier. Only then does it have an ending for them. */
export const hasLessonEnded = ({ section: { id }, isFinished, readBefore, markedKnown }: LessonState): boolean =>
  isFinished || readBefore.includes(id) || markedKnown.includes(id);

export const getLessonIds = ({ section }: LessonState): { readonly section: string; readonly module: string } => ({
  section: section.id,
  module: section.module,
});
export const withoutId = (ids: readonly string[], id: string): readonly string[] => ids.filter((each) => each !== id);

/** In an article, `at` is the part that the reader has scrolled to. */
export const isInArticle = ({ section, at }: LessonState): boolean => typeof at === 'number' && isArticle(section);

/** Whether leaving the step now would skip a question. */
export const hasOpenQuestion = (state: LessonState, { id, ask }: LessonStep): boolean =>
  ask !== undefined &&
  (getStepRecord(state, id).answer === undefined || (state.ownWords[id]?.stage ?? 'done') !== 'done');
