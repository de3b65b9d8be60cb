import { expect, test } from 'vitest';
import { harmlessMarkdown } from '#services/backup/harmless-markdown.ts';

test.each([
  'It returns a `List<Order>`.',
  'Both ``a ` and <b>`` and `![x](y)` are code.',
  'Like this:\n```java\nList<Order> orders;\n\n<img>\n```\nDone.',
  '~~~\n<b>\n~~~',
  '- First\n  ```\n  Map<K, V>\n  ```',
  'Like this:\n\n    List<Order> orders;\n    Set<Id> ids;',
  'If a < b, see [the docs](https://example.org/a).',
])('code stays as it was typed: %j', (text) => {
  expect(harmlessMarkdown(text)).toBe(text);
});

test.each([
  'An open ` tick <img src=x>',
  'Escaped \\`<img src=x>`',
  'Uneven ``<img src=x>`',
  '```\nnever closed <img src=x>',
  '- item\n  ```\n<img src=x>\n  ```',
  '- item\n\n    <img src=x>',
  'A paragraph\n    <img src=x>',
  '[a](b`c) <img src=x> `',
  'a | b\n--|--\n`c | <img src=x>`',
])('what only looks like code cannot load anything: %j', (text) => {
  expect(harmlessMarkdown(text)).not.toContain('<img');
});

test('a fence that is never closed does not swallow the next question', () => {
  expect(harmlessMarkdown('```\ncode')).not.toContain('```');
});
