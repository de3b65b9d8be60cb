/** Saves the learner's position in unfinished cram rounds. It's stored in localStorage, not in the progress log. */
import { parseJsonOrNull } from '#base/parse-json.ts';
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

/** Removes the cards that `isKept` rejects from a round, and keeps the learner's progress with the others. */
export function filterRound(round: CramRound, isKept: (id: string) => boolean): CramRound {
  if (round.ids.every(isKept)) return round;
  const keptIndexes = round.ids.flatMap((id, index) => (isKept(id) ? index : []));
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
  return { ...round, ids: round.ids.filter(isKept), cram };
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

/** Returns the valid saved rounds, most recent first. */
function readSavedRounds(): readonly SavedRound[] {
  const savedRounds = parseJsonOrNull(readWebStorage('localStorage', 'cramRounds'));
  return Array.isArray(savedRounds) ? savedRounds.filter((saved) => isValidRound(saved?.[1] ?? {})) : [];
}

const isValidRound = ({ ids, cram }: Partial<CramRound>): boolean =>
  Array.isArray(ids) && Array.isArray(cram?.retries) && Array.isArray(cram.missed) && cram.next <= ids.length;
