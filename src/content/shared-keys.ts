import * as z from 'zod';
import { markup, moduleId, slug } from './ids.ts';

/** Keys that mean the same thing in many kinds of content, with the help text that authors see in their editor. */
export const sharedKeys = {
  id: slug.describe(
    'A permanent id made of lower-case words joined by hyphens. It describes the thing it identifies, never its position.',
  ),
  title: z.string().describe('The heading that learners see, without markup.'),
  name: z.string().describe('The name that learners see, without markup.'),
  text: markup.describe(
    'The text that learners read. It may have **bold**, *italic*, `code`, [words](concept:id), [words](https://…) and [@source-id].',
  ),
  prompt: markup.describe('The question that learners see.'),
  idea: z
    .string()
    .optional()
    .describe(
      'What is tested, as one short true sentence without markup or full stop. The results show it after a wrong answer.',
    ),
  why: markup.describe('Why this is right, or which misconception makes it look right. It is shown after the answer.'),
  isRight: z.boolean().optional().describe('Set it to true if this option is right.'),
  module: moduleId.describe('The id of the module that this belongs to, such as 5.1.'),
  concept: slug.describe('The id of the concept that this is about.'),
  concepts: z.array(slug).min(1).describe('The ids of the concepts that this is about.'),
  source: slug.describe('The id of a source in sources/.'),
  protocol: slug.describe('The id of a protocol in the catalog.'),
};

/**
 * The keys that say how a cluster differs from its protocol's example, in a puzzle, a simulated run or a lab question.
 */
export const clusterKeys = {
  broken: z.string().optional().describe('The rule to disable, by its name in the protocol’s catalog entry.'),
  size: z
    .int()
    .min(1)
    .optional()
    .describe('The number of nodes, excluding clients, if the protocol supports several sizes.'),
  options: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('Values for some of the options that the protocol’s catalog entry lists.'),
  requests: z
    .array(z.array(z.unknown()))
    .optional()
    .describe(
      'For each node, its client’s requests, in the protocol’s format. If absent, the clients make the example’s requests.',
    ),
};

/** The keys that determine a run in virtual time. */
export const timedRunKeys = {
  seed: z.int().min(0).describe('The run’s random seed. The same seed always gives the same run.'),
  faults: z.array(
    z.strictObject({
      at: z.number().min(0).describe('When it happens, in units of virtual time.'),
      move: z.string().describe('The fault, written as a simulator sentence.'),
    }),
  ),
};
