/**
 * A pure reducer for one round of cramming. It shows every card once, and repeats a missed card until the learner has
 * recalled it twice in a row. It has no access to memory states or due days, so cramming can never change them.
 */

/**
 * How many other answers come before a card returns, indexed by its recalls since the last miss: 3 after the miss, and
 * 8 after the first recall.
 */
const ANSWERS_BEFORE_RETRY = [3, 8] as const;

/** The learner is offered a break after this many cards, unless only a few are left. */
export const CRAM_BATCH_SIZE = 20;
const MIN_LAST_BATCH_SIZE = 5;

interface Retry {
  /** The card's index in the round. */
  readonly place: number;
  /** How many times the card has been recalled since its last miss. */
  readonly known: number;
  /** The card returns once `answered` reaches this number. */
  readonly dueAt: number;
}

export interface CramState {
  /** How many cards the round has. */
  readonly size: number;
  /** The index of the first card that hasn't been shown yet. */
  readonly next: number;
  /** The number of answers so far, including retries. */
  readonly answered: number;
  /** Sorted by `dueAt`, soonest first. */
  readonly retries: readonly Retry[];
  /** The indexes of the cards that were missed at least once. */
  readonly missed: readonly number[];
}

export const startCram = (size: number): CramState => ({ size, next: 0, answered: 0, retries: [], missed: [] });

/** Returns the retry to show now: the first one, if it's due or there are no unseen cards left. */
function getCurrentRetry({ retries: [firstRetry], answered, next, size }: CramState): Retry | undefined {
  return firstRetry && (firstRetry.dueAt <= answered || next >= size) ? firstRetry : undefined;
}

/** Returns the index of the card to show, or `undefined` once the round is finished. */
export function getCurrentCramIndex(cram: CramState): number | undefined {
  return getCurrentRetry(cram)?.place ?? (cram.next < cram.size ? cram.next : undefined);
}

/** Counts the cards that won't be shown again. */
export const countFinishedCramCards = ({ next, retries }: CramState): number => next - retries.length;

/** Returns the state after the learner answers the current card. */
export function answerCram(cram: CramState, isRecalled: boolean): CramState {
  const index = getCurrentCramIndex(cram);
  if (index === undefined) return cram;
  const retry = getCurrentRetry(cram);
  const answered = cram.answered + 1;
  // A card that's recalled on its first try gets `Infinity`. That, like a second recall in a row, is past the end of
  // `ANSWERS_BEFORE_RETRY`, so the card doesn't return.
  const recallCount = isRecalled ? (retry?.known ?? Infinity) + 1 : 0;
  const retryDelay = ANSWERS_BEFORE_RETRY[recallCount];
  const otherRetries = cram.retries.filter((candidate) => candidate !== retry);
  const retries =
    retryDelay === undefined
      ? otherRetries
      : [...otherRetries, { place: index, known: recallCount, dueAt: answered + retryDelay }];
  return {
    size: cram.size,
    next: retry ? cram.next : cram.next + 1,
    answered,
    retries: retries.toSorted((a, b) => a.dueAt - b.dueAt),
    missed: isRecalled || retry ? cram.missed : [...cram.missed, index],
  };
}

/** Whether a round is long enough to be split into batches, with a break between them. */
export const hasCramBatches = (cardCount: number): boolean => cardCount >= CRAM_BATCH_SIZE + MIN_LAST_BATCH_SIZE;

/**
 * Whether the answer between these two states was the last one in a batch. Missed cards carry over to the next batch.
 */
export const endsCramBatch = (before: CramState, { next, size }: CramState): boolean =>
  next > before.next && next % CRAM_BATCH_SIZE === 0 && size - next >= MIN_LAST_BATCH_SIZE;
