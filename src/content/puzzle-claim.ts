/** What a round asks of a player who says that it is impossible. */
import * as z from 'zod';
import { markup } from './ids.ts';
import { shared } from './shared-keys.ts';

/** How many reasons there are to choose from for somebody who says that a round is impossible. */
const REASONS = 4;

/** A statement that would explain why a round cannot be solved. */
const reason = z.strictObject({
  text: shared.text,
  why: markup.optional().describe('What is wrong with this reason. Only the true reason has none.'),
});

export const reasons = z.array(reason).length(REASONS);

/** Every claim offers equally many rules, so that their number says nothing about the answer. */
const RULES_OF_A_CLAIM = 3;

const whyNot = markup.optional().describe('Why this is not what stands in the way. A right answer has none.');

/** The question for whoever says that a round is impossible: what stands in the way at the end of a good try? */
export const claim = z.strictObject({
  caption: markup.describe('Where the try has got stuck, in one sentence that does not say why.'),
  evidence: z
    .array(z.string().min(1))
    .min(1)
    .max(2)
    .optional()
    .describe('Pieces of text. For each, the board draws the latest message of the try that says it.'),
  hides: z
    .array(z.string().min(1))
    .optional()
    .describe('The names of the facts that this board leaves out, in place of those that the puzzle hides.'),
  rules: z
    .array(
      z.strictObject({
        text: z.string().min(1).max(40).describe('A rule that really holds in this round, in a few plain words.'),
        isChanged: z.literal(true).optional().describe('Whether it says what has changed since the round before.'),
        why: whyNot,
      }),
    )
    .length(RULES_OF_A_CLAIM)
    .describe(
      'The rules among which the player chooses. They are about equally long, at most one is right, and the build shuffles them.',
    ),
  facts: z
    .array(
      z.strictObject({
        says: z.string().min(1).describe('A piece of the words of a target, such as “B: voted for A”.'),
        why: whyNot,
      }),
    )
    .optional()
    .describe(
      'With this key, the question is asked on the stage, whose facts and messages are targets too. These are their answers. The first entry that fits a target counts, and at most two thirds of the targets may be right. The ending marks the right ones on the machines.',
    ),
  otherFacts: markup.optional().describe('Why a target that fits no entry of facts is not what stands in the way.'),
});

export type Reason = z.infer<typeof reason>;
export type Claim = z.infer<typeof claim>;
