import type { Simulation } from '#content/simulations/simulation.ts';
import type { SearchOutcome } from '#device/services/simulation/search-service.ts';
import { computeStoredAnswerKey } from './figure-question.ts';
import answers from './stored-answers.json' with { type: 'json' };

/** What a search has found before the app was built. `npm run prove -- --figures` writes these answers. */
export type StoredAnswer =
  | Omit<Extract<SearchOutcome, { kind: 'found' }>, 'path'>
  | (Extract<SearchOutcome, { kind: 'holds' }> & {
      /** How the question was made small enough, in sentences. */
      readonly notes: readonly string[];
      /** Whether the search has left out some runs by that. */
      readonly isNarrower: boolean;
    });

/** `undefined` if the device can search for the answer itself. */
export const findStoredAnswer = (simulation: Simulation): StoredAnswer | undefined =>
  (answers as Readonly<Record<string, StoredAnswer>>)[computeStoredAnswerKey(simulation)];
