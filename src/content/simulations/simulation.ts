import * as z from 'zod';
import { clusterKeys, sharedKeys, timedRunKeys } from '../shared-keys.ts';

/** `[min, max]`. */
const range = z.tuple([z.number().min(0), z.number().min(0)]);
const fraction = z.number().min(0).max(1);
const link = z.strictObject({
  latency: range.describe('The minimum and maximum message latency.'),
  loss: fraction.describe('The fraction of messages that are lost, from 0 to 1.'),
  duplication: fraction.describe('The fraction of messages that arrive twice, from 0 to 1.'),
});

/** How to produce a run: either from a list of moves, or from a seed in virtual time. */
export const simulation = z
  .strictObject({
    protocol: sharedKeys.protocol,
    ...clusterKeys,
    moves: z
      .array(z.string())
      .min(1)
      .optional()
      .describe(
        'The moves as simulator sentences. Write either these, or timed. Each must be possible when its turn comes, and there is no limit on the number of faults.',
      ),
    timed: z
      .strictObject({
        seed: timedRunKeys.seed,
        until: z.number().positive().describe('The end of the drawing, in units of virtual time.'),
        link: link.optional().describe('How messages travel.'),
        links: z
          .array(
            z.strictObject({
              between: z.tuple([z.int(), z.int()]).describe('The indexes of the two nodes.'),
              link: link.describe('How messages travel.'),
            }),
          )
          .optional()
          .describe('Links that behave differently from the others.'),
        faults: timedRunKeys.faults.optional().describe('What goes wrong, and when.'),
        thinkTime: range
          .optional()
          .describe('The minimum and maximum time that a client waits before its next request.'),
        clockRates: z
          .array(z.number().positive())
          .optional()
          .describe('How fast each node’s clock runs, where 1 is the right speed.'),
      })
      .optional()
      .describe('A run from a seed in virtual time. Write either this, or moves.'),
    breaks: z
      .string()
      .optional()
      .describe(
        'The name of the invariant that this run violates. Without it, the run must not violate any invariant.',
      ),
    names: z
      .array(z.string().min(1).max(14))
      .optional()
      .describe('Replacement names for the nodes, in order. The moves and steps must then use these names.'),
    columns: z
      .array(z.int().min(0))
      .optional()
      .describe(
        'The order of the columns, as indexes of the nodes. A node that is left out is not drawn, and neither are its messages. If absent, the columns are in the order of the nodes.',
      ),
    showsClocks: z.boolean().optional().describe('Whether to draw the readings of the clocks.'),
    showsRows: z.boolean().optional().describe('Whether to draw a node’s data as a row of cells whenever it changes.'),
    showsTimers: z
      .array(z.string())
      .optional()
      .describe('The timers whose firing is drawn as a step. Use the protocol’s names for them.'),
    hides: z
      .array(z.enum(['roles', 'operations', 'changes']))
      .optional()
      .describe(
        'What to leave out of the drawing: the bars with the nodes’ roles, the bars with the clients’ operations and responses, or the marks for changes.',
      ),
    says: z
      .array(
        z.strictObject({
          of: z.string().describe('The simulator’s own sentence for the step.'),
          text: sharedKeys.text,
          nth: z
            .int()
            .min(1)
            .optional()
            .describe('Picks one of the steps with that sentence, counted from 1. The default is all of them.'),
        }),
      )
      .optional()
      .describe('Better wording for some steps.'),
  })
  .refine(({ moves, timed }) => (moves === undefined) !== (timed === undefined), 'a run has either moves or a seed');

/** The `decidedBy` field of a question whose correct option is computed from a run. See `runDecidedKeys`. */
export const decidedBy = simulation
  .optional()
  .describe('A run that is not shown, from which the build computes the answer.');

/** The extra keys for an option whose correctness is decided by a simulated run. */
export const runDecidedKeys = {
  said: z
    .array(z.string().min(1))
    .optional()
    .describe(
      'An alternative to isRight. The option is right if the simulator’s sentences for the run contain each of these texts.',
    ),
  unsaid: z
    .array(z.string().min(1))
    .optional()
    .describe(
      'An alternative to isRight. The option is right only if none of the simulator’s sentences contains any of these texts.',
    ),
};

export type Simulation = z.infer<typeof simulation>;

export interface SimulationError {
  /** The JSON path inside the simulation. */
  readonly path: string;
  readonly reason: string;
}
