/**
 * The schema for a puzzle's last round, in which the player fixes the system. A fix has to rule out the `harm` while
 * keeping the `good` outcome possible.
 */
import * as z from 'zod';
import { runTimeline } from '#content/simulations/run-timeline.ts';
import { markup, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';
import { condition, textFragments, puzzleSystem } from './puzzle-system.ts';
import { truth } from './puzzle-truth.ts';

/** A repair that a colleague might propose. */
const repairChoice = z.strictObject({
  id: sharedKeys.id,
  text: sharedKeys.text,
  system: puzzleSystem
    .partial()
    .describe('What the fix changes. Each key replaces the same key in the repair round’s system.'),
  explanation: markup.describe('Why the fix fails or works.'),
  price: markup.optional().describe('What it costs. Only a fix that works has a price.'),
  truth: truth.optional().describe('The solver’s result for the harm. npm run prove writes it.'),
  goodTruth: truth.optional().describe('The solver’s result for the good outcome. npm run prove writes it.'),
});

/** One part of a repair, which the player switches on or off independently of the others. */
const repairSwitch = z.strictObject({
  id: sharedKeys.id,
  text: sharedKeys.text,
  cost: z.int().min(1).describe('Its share of the budget.'),
  price: markup.describe('What a real system pays for it, in a sentence.'),
  system: puzzleSystem
    .partial()
    .describe('What the switch changes. Its options are added to the others, unless it names another protocol.'),
});

/** Explains why certain combinations of switches fail or work. */
const repairExplanation = z.strictObject({
  on: z
    .array(slug)
    .optional()
    .describe('The ids of the switches that are on. A switch that isn’t listed in on or off can be in either state.'),
  off: z.array(slug).optional().describe('The ids of the switches that are off.'),
  verdict: z
    .enum(['breaks', 'stalls', 'holds'])
    .describe('The verdict that the text explains. The build fails if the solver reaches a different verdict.'),
  text: sharedKeys.text,
});

/** The switches that the player builds a repair from. */
const repairKit = z.strictObject({
  budget: z.int().min(1).describe('The maximum total cost of the enabled switches.'),
  switches: z
    .array(repairSwitch)
    .min(3)
    .max(4)
    .describe('Three or four parts of a fix, which can be enabled independently.'),
  explanations: z
    .array(repairExplanation)
    .min(1)
    .describe('Why combinations of switches fail or work. The first match is shown.'),
  proofs: z
    .record(z.string(), repairChoice.pick({ truth: true, goodTruth: true }))
    .optional()
    .describe('The solver’s results for each combination within the budget. npm run prove writes them.'),
});

const outcome = z.strictObject({
  text: markup.describe('The outcome in words, as a clause that can follow “that”.'),
  when: condition.describe('The outcome as a condition.'),
});

/** A puzzle's last round, in which the player builds or chooses a repair and the solver tries to break it. */
export const repair = z
  .strictObject({
    isOptional: z
      .literal(true)
      .optional()
      .describe(
        'Whether the puzzle counts as solved without its fix. This must be true if the fix is added after a release.',
      ),
    problem: markup.describe('What has gone wrong, and which faults the fix has to withstand.'),
    system: puzzleSystem.describe('What all the fixes have in common, especially the solver’s limits.'),
    harm: outcome.describe('What must never happen. The text continues “Fix it so this can never happen:”.'),
    marks: textFragments.optional().describe('What to mark on the board once the harm is done, as in a round.'),
    hides: z.array(z.string().min(1)).optional().describe('Replaces the puzzle’s hides while the solver tests a fix.'),
    timeline: runTimeline.optional().describe('Replaces the puzzle’s timeline while the solver tests a fix.'),
    good: outcome.describe(
      'What must still be possible, so that doing nothing doesn’t count as a fix. It continues “This must still be possible:”.',
    ),
    choices: z
      .array(repairChoice)
      .min(3)
      .max(4)
      .optional()
      .describe('Three or four fixes, of which at least one works and one fails.'),
    kit: repairKit.optional().describe('The switches that the player builds a fix from. Set either kit or choices.'),
  })
  .refine(
    ({ choices, kit }) => (choices === undefined) !== (kit === undefined),
    'a repair has either choices or a kit',
  );

export type Repair = z.infer<typeof repair>;
export type RepairChoice = z.infer<typeof repairChoice>;
export type RepairKit = z.infer<typeof repairKit>;
export type RepairSwitch = z.infer<typeof repairSwitch>;
