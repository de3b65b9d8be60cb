/**
 * One round of cramming, as a pure reducer. It asks every card once and repeats a missed card until the learner has known
 * it twice in a row. It knows nothing about memory or due days, so cramming can never change them.
 */

/** After a miss, a card returns after this many other answers, and after the second number once it was known again. */
const OTHERS_BEFORE_RETURN = [3, 8] as const;

/** A round offers a place to stop after this many cards, unless hardly any are left. */
export const CRAM_BATCH_SIZE = 20;
const FEWEST_IN_LAST_BATCH = 5;

interface Retry {
  /** The card's position in the round. */
  readonly place: number;
  /** How often it was known since its last miss. */
  readonly known: number;
  /** It returns when this many answers have been given. */
  readonly dueAt: number;
}

export interface CramState {
  /** How many cards the round has. */
  readonly size: number;
  /** The position of the first card that has not been asked yet. */
  readonly next: number;
  readonly answered: number;
  /** The card that returns first is at the front. */
  readonly retries: readonly Retry[];
  /** The positions of the cards that were missed at least once. */
  readonly missed: readonly number[];
}

export const startCram = (size: number): CramState => ({ size, next: 0, answered: 0, retries: [], missed: [] });

function openRetry({ retries: [first], answered, next, size }: CramState): Retry | undefined {
  return first && (first.dueAt <= answered || next >= size) ? first : undefined;
}

/** The position of the open card, or `undefined` once every card sticks. */
export function getCurrentCramIndex(cram: CramState): number | undefined {
  return openRetry(cram)?.place ?? (cram.next < cram.size ? cram.next : undefined);
}

/** How many cards will not be asked again. */
export const countFinishedCramCards = ({ next, retries }: CramState): number => next - retries.length;

export function answerCram(cram: CramState, isKnown: boolean): CramState {
  const index = getCurrentCramIndex(cram);
  if (index === undefined) return cram;
  const retry = openRetry(cram);
  const answered = cram.answered + 1;
  const known = isKnown ? (retry?.known ?? Infinity) + 1 : 0;
  const wait = OTHERS_BEFORE_RETURN[known];
  const others = cram.retries.filter((each) => each !== retry);
  const retries = wait === undefined ? others : [...others, { place: index, known, dueAt: answered + wait }];
  return {
    size: cram.size,
    next: retry ? cram.next : cram.next + 1,
    answered,
    retries: retries.toSorted((one, other) => one.dueAt - other.dueAt),
    missed: isKnown || retry ? cram.missed : [...cram.missed, index],
  };
}

export const hasCramBatches = (cards: number): boolean => cards >= CRAM_BATCH_SIZE + FEWEST_IN_LAST_BATCH;

/** Whether the answer between these two states was the last of a batch. Missed cards carry over to the next one. */
export const endsCramBatch = (before: CramState, { next, size }: CramState): boolean =>
  next > before.next && next % CRAM_BATCH_SIZE === 0 && size - next >= FEWEST_IN_LAST_BATCH;
