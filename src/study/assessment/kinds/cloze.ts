import { markupNodes } from '#content/text/markup.ts';
import type { ItemOf } from '#content/questions/item.ts';
import type { ForAuthors, ItemRules } from '../item-rules.ts';
import { firstOption, isRightOption, shareOf, shownOptions } from './options.ts';
import { right, wrong } from './samples.ts';

interface FilledBlanks {
  readonly filled: Readonly<Record<string, string>>;
}

export const clozeRules: ItemRules<ItemOf<'cloze'>, FilledBlanks> = {
  arrange: ({ blanks }, random) => ({
    blanks: Object.fromEntries(blanks.map(({ id, options }) => [id, shownOptions(options, random)])),
  }),
  score: ({ blanks }, { filled }) => shareOf(blanks, ({ id, options }) => isRightOption(options, filled[id])),
};

export const clozeForAuthors: ForAuthors<ItemOf<'cloze'>, FilledBlanks> = {
  sample: {
    blanks: [
      { id: 'first', options: [right('right-1'), wrong('wrong-1')] },
      { id: 'second', options: [wrong('wrong-2'), right('right-2')] },
    ],
  },
  answer: ({ blanks }, isRight) => ({
    filled: Object.fromEntries(blanks.map(({ id, options }) => [id, firstOption(options, isRight)])),
  }),
  errors: ({ prompt, blanks }) => {
    const inPrompt = markupNodes(prompt).flatMap((node) => (node.kind === 'blank' ? [node.text] : []));
    const isSame = inPrompt.length === blanks.length && blanks.every(({ id }) => inPrompt.includes(id));
    return isSame
      ? []
      : [{ path: 'prompt', reason: 'the prompt holds each blank once, as {{blank-id}}, and no other' }];
  },
};
