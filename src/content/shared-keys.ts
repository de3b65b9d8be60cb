import * as z from 'zod';
import { markup, moduleId, slug } from './ids.ts';

/** The keys that mean the same in many kinds of content, with what editors say about them. */
export const shared = {
  id: slug.describe(
    'A permanent name of lower-case words joined by dashes. It says what it names, and never a position.',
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
    .describe('What is tested, as one short true sentence without markup or full stop. A result names it for a miss.'),
  why: markup.describe('Why this is right, or which misconception makes it look right. It is shown after the answer.'),
  isRight: z.boolean().optional().describe('Set it to true if this option is right.'),
  module: moduleId.describe('The id of the module that this belongs to, such as 5.1.'),
  concept: slug.describe('The id of the concept that this is about.'),
  concepts: z.array(slug).min(1).describe('The ids of the concepts that this is about.'),
  source: slug.describe('The id of a source in sources/.'),
  protocol: slug.describe('The id of a protocol in the catalog.'),
};

/** How a cluster differs from the example of its protocol, in a puzzle, a simulated run or a question of the lab. */
export const clusterKeys = {
  broken: z.string().optional().describe('The rule to switch off, by its name in the catalog entry of the protocol.'),
  size: z
    .int()
    .min(1)
    .optional()
    .describe('The number of nodes without clients, if the protocol supports several sizes.'),
  options: z
    .record(z.string(), z.unknown())
    .optional()
    .describe('Values for some of the options that the protocol’s catalog entry lists.'),
  requests: z
    .array(z.array(z.unknown()))
    .optional()
    .describe(
      'For each node, the requests of its client, in the format of the protocol. If absent, the clients make the requests of the example.',
    ),
};

/** What decides a run in virtual time. */
export const timedKeys = {
  seed: z.int().min(0).describe('The seed from which the run’s chance comes. The same seed always gives the same run.'),
  faults: z.array(
    z.strictObject({
      at: z.number().min(0).describe('When it happens, in units of virtual time.'),
      move: z.string().describe('The fault as a sentence of the simulator.'),
    }),
  ),
};
