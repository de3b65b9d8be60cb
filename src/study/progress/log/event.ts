/**
 * The log's event types. Each event is named in the past tense, and records both what happened and its outcome, so that
 * a replay doesn't need the course content or the simulator. To add a kind of event, see
 * docs/how-to/add-a-kind-of-practice.md.
 */
import type { CaseResponse } from '#study/assessment/cases/case-answer.ts';
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { Confidence } from '#study/assessment/response.ts';
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { Instant, StudyDay } from '#study/scheduling/study-day.ts';
import type { SettingName } from './settings.ts';
import type { FieldTexts, WritingKind } from '#study/progress/writing/writing.ts';

export interface EventHead extends Instant {
  /** Has the form `device-seq-nonce`. */
  readonly id: string;
  readonly device: string;
  /** The event's sequence number on its device, starting at 1. */
  readonly seq: number;
  /**
   * Determines the event's position in the log (see `event-order.ts`). It's `at` or the log's last tick plus one,
   * whichever is larger, but at most a day after `at`.
   */
  readonly tick: number;
}

/**
 * The due day that the grade button promised, and the inputs it was computed from. A replay keeps `dueDay` if the
 * card's memory still matches `memoryBefore`, and otherwise recomputes it.
 */
export interface GradeOutcome {
  readonly grade: Grade;
  readonly dueDay: StudyDay;
  /** A digest of the card's memory before the grade. */
  readonly memoryBefore: string;
  /**
   * The retention that `dueDay` was computed with, from 0 to 1. In a review, it's adjusted by the learner's forgetting
   * ratio.
   */
  readonly retention: number;
  /**
   * True if the grade doesn't affect the card's missed questions, because their answers are logged separately. Every
   * new grade has it. A stored grade without it also resolves those questions.
   */
  readonly isCardOnly?: boolean;
}

/**
 * How much of a round the player has to solve, from none of it to all of it. Only `alone` is written now, but old logs
 * contain the other values.
 */
export type PuzzleRung = 'watch' | 'lastMove' | 'lastTwoMoves' | 'alone';

/** One attempt at a round of a puzzle, with the help that the player used. */
export interface PuzzleAttemptFields {
  readonly puzzle: string;
  readonly round: string;
  readonly rung: PuzzleRung;
  /** How many hints the player used. */
  readonly hints: number;
  /** How many times the player wrongly claimed that the round can't be solved. */
  readonly wrongClaims: number;
}

/** An answer that can also grade a card. */
interface CardAnswer {
  readonly isRight: boolean;
  readonly confidence: Confidence;
  readonly card: string;
  /** The card's major revision. */
  readonly major: number;
  /** The grade that the answer gave its card, or `null` if it gave none. */
  readonly outcome: GradeOutcome | null;
}

interface QuizAttemptFields {
  readonly attempt: string;
  readonly topic: string;
}

/** A change to one writing. These are built in `writing-edits.ts`. */
export interface WritingEdit {
  /** The key of the writing to change. */
  readonly key: string;
  /** The new text for each field that changes. */
  readonly texts?: FieldTexts;
  /** The versions that the new texts replace. */
  readonly replaces?: readonly { readonly field: string; readonly version: string }[];
  /** Deletes the writing, unless it has a version that isn't in this list. */
  readonly deletes?: readonly string[];
  /** The versions of the deletions to undo. */
  readonly revives?: readonly string[];
}

/**
 * A snapshot of a file's row at import time, so that the next import can tell the file's changes from the learner's.
 */
export interface ImportedRow {
  /** The key of the row's card text or, if the row comes from a Quorum export, its GUID. */
  readonly row: string;
  /** A checksum for each field, by field name. */
  readonly checksums: FieldTexts;
  readonly tags: string;
  /**
   * The row's prompt and answer. These are only stored if they may not have been applied to the card, because in that
   * case no other event contains them.
   */
  readonly sides?: FieldTexts;
}

/** Links a reworded row in a newer file to the stored card text that it matches. */
export interface CardPair {
  /** The key that the row would get if it were imported as a new card. */
  readonly row: string;
  /** The key of the stored card text. */
  readonly key: string;
}

/**
 * A card's schedule in Anki. Undoing an import writes the card's previous schedule, so `memory` is `null` for a new
 * card.
 */
export interface ImportedSchedule {
  readonly card: string;
  readonly memory: ImportedMemory | null;
  /** If this is absent, the card keeps its current suspension state. */
  readonly isSuspended?: boolean;
}

export type EventBody =
  | ({
      readonly kind: 'cardGraded';
      readonly card: string;
      /** The card's major revision. */
      readonly major: number;
      /** `recall` is a grade given outside a review. */
      readonly during: 'review' | 'recall';
      /** How long the answer took. */
      readonly elapsedMs: number;
    } & GradeOutcome)
  /** An answer to a key concept's own-words prompt. `card` is the prompt's ID. */
  | ({
      readonly kind: 'explanationGraded';
      readonly card: string;
      /** The IDs of the points that the answer didn't cover. */
      readonly missedPoints: readonly string[];
    } & GradeOutcome)
  /** `target` is the ID of the grade's event, and `day` is that grade's study day. */
  | { readonly kind: 'gradeUndone'; readonly target: string; readonly card: string; readonly day: StudyDay }
  | { readonly kind: 'cardSuspended'; readonly card: string }
  | { readonly kind: 'cardResumed'; readonly card: string }
  /** Postpones the card until the study day `until`. */
  | { readonly kind: 'cardBuried'; readonly card: string; readonly until: StudyDay }
  /** Deletes the card's memory, so that the card is new again. */
  | { readonly kind: 'cardReset'; readonly card: string }
  /** `target` is the ID of the reset's event. */
  | { readonly kind: 'resetUndone'; readonly target: string; readonly card: string }
  /**
   * The learner's own wording for a card. Empty strings restore the course's wording. It's only read, because the app
   * writes `textsWritten` instead.
   */
  | { readonly kind: 'cardReworded'; readonly card: string; readonly prompt: string; readonly answer: string }
  /**
   * Saves the learner's position in a section. `screen` is the 0-based index of the open screen, and `step` is the ID
   * of a step on it.
   */
  | {
      readonly kind: 'sectionReached';
      readonly section: string;
      readonly module: string;
      readonly screen: number;
      readonly step?: string | undefined;
      /** The step's index in the content at that time. It's for the Today screen, which doesn't load step IDs. */
      readonly stepIndex?: number | undefined;
    }
  | { readonly kind: 'sectionRead'; readonly section: string; readonly module: string }
  /** The learner skipped a section because they already know it, or undid that. */
  | { readonly kind: 'sectionMarked'; readonly section: string; readonly module: string; readonly isKnown: boolean }
  /**
   * An unscored answer, such as a guess before reading or a prediction before a run, or a marker that the learner has
   * done something. `prompt` is `<section>#<block>`, `<section>#step:<id>`, `<section>#seen:<id>`,
   * `first-half:<section>`, `incident:<id>`, `incident:<id>#<question>`, `outage-week:<number>` or `hook`.
   */
  | { readonly kind: 'promptAnswered'; readonly prompt: string; readonly choice: string; readonly isRight: boolean }
  /** The learner added a concept's cards to their reviews. `conceptDropped` undoes this. */
  | { readonly kind: 'conceptKept'; readonly concept: string }
  | { readonly kind: 'conceptDropped'; readonly concept: string }
  | {
      readonly kind: 'checkStarted';
      readonly attempt: string;
      readonly module: string;
      readonly items: readonly string[];
    }
  | ({
      readonly kind: 'checkAnswered';
      readonly attempt: string;
      readonly module: string;
      readonly item: string;
      readonly objective: string;
      readonly response: ItemResponse;
      readonly score: number;
    } & CardAnswer)
  | {
      readonly kind: 'checkFinished';
      readonly attempt: string;
      readonly module: string;
      /** The score is `right` correct answers out of `of`. */
      readonly right: number;
      readonly of: number;
      readonly passed: boolean;
    }
  /** Starts a concept's quiz, the exam or the mixed quiz. `quiz-history.ts` defines the topics. */
  | ({
      readonly kind: 'quizStarted';
      readonly items: readonly string[];
      /** The cases that end an exam. They aren't in `items`, which only lists the scored questions. */
      readonly cases?: readonly string[];
    } & QuizAttemptFields)
  | ({
      readonly kind: 'quizAnswered';
      readonly item: string;
      /** The module and the section that teach the question. */
      readonly module: string;
      readonly section: string;
      readonly objective: string;
      /** Absent in the mixed quiz. */
      readonly keyConcept?: string | undefined;
      readonly response: ItemResponse;
      readonly score: number;
    } & QuizAttemptFields &
      Omit<CardAnswer, 'confidence'>)
  | ({
      readonly kind: 'quizFinished';
      readonly right: number;
      readonly of: number;
      readonly passed: boolean;
      /** The key concepts with a wrong answer. */
      readonly missedConcepts: readonly string[];
      /** Set for an exam that was finished before the course's last section. Older exams don't have it. */
      readonly isEarly?: boolean | undefined;
    } & QuizAttemptFields)
  /** Starts a case outside the exam. `case` is the ID of the design. */
  | { readonly kind: 'caseStarted'; readonly attempt: string; readonly case: string }
  /** An answer to a case. Unless its topic is the exam's, it also finishes the attempt. */
  | ({
      readonly kind: 'caseAnswered';
      readonly case: string;
      readonly response: CaseResponse;
      readonly isRight: boolean;
    } & QuizAttemptFields)
  /**
   * The learner put off a quiz, a puzzle, a case or the exam that Today asked for. A puzzle's topic is
   * `puzzle-<concept ID>`, and a case's is `case-<design ID>`.
   */
  | { readonly kind: 'practicePostponed'; readonly topic: string }
  /** The learner opened an unscored follow-up question. It only affects later draws. */
  | { readonly kind: 'questionSeen'; readonly item: string }
  /** An answer to a question from a bank, given outside an attempt. If it's wrong, the question comes back. */
  | {
      readonly kind: 'questionAnswered';
      readonly item: string;
      readonly module: string;
      readonly card: string;
      readonly isRight: boolean;
    }
  /** An answer given on a drill family's page. */
  | { readonly kind: 'drillAnswered'; readonly family: string; readonly level: number; readonly isRight: boolean }
  /**
   * Logged for the first Cram answer of a study day. It only marks the day as active, because cramming doesn't change
   * any schedule.
   */
  | { readonly kind: 'cardsCrammed' }
  /** The player's prediction for a round, made before the first move. */
  | ({
      readonly kind: 'puzzlePredicted';
      readonly puzzle: string;
      readonly round: string;
      readonly choice: string;
    } & CardAnswer)
  /** Saves the player's position in an unfinished round. */
  | ({
      readonly kind: 'puzzleAttempted';
      /** For each move, its index among the moves that were possible at that point. */
      readonly path: readonly number[];
    } & PuzzleAttemptFields)
  | ({
      readonly kind: 'puzzleSolved';
      readonly moves: number;
      /** Whether the player reached the goal, or correctly claimed that it can't be reached. */
      readonly by: 'moves' | 'claim';
      /** True if the player used no hints and made no wrong claims. */
      readonly isClean: boolean;
      /** The cards that solving the puzzle adds to the reviews. */
      readonly cards: readonly string[];
    } & PuzzleAttemptFields)
  /** Edits to writings of one kind. `version` identifies the texts and deletions that these edits add. */
  | {
      readonly kind: 'textsWritten';
      /** The kind of writing that all the edits apply to. */
      readonly of: WritingKind;
      readonly version: string;
      readonly edits: readonly WritingEdit[];
    }
  /** The rows that had changed when a file was imported again. `version` matches the import's `textsWritten` events. */
  | { readonly kind: 'rowsImported'; readonly version: string; readonly rows: readonly ImportedRow[] }
  /** Schedules from an imported file. They only affect cards that haven't been graded yet. */
  | { readonly kind: 'schedulesImported'; readonly cards: readonly ImportedSchedule[] }
  /**
   * Adds card texts to an import (`holds`) or removes them from it (`releases`), by key. `import` is the import's ID,
   * and `label` has its file name and time. Only importing a file sets `mayBeFromAnki`, from the file's contents.
   */
  | {
      readonly kind: 'importChanged';
      readonly version: string;
      readonly import: string;
      readonly label: string;
      readonly holds: readonly string[];
      readonly releases: readonly string[];
      readonly mayBeFromAnki?: boolean;
    }
  /** Records which reworded rows of a re-imported file were matched to existing card texts. */
  | { readonly kind: 'cardsPaired'; readonly version: string; readonly pairs: readonly CardPair[] }
  /** Names an import's deck. `replaces` lists the versions of the deck's previous names that the device knew about. */
  | {
      readonly kind: 'deckNamed';
      readonly version: string;
      readonly import: string;
      readonly name: string;
      readonly replaces: readonly string[];
    }
  /** Cancels the `rowsImported`, `importChanged`, `cardsPaired` and `deckNamed` events with this version. */
  | { readonly kind: 'importUndone'; readonly version: string }
  /** `designReviewSaved` and `designReviewDeleted` are only read, because the app writes `textsWritten` instead. */
  | {
      readonly kind: 'designReviewSaved';
      readonly review: string;
      readonly system: string;
      readonly answers: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'designReviewDeleted'; readonly review: string }
  | { readonly kind: 'settingChanged'; readonly name: SettingName; readonly value: string | number | boolean }
  /**
   * Written when the log is more than a day ahead of the clock. Among the events that are ahead, `seen` lists each
   * device's last one. They all happened before this event, whatever their timestamps say.
   */
  | { readonly kind: 'clockCorrected'; readonly seen: readonly { readonly device: string; readonly seq: number }[] };

export type ProgressEvent = EventHead & EventBody;
/**
 * An event written by a newer version of the app. It's kept in the log and included in backups, but this version
 * ignores it.
 */
export type UnknownEvent = EventHead & { readonly kind: string };
/** Any event that the log can contain. */
export type LogEvent = ProgressEvent | UnknownEvent;
export type EventKind = EventBody['kind'];
export type EventOf<Kind extends EventKind> = EventHead & Extract<EventBody, { kind: Kind }>;
