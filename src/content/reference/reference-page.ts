/**
 * The schema for a protocol's reference page: each node's state, the messages' fields, and the rules that nodes follow.
 */
import * as z from 'zod';
import { markup, schemaKey, slug } from '../ids.ts';
import { sharedKeys } from '../shared-keys.ts';

/** Describes the failure that follows if a rule is removed or a node loses some of its state. */
const harm = z.strictObject({
  text: sharedKeys.text,
  broken: z.string().min(1).optional().describe('The rule to disable, by its name in the protocol’s catalog entry.'),
});

const stateVariable = z.strictObject({
  name: z.string().describe('The name in the paper, such as currentTerm.'),
  isOnDisk: z
    .boolean()
    .describe('Whether it has to be on disk before the node responds. Everything else may be in memory only.'),
  text: sharedKeys.text,
  ifLost: harm.describe('What goes wrong if the node forgets it.'),
});

const message = z.strictObject({
  name: sharedKeys.name,
  text: sharedKeys.text,
  fields: z
    .array(z.strictObject({ name: sharedKeys.name, text: sharedKeys.text }))
    .min(1)
    .describe('What the message contains.'),
});

const rule = z.strictObject({
  id: sharedKeys.id,
  text: markup.describe('A whole sentence that says when the node does what.'),
  from: z
    .strictObject({
      source: sharedKeys.source,
      place: z.string().optional().describe('The place in the source, such as §5.2.'),
    })
    .describe('Where the rule is written, such as “§5.2” of a paper.'),
  without: harm.optional().describe('What goes wrong without the rule.'),
});

export const referencePage = z.strictObject({
  ...schemaKey,
  protocol: slug.describe('The id of the protocol in the catalog. It’s part of the page’s URL.'),
  name: sharedKeys.name,
  summary: markup.describe('What the protocol achieves, and whose names the page uses.'),
  sections: z.array(slug).min(1).describe('The ids of the sections that teach the protocol.'),
  concepts: sharedKeys.concepts,
  state: z
    .array(
      z.strictObject({
        role: z.string().describe('The role of the nodes, such as “Leaders”.'),
        keeps: z
          .array(stateVariable)
          .min(1)
          .describe('The state that these nodes keep, using the names from the paper.'),
      }),
    )
    .min(1)
    .describe('The state that the nodes in each role keep.'),
  messages: z.array(message).min(1).describe('The messages of the protocol.'),
  rules: z
    .array(
      z.strictObject({
        role: z.string().describe('The role of the nodes, such as “Leaders”.'),
        rules: z
          .array(rule)
          .min(1)
          .describe('The rules for these nodes, each a sentence that says when a node does what.'),
      }),
    )
    .min(1)
    .describe(
      'What the nodes of each role do. The page has to mention every rule of the protocol that can be disabled.',
    ),
  inLab: markup.describe('What the lab leaves out or does differently.'),
});

export type ReferencePage = z.infer<typeof referencePage>;
export type ReferenceRule = z.infer<typeof rule>;
export type RuleHarm = z.infer<typeof harm>;
