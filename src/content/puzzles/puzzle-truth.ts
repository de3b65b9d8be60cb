import * as z from 'zod';
import { slug } from '../ids.ts';

const searchStatsKeys = {
  states: z.int().min(1).describe('How many states the solver found.'),
  traps: z.record(slug, z.int().min(1)).optional().describe('How many states each trap can reach.'),
};

/** The solver's result for a round. `npm run prove` writes it, so never edit it by hand. */
export const truth = z.discriminatedUnion('kind', [
  z.strictObject({
    kind: z.literal('possible'),
    par: z.int().min(0).describe('The smallest number of moves that solves the round.'),
    path: z
      .array(z.int().min(0))
      .describe('A shortest solution, as the index of each move among those that were possible.'),
    ...searchStatsKeys,
  }),
  z.strictObject({
    kind: z.literal('impossible'),
    depth: z.int().min(0).describe('How many moves deep the solver searched.'),
    digest: z.string().min(1).describe('A digest of the states, which later solver runs are compared against.'),
    bounds: z.array(z.string().min(1)).min(1).describe('The limits within which everything was tried.'),
    ...searchStatsKeys,
  }),
]);

export type Truth = z.infer<typeof truth>;
