import { listMarkupNodes } from '#content/text/markup.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ItemAuthoring, ItemRules } from '../item-rules.ts';
import { findFirstOptionId, isCorrectOption, computeFractionWhere, shuffleItemOptions } from './options.ts';
import { sampleCorrectOption, sampleWrongOption } from './samples.ts';

interface ClozeAnswer {
  /** Maps each blank's ID to the ID of the chosen option. */
  readonly filled: Readonly<Record<string, string>>;
}

export const clozeRules: ItemRules<ItemOf<'cloze'>, ClozeAnswer> = {
  arrange: ({ blanks }, random) => ({
    blanks: Object.fromEntries(blanks.map(({ id, options }) => [id, shuffleItemOptions(options, random)])),
  }),
  score: ({ blanks }, { filled }) =>
    computeFractionWhere(blanks, ({ id, options }) => isCorrectOption(options, filled[id])),
};

export const clozeItemAuthoring: ItemAuthoring<ItemOf<'cloze'>, ClozeAnswer> = {
  sample: {
    blanks: [
      { id: 'first', options: [sampleCorrectOption('right-1'), sampleWrongOption('wrong-1')] },
      { id: 'second', options: [sampleWrongOption('wrong-2'), sampleCorrectOption('right-2')] },
    ],
  },
  answer: ({ blanks }, isRight) => ({
    filled: Object.fromEntries(blanks.map(({ id, options }) => [id, findFirstOptionId(options, isRight)])),
  }),
  findErrors: ({ prompt, blanks }) => {
    const promptBlankIds = listMarkupNodes(prompt).flatMap((node) => (node.kind === 'blank' ? [node.text] : []));
    const hasMatchingBlanks =
      promptBlankIds.length === blanks.length && blanks.every(({ id }) => promptBlankIds.includes(id));
    return hasMatchingBlanks
      ? []
      : [{ path: 'prompt', reason: 'the prompt holds each blank once, as {{blank-id}}, and no other' }];
  },
};
