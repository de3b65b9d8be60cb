import * as z from 'zod';
import { markup, schemaKey, slug } from '../ids.ts';
import { condition } from '#content/puzzles/puzzle-system.ts';
import { clusterKeys, sharedKeys, timedRunKeys } from '../shared-keys.ts';

/**
 * A question about a running cluster, such as "Cut off two of five". The lab asks for a guess, plays a few seconds of a
 * run, and answers in one sentence.
 */
export const whatIf = z.strictObject({
  id: sharedKeys.id,
  protocol: sharedKeys.protocol,
  name: z.string().min(1).max(40).describe('The button’s label, which must make sense without the other questions.'),
  ask: markup.describe('The question that learners guess at before the run is played.'),
  options: z
    .array(
      z.strictObject({
        id: sharedKeys.id,
        text: z.string().min(1).max(40).describe('The text that learners read, without markup.'),
      }),
    )
    .min(2)
    .max(3)
    .describe('The answers to choose from.'),
  answer: slug.describe('The id of the right option.'),
  why: markup.describe('One sentence that says what has happened and why.'),
  system: z
    .strictObject({
      ...clusterKeys,
      rounds: z.int().min(1).optional().describe('How often the clients repeat their requests.'),
    })
    .describe('How the cluster differs from its protocol’s example.'),
  seed: timedRunKeys.seed,
  from: z.number().min(0).describe('Where the played part of the run begins, in units of virtual time.'),
  until: z.number().positive().describe('Where the played part of the run ends.'),
  faults: timedRunKeys.faults.describe('What goes wrong, and when. Moves are written as in a figure’s script.'),
  shows: condition.describe('What must hold at the end of the run, for the answer to be true.'),
});

export const whatIfsFile = z.strictObject({
  ...schemaKey,
  whatIfs: z.array(whatIf).min(1).describe('The questions that the lab asks about its clusters.'),
});

export type WhatIf = z.infer<typeof whatIf>;
