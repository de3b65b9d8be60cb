/** Keeps the learner's place in unfinished rounds of cramming on this device, outside the log. */
import { type CramState, getCurrentCramIndex } from '#study/scheduling/cram.ts';
import { writeWebStorage, readWebStorage } from '#device/services/device/web-storage.ts';

export interface CramRound {
  readonly ids: readonly string[];
  readonly cram: CramState;
  /** Whether it asks whatever its address selects. The cards that it has not asked yet are then found anew each time. */
  readonly followsFilter?: boolean;
  /** Whether it leaves out the cards of optional sections. */
  readonly isCore?: boolean;
}

type Kept = readonly [query: string, round: CramRound];

const MOST_KEPT = 8;

export const loadCramRound = (query: string): CramRound | undefined =>
  keptRounds().find(([each]) => each === query)?.[1];

/** Forgets the round of this address if there is no place to return to, because it is over or has not begun. */
export function saveCramRound(query: string, round: CramRound | null): void {
  const kept = keptRounds().filter(([each]) => each !== query);
  if (round && round.cram.answered > 0 && getCurrentCramIndex(round.cram) !== undefined) {
    kept.unshift([query, round.followsFilter ? { ...round, ids: round.ids.slice(0, round.cram.next) } : round]);
  }
  writeWebStorage('localStorage', 'cramRounds', kept.length > 0 ? JSON.stringify(kept.slice(0, MOST_KEPT)) : null);
}

function keptRounds(): readonly Kept[] {
  try {
    return (JSON.parse(readWebStorage('localStorage', 'cramRounds') ?? '[]') as readonly Kept[]).filter(
      ([, { ids, cram }]) => [ids, cram.retries, cram.missed].every(Array.isArray) && cram.next <= ids.length,
    );
  } catch {
    return [];
  }
}
