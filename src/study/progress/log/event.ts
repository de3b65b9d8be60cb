/**
 * The events of the log. Each says what happened, in the past tense, and what came of it, so that a replay needs
 * neither the content nor the simulator. To add a kind of event, add a member here and handle it in a reducer.
 */
import type { ItemResponse } from '#study/assessment/item-kinds.ts';
import type { Confidence } from '#study/assessment/response.ts';
import type { ImportedMemory } from '#study/scheduling/imported-memory.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import type { Instant, StudyDay } from '#study/scheduling/study-day.ts';
import type { SettingName } from './settings.ts';
import type { FieldTexts, WritingKind } from '#study/progress/writing/writing.ts';

export interface EventHead extends Instant {
  /** `device-seq-nonce`. */
  readonly id: string;
  readonly device: string;
  readonly seq: number;
  /**
   * Determines the event's position in the log (see `event-order.ts`). It is `at`, or one more than the last tick in the log if
   * that is larger, but at most a day past `at`.
   */
  readonly tick: number;
}

/**
 * The due day that a grade promised, and what it was computed from. A replay keeps `dueDay` if the card's memory still
 * matches `memoryBefore`, and otherwise computes it again.
 */
export interface GradeOutcome {
  readonly grade: Grade;
  readonly dueDay: StudyDay;
  /** A digest of the card's memory before the grade. */
  readonly memoryBefore: string;
  /** The retention that `dueDay` was computed with, 0 to 1. In a review, it is corrected for how the learner forgets. */
  readonly retention: number;
  /**
   * The grade says nothing about the card's missed questions, because their answers are logged separately. Versions up
   * to 1.7.0 don't write this, and their grades also settle those questions.
   */
  readonly isCardOnly?: boolean;
}

/** How much of a round the player has to solve, from nothing to all of it. Only `alone` is still written, but old logs hold the others. */
export type PuzzleRung = 'watch' | 'lastMove' | 'lastTwoMoves' | 'alone';

/** One attempt at a round of a puzzle, with the help that the player used. */
export interface PuzzleAttemptFields {
  readonly puzzle: string;
  readonly round: string;
  readonly rung: PuzzleRung;
  readonly hints: number;
  /** How often the player wrongly claimed that the round cannot be solved. */
  readonly wrongClaims: number;
}

/** An answer that can also grade a card. */
interface CardAnswer {
  readonly isRight: boolean;
  readonly confidence: Confidence;
  readonly card: string;
  readonly major: number;
  /** The grade that the answer gave its card, or `null` if it gave none. */
  readonly outcome: GradeOutcome | null;
}

/** A change to one writing. `writing-edits.ts` makes these. */
export interface WritingEdit {
  readonly key: string;
  readonly texts?: FieldTexts;
  /** The versions that the new texts replace. */
  readonly replaces?: readonly { readonly field: string; readonly version: string }[];
  /** Deletes the writing, unless it has a version that is not among these. */
  readonly deletes?: readonly string[];
  /** Takes back these deletions. */
  readonly revives?: readonly string[];
}

/** What a row of a file said when it was imported, so that the next import can tell who has changed what. */
export interface ImportedRow {
  /** The key of its text or, if the row comes from Quorum's own export, its guid. */
  readonly row: string;
  /** By the name of each field. */
  readonly checksums: FieldTexts;
  readonly tags: string;
  /** The sides themselves, if the card may not have taken them, because no other event would then hold them. */
  readonly sides?: FieldTexts;
}

/** A row of a newer file that is a rewording of a stored text. */
export interface CardPair {
  /** The key that the row would have by itself. */
  readonly row: string;
  readonly key: string;
}

/** Where a card stood in Anki. An undo writes what the card had before, which for a new card is no memory. */
export interface ImportedSchedule {
  readonly card: string;
  readonly memory: ImportedMemory | null;
  /** Without this, the card stays put away or in the reviews, as it is. */
  readonly isSuspended?: boolean;
}

export type EventBody =
  | ({
      readonly kind: 'cardGraded';
      readonly card: string;
      readonly major: number;
      readonly during: 'review' | 'recall';
      readonly elapsedMs: number;
    } & GradeOutcome)
  /** `day` is the study day of the grade that is undone. */
  | { readonly kind: 'gradeUndone'; readonly target: string; readonly card: string; readonly day: StudyDay }
  | { readonly kind: 'cardSuspended'; readonly card: string }
  | { readonly kind: 'cardResumed'; readonly card: string }
  /** The card is not asked before the study day `until`. */
  | { readonly kind: 'cardBuried'; readonly card: string; readonly until: StudyDay }
  /** Deletes the card's memory, so that the card is new again. */
  | { readonly kind: 'cardReset'; readonly card: string }
  /** The learner's own wording, as older apps wrote it. Empty strings restore the wording of the course. */
  | { readonly kind: 'cardReworded'; readonly card: string; readonly prompt: string; readonly answer: string }
  /** Saves the learner's place in a section. `screen` is the open screen from 0, and `step` the id of a step within it. */
  | {
      readonly kind: 'sectionReached';
      readonly section: string;
      readonly module: string;
      readonly screen: number;
      readonly step?: string | undefined;
      /** Its place among the steps of that day's content, for Today, which does not load their ids. */
      readonly stepIndex?: number | undefined;
    }
  | { readonly kind: 'sectionRead'; readonly section: string; readonly module: string }
  /** The learner skips a section as already known, or takes that back. */
  | { readonly kind: 'sectionMarked'; readonly section: string; readonly module: string; readonly isKnown: boolean }
  /**
   * A guess before reading or a prediction before a run, which is never scored. `prompt` is `<section>#<block>`,
   * `incident:<id>`, `incident:<id>#<question>`, `outage-week:<number>` or `hook`.
   */
  | { readonly kind: 'promptAnswered'; readonly prompt: string; readonly choice: string; readonly isRight: boolean }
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
      readonly right: number;
      readonly of: number;
      readonly passed: boolean;
    }
  /** An answer to a question of a check's bank, given outside a check. If it's wrong, the question comes back. */
  | {
      readonly kind: 'questionAnswered';
      readonly item: string;
      readonly module: string;
      readonly card: string;
      readonly isRight: boolean;
    }
  /** An answer on the page of a family of drills. */
  | { readonly kind: 'drillAnswered'; readonly family: string; readonly level: number; readonly isRight: boolean }
  /** The first answer of a study day in Cram. It only marks the day, because cramming changes no schedule. */
  | { readonly kind: 'cardsCrammed' }
  /** What the player expected to happen in a round, before the first move. */
  | ({
      readonly kind: 'puzzlePredicted';
      readonly puzzle: string;
      readonly round: string;
      readonly choice: string;
    } & CardAnswer)
  /** Saves the player's place in an unfinished round. */
  | ({
      readonly kind: 'puzzleAttempted';
      /** For each move, its index among the moves that were possible at that point. */
      readonly path: readonly number[];
    } & PuzzleAttemptFields)
  | ({
      readonly kind: 'puzzleSolved';
      readonly moves: number;
      /** Whether the player reached the goal, or correctly claimed that it cannot be reached. */
      readonly by: 'moves' | 'claim';
      readonly isClean: boolean;
      /** Cards that are added to the reviews because of this. */
      readonly cards: readonly string[];
    } & PuzzleAttemptFields)
  /** Changes to writings of one kind. `version` names the texts and deletions that they add. */
  | {
      readonly kind: 'textsWritten';
      readonly of: WritingKind;
      readonly version: string;
      readonly edits: readonly WritingEdit[];
    }
  /** The changed rows of an import that met its cards again. `version` is that of the import's texts. */
  | { readonly kind: 'rowsImported'; readonly version: string; readonly rows: readonly ImportedRow[] }
  /** Changes only the cards that have no grade yet. */
  | { readonly kind: 'schedulesImported'; readonly cards: readonly ImportedSchedule[] }
  /** The import with this id holds these texts from now on, or no longer. `label` has its name and time. */
  | {
      readonly kind: 'importChanged';
      readonly version: string;
      readonly import: string;
      readonly label: string;
      readonly holds: readonly string[];
      readonly releases: readonly string[];
    }
  | { readonly kind: 'cardsPaired'; readonly version: string; readonly pairs: readonly CardPair[] }
  /** Names the deck of an import. `replaces` has the versions of the names that the device knew for it. */
  | {
      readonly kind: 'deckNamed';
      readonly version: string;
      readonly import: string;
      readonly name: string;
      readonly replaces: readonly string[];
    }
  /** Cancels `rowsImported`, `importChanged`, `cardsPaired` and `deckNamed` of this version. */
  | { readonly kind: 'importUndone'; readonly version: string }
  /** Only older apps write this event and the next. */
  | {
      readonly kind: 'designReviewSaved';
      readonly review: string;
      readonly system: string;
      readonly answers: Readonly<Record<string, string>>;
    }
  | { readonly kind: 'designReviewDeleted'; readonly review: string }
  | { readonly kind: 'settingChanged'; readonly name: SettingName; readonly value: string | number | boolean }
  /**
   * Written when the log is more than a day ahead of the clock. `seen` names the last event of each device among those
   * that are ahead, because all of them happened before this one, whatever their own clocks said.
   */
  | { readonly kind: 'clockCorrected'; readonly seen: readonly { readonly device: string; readonly seq: number }[] };

export type ProgressEvent = EventHead & EventBody;
/**
 * An event that only a newer version of the app knows. The log keeps it and backups include it, but this version
 * ignores it.
 */
export type UnknownEvent = EventHead & { readonly kind: string };
/** Any event that the log can contain. */
export type LogEvent = ProgressEvent | UnknownEvent;
export type EventKind = EventBody['kind'];
export type EventOf<Kind extends EventKind> = EventHead & Extract<EventBody, { kind: Kind }>;
