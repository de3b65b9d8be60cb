/** Saves the learner's position in unfinished cram rounds. It's stored in localStorage, not in the progress log. */
import { type CramState, getCurrentCramIndex } from '#study/scheduling/cram.ts';
import { writeWebStorage, readWebStorage } from '#device/services/browser/web-storage.ts';

export interface CramRound {
  /** The IDs of the round's cards, in order. The indexes in `cram` refer to this list. */
  readonly ids: readonly string[];
  /** The learner's progress through `ids`. */
  readonly cram: CramState;
  /**
   * True if the cards come from the URL's filter rather than a fixed list. In that case, only the IDs of the cards
   * asked so far are saved, and the rest are looked up again each time the round is resumed.
   */
  readonly followsFilter?: boolean;
  /** Whether the round leaves out the cards from optional sections. */
  readonly isCore?: boolean;
}

type SavedRound = readonly [query: string, round: CramRound];

/** Saving one more round drops the one that was saved longest ago. */
const MAX_SAVED_ROUNDS = 8;

/** Removes the cards that no longer exist from a round, and keeps the learner's progress with the others. */
export function dropDeletedCards(round: CramRound, exists: (id: string) => boolean): CramRound {
  if (round.ids.every(exists)) return round;
  const keptIndexes = round.ids.flatMap((id, index) => (exists(id) ? index : []));
  const newIndexes = new Map(keptIndexes.map((index, newIndex) => [index, newIndex]));
  const { next, answered, retries, missed } = round.cram;
  const cram: CramState = {
    size: keptIndexes.length,
    next: keptIndexes.filter((index) => index < next).length,
    answered,
    retries: retries.flatMap((retry) => {
      const place = newIndexes.get(retry.place);
      return place === undefined ? [] : { ...retry, place };
    }),
    missed: missed.flatMap((index) => newIndexes.get(index) ?? []),
  };
  return { ...round, ids: round.ids.filter(exists), cram };
}

export const loadCramRound = (query: string): CramRound | undefined =>
  readSavedRounds().find(([savedQuery]) => savedQuery === query)?.[1];

/**
 * Saves the round under its query string. If it's `null`, finished or not yet started, there's nothing to resume, so
 * any saved round for that query is deleted instead.
 */
export function saveCramRound(query: string, round: CramRound | null): void {
  const savedRounds = readSavedRounds().filter(([savedQuery]) => savedQuery !== query);
  if (round && round.cram.answered > 0 && getCurrentCramIndex(round.cram) !== undefined) {
    savedRounds.unshift([query, round.followsFilter ? { ...round, ids: round.ids.slice(0, round.cram.next) } : round]);
  }
  writeWebStorage(
    'localStorage',
    'cramRounds',
    savedRounds.length > 0 ? JSON.stringify(savedRounds.slice(0, MAX_SAVED_ROUNDS)) : null,
  );
}

/**
 * Returns the saved rounds, most recent first. It skips a round whose fields are invalid, but returns no rounds at all
 * if the stored value has the wrong shape, such as a round without `cram`.
 */
function readSavedRounds(): readonly SavedRound[] {
  try {
    return (JSON.parse(readWebStorage('localStorage', 'cramRounds') ?? '[]') as readonly SavedRound[]).filter(
      ([, { ids, cram }]) => [ids, cram.retries, cram.missed].every(Array.isArray) && cram.next <= ids.length,
    );
  } catch {
    return [];
  }
}
