import type { Simulation } from '#content/simulations/simulation.ts';
import type { SearchOutcome } from '#device/services/simulation/search-service.ts';
import { computeStoredAnswerKey } from './figure-question.ts';
import answers from './stored-answers.json' with { type: 'json' };

/** A search result that was computed before the app was built. `npm run prove -- --figures` writes these answers. */
export type StoredAnswer =
  | Omit<Extract<SearchOutcome, { kind: 'found' }>, 'path'>
  | (Extract<SearchOutcome, { kind: 'holds' }> & {
      /** Sentences that explain how the search was made small enough. */
      readonly notes: readonly string[];
      /** Whether those changes excluded some runs. */
      readonly isNarrower: boolean;
    });

/** Returns the precomputed answer, or `undefined` if there's none and the device has to run the search itself. */
export const findStoredAnswer = (simulation: Simulation): StoredAnswer | undefined =>
  (answers as Readonly<Record<string, StoredAnswer>>)[computeStoredAnswerKey(simulation)];
