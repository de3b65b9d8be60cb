/** The schemas for the cluster that a puzzle is played on, and for conditions on its states. */
import * as z from 'zod';
import { slug } from '../ids.ts';
import { clusterKeys } from '../shared-keys.ts';

const observation = z
  .string()
  .min(1)
  .describe(
    'The name of the observation to compare: one that the protocol defines, or one that every world has, such as “packets”, “crashes” or “operations answered”.',
  );
const count = z.int().min(0);

/** A condition on a state. It can describe a goal, a bound on the search, or the states that a strategy avoids. */
export type Condition =
  | { readonly all: readonly Condition[] }
  | { readonly any: readonly Condition[] }
  | { readonly not: Condition }
  | { readonly atLeast: number; readonly of: string }
  | { readonly atMost: number; readonly of: string }
  | { readonly is: number | boolean | string; readonly of: string }
  /** The name of a protocol invariant that the state must violate. */
  | { readonly breaks: string };

export const condition: z.ZodType<Condition, Condition> = z.lazy(() => anyCondition);

// This is defined outside the `z.lazy` callback. Otherwise, each copy of `condition` made by `.describe()` would build
// more copies, endlessly.
const anyCondition = z.union([
  z.strictObject({ all: z.array(condition).min(1).describe('Holds if all of these conditions hold.') }),
  z.strictObject({ any: z.array(condition).min(1).describe('Holds if at least one of these conditions holds.') }),
  z.strictObject({ not: condition.describe('Holds if this condition does not.') }),
  z.strictObject({ atLeast: z.number().describe('Holds if the observation is this number or more.'), of: observation }),
  z.strictObject({ atMost: z.number().describe('Holds if the observation is this number or less.'), of: observation }),
  z.strictObject({
    is: z.union([z.number(), z.boolean(), z.string()]).describe('Holds if the observation has this value.'),
    of: observation,
  }),
  z.strictObject({ breaks: z.string().min(1).describe('Holds if the state violates the invariant with this name.') }),
]);

/**
 * A list of move names. `deliver` matches every move of that kind, while `fire: retry timer`, `deliver: Paid` and
 * `crash: A` are more specific.
 */
export const moveNames = z.array(z.string().min(1)).min(1);

/**
 * Explains why the board rejects a move: it would exceed a limit, or it isn't available to the player in this round.
 */
export const moveRejection = z.strictObject({
  moves: moveNames
    .optional()
    .describe('The moves that this applies to. The default is every move that would break a limit.'),
  when: condition.optional().describe('What would be true after the move.'),
  rule: z.string().min(1).describe('The rule that forbids the move, as a whole sentence.'),
});

/** The cluster to play with, and how it differs from its protocol's default example. */
export const puzzleSystem = z.strictObject({
  protocol: slug.describe('The id of a protocol in the catalog, or of a hand-written game.'),
  ...clusterKeys,
  budget: z
    .strictObject({
      crashes: count.optional().describe('How many times a node may crash.'),
      drops: count.optional().describe('How many messages may be lost.'),
      duplicates: count.optional().describe('How many messages may be delivered again.'),
      pauses: count.optional().describe('How many times a node may be paused.'),
      cuts: count.optional().describe('How many times a link may be cut.'),
      ticks: count.optional().describe('How many times a node’s clock may tick ahead.'),
      fires: count.optional().describe('How many times timers may fire.'),
    })
    .optional()
    .describe('How many times each kind of fault may happen. Kinds that are not listed keep the example’s limit.'),
  sheltered: z.array(count).optional().describe('The indexes of the nodes that never crash or pause.'),
  names: z.array(z.string().min(1).max(14)).optional().describe('Replacement names for the nodes, in order.'),
  words: z
    .record(z.string().min(1), z.string())
    .optional()
    .describe(
      'Whole words or phrases from the simulator, each mapped to its replacement on this board, as in "primary": "leader". A fact or a note whose name becomes empty is left out. As with names, the other keys quote the board’s text after these replacements.',
    ),
  withoutCrown: z.literal(true).optional().describe('Hides the crown, for a story that has no leader.'),
  moves: moveNames
    .optional()
    .describe(
      'The moves available to the player: a kind, such as “deliver”, or a particular one, such as “fire: retry timer”, “deliver: Paid”, “deliver to A” or “crash: A”. The default is all of them.',
    ),
  within: condition
    .optional()
    .describe(
      'Replaces the example’s own bound for the solver. States that do not meet this condition are not explored any further.',
    ),
  bounds: z
    .array(z.string())
    .optional()
    .describe('A description of the solver’s limits, which replaces the example’s description.'),
  symmetric: z
    .literal(true)
    .optional()
    .describe(
      'Whether to treat states that differ only in the names of interchangeable nodes as one. The goal must not tell these nodes apart.',
    ),
  withoutIdle: z
    .literal(true)
    .optional()
    .describe(
      'Whether to ignore packets that can no longer change anything when counting states. The goal must not count packets.',
    ),
});

export type PuzzleSystem = z.infer<typeof puzzleSystem>;

/** Text fragments. The board highlights each phrase that contains one of them. */
export const textFragments = z.array(z.string().min(1)).min(1);
