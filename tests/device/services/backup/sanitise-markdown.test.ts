/**
 * The Markdown export puts many of the learner's answers into one file, under its own level 1 and 2 headings. No answer
 * may affect the text around it, or run or load anything in a preview.
 */
import { expect, test } from 'vitest';
import { sanitiseMarkdown, sanitiseInlineMarkdown } from '#device/services/backup/sanitise-markdown.ts';

test.each([
  'It returns a `List<Order>`.',
  'Both ``a ` and <b>`` and `![x](y)` are code.',
  'Like this:\n```java\nList<Order> orders;\n\n<img>\n```\nDone.',
  '~~~\n<b>\n~~~',
  '- First\n  ```\n  Map<K, V>\n  ```',
  'Like this:\n\n    List<Order> orders;\n    Set<Id> ids;',
  'If a < b, see [the docs](https://example.org/a).',
])('code and other harmless text are left unchanged: %j', (text) => {
  expect(sanitiseMarkdown(text)).toBe(text);
});

test.each([
  // A code span needs opening and closing backticks that are unescaped and equal in number.
  'An open ` tick <img src=x>',
  'Escaped \\`<img src=x>`',
  'Uneven ``<img src=x>`',
  // A fence has to be closed, and its lines mustn't be indented less than the fence.
  '```\nnever closed <img src=x>',
  '- item\n  ```\n<img src=x>\n  ```',
  // An indented line isn't code if it continues a list item or a paragraph.
  '- item\n\n    <img src=x>',
  'A paragraph\n    <img src=x>',
  // A backtick in a link's URL doesn't open a code span.
  '[a](b`c) <img src=x> `',
  // In a table, a pipe ends the cell, and with it the code span.
  'a | b\n--|--\n`c | <img src=x>`',
])('text that only looks like code cannot load an image: %j', (text) => {
  expect(sanitiseMarkdown(text)).not.toContain('<img');
});

test('an unclosed code fence is escaped, so that it cannot swallow the rest of the export', () => {
  expect(sanitiseMarkdown('```\ncode')).not.toContain('```');
});

test.each([
  ['[x](javascript:void(0))', '[x]\\(javascript:void(0))'],
  ['[x]( JaVaScRiPt:a "title")', '[x]\\( JaVaScRiPt:a "title")'],
  ['[x](\njavascript:a)', '[x]\\(\njavascript:a)'],
  ['[x](<javascript:a>)', '[x]\\(&lt;javascript:a>)'],
  ['[x](&#106;avascript&colon;a)', '[x]\\(&#106;avascript&colon;a)'],
  ['[x](javascript\\:a)', '[x]\\(javascript\\:a)'],
  ['[x](data:text/html,a) [y](file:///a) [z](//host/a)', '[x]\\(data:text/html,a) [y]\\(file:///a) [z]\\(//host/a)'],
  ['[https://example.org](vbscript:a)', '[https://example.org]\\(vbscript:a)'],
  ['[x]\n\n[x]: javascript:a', '[x]\n\n[x]\\: javascript:a'],
  ['> [x]:\n> javascript:a', '> [x]\\:\n> javascript:a'],
  ['<javascript:a>', '&lt;javascript:a>'],
])('%j is no longer a link', (text, expected) => {
  expect(sanitiseMarkdown(text)).toBe(expected);
});

test.each([
  '[a](https://example.org/?a=1&b=2) [b](mailto:ops@example.org) [c](../runbook.md#restart "Runbook")',
  '[a]\n\n[a]: http://example.org',
  'The count of retries[i]: three',
  'Never write `[x](javascript:a)`.',
])('%j has no unsafe link, so it is left unchanged', (text) => {
  expect(sanitiseMarkdown(text)).toBe(text);
});

test.each([
  ['## Open risks\n> # Quoted\n##### Deep\n#hashtag', '#### Open risks\n> ### Quoted\n###### Deep\n#hashtag'],
  ['Open risks\n---\n\n---', 'Open risks\n\\---\n\n---'],
  ['```sh\n# A comment\n```', '```sh\n# A comment\n```'],
])('%j adds no level 1 or 2 heading', (text, expected) => {
  expect(sanitiseMarkdown(text)).toBe(expected);
});

test('indented code at the start of the text becomes a fenced code block', () => {
  expect(sanitiseMarkdown('\n    if a<b:\n      c()\n\nSo.')).toBe('```\nif a<b:\n  c()\n```\nSo.');
});

test('inline text is joined into one line, so HTML inside a code fence is escaped too', () => {
  expect(sanitiseInlineMarkdown('~~~\n<img src=x>\n~~~')).toBe('&#126;~~ &lt;img src=x> &#126;~~');
});

test.each([sanitiseMarkdown, sanitiseInlineMarkdown])(
  'control characters and direction overrides are left out',
  (sanitise) => {
    expect(sanitise('a\0b\u001b[2J \u202egnp.exe <\0img src=x> \u200fשלום 👩\u200d💻')).toBe(
      'ab[2J gnp.exe &lt;img src=x> \u200fשלום 👩\u200d💻',
    );
  },
);
