import { expect, test } from 'vitest';
import { markupToPlainText } from '#content/text/markup.ts';
import { parseParagraphs } from '#content/text/paragraph-breaks.ts';

test.each([
  ['One.\nStill one.', [['text']]],
  [
    'One [@raft].\n\nTwo, in `code`.',
    [
      ['text', 'citation', 'text'],
      ['text', 'code', 'text'],
    ],
  ],
  ['\n\nOne.\r\n \r\n\r\nTwo.\n\n', [['text'], ['text']]],
  ['**One.\n\nStill one.**', [['strong']]],
])('only a blank line outside other markup starts a paragraph: %j', (text, kinds) => {
  expect(parseParagraphs(text).map((nodes) => nodes.map(({ kind }) => kind))).toEqual(kinds);
});

test('a paragraph break doesn’t change the plain text', () => {
  expect(markupToPlainText('One [@raft].\n\nTwo.')).toBe(markupToPlainText('One [@raft]. Two.'));
});
