import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { findMarkupErrors } from '#authoring/lint/wording.ts';
import {
  findCitations,
  countWords,
  listMarkupNodes,
  parseMarkup,
  markupToPlainText,
  type MarkupNode,
} from '#content/text/markup.ts';

const textNode = (text: string): MarkupNode => ({ kind: 'text', text });

describe('supported markup is parsed:', () => {
  const cases: readonly (readonly [string, readonly MarkupNode[]])[] = [
    ['plain words', [textNode('plain words')]],
    ['a **bold** word', [textNode('a '), { kind: 'strong', children: [textNode('bold')] }, textNode(' word')]],
    ['*all of it*', [{ kind: 'emphasis', children: [textNode('all of it')] }]],
    [
      '**bold with *italic* inside**',
      [
        {
          kind: 'strong',
          children: [textNode('bold with '), { kind: 'emphasis', children: [textNode('italic')] }, textNode(' inside')],
        },
      ],
    ],
    ['run `a * b * c`', [textNode('run '), { kind: 'code', text: 'a * b * c' }]],
    ['[locks](section:5.2/locks)', [{ kind: 'section', section: '5.2/locks', children: [textNode('locks')] }]],
    ['[a lease](concept:lease)', [{ kind: 'concept', concept: 'lease', children: [textNode('a lease')] }]],
    [
      '[`raft`](https://raft.github.io)',
      [{ kind: 'link', url: 'https://raft.github.io', children: [{ kind: 'code', text: 'raft' }] }],
    ],
    [
      'said so [@flp-1985][@dwork-1988].',
      [
        textNode('said so '),
        { kind: 'citation', source: 'flp-1985' },
        { kind: 'citation', source: 'dwork-1988' },
        textNode('.'),
      ],
    ],
    ['it is {{hidden here}}', [textNode('it is '), { kind: 'blank', text: 'hidden here' }]],
  ];
  test.each(cases)('%s', (source, nodes) => expect(parseMarkup(source)).toEqual(nodes));
});

describe('anything else stays plain text, and is reported:', () => {
  test.each([
    ['2 * 3 is six', 'a * is not closed'],
    ['**half bold', 'a * is not closed'],
    ['half `code', 'a ` is not closed'],
    [
      '[words](http://insecure.example)',
      'a link is written [words](concept:id), [words](section:module/id) or [words](https://…)',
    ],
    [
      '[words](javascript:alert)',
      'a link is written [words](concept:id), [words](section:module/id) or [words](https://…)',
    ],
    ['[@one, @two]', 'a citation is written [@source-id], one id in each'],
    ['{{never closed', 'a gap is written {{words}}'],
    ['<b>bold</b>', 'HTML is not understood'],
    ['# A heading', 'headings, dashes and line breaks are not understood'],
  ])('%s', (source, error) => {
    expect(parseMarkup(source)).toEqual([textNode(source)]);
    expect(findMarkupErrors(source)).toEqual([error]);
  });

  test('brackets, arrows and asterisks are allowed in code', () => {
    expect(findMarkupErrors('Keep [a, b] where a < b, and `x **` as it is.')).toEqual([]);
  });
});

test('the parser accepts any text, and if the text contains “word”, so do its nodes', async () => {
  const arbitraryFragments = fc.array(
    fc.constantFrom(
      '**',
      '*',
      '`',
      '[',
      ']',
      '(',
      ')',
      '[@a]',
      '{{',
      '}}',
      'concept:',
      'https://',
      'word',
      ' ',
      '\n',
      '\\',
    ),
    { maxLength: 40 },
  );
  await fc.assert(
    fc.property(
      fc.oneof(
        fc.string(),
        arbitraryFragments.map((fragments) => fragments.join('')),
      ),
      (source) => {
        for (const word of source.match(/word/g) ?? []) expect(JSON.stringify(listMarkupNodes(source))).toContain(word);
      },
    ),
  );
});

test.each(['**a ', '**', '*a ', '{{', '[', '[@a', '[a](https://x', '[a](concept:a', '`'])(
  'a long text of nothing but %j is parsed quickly, because learners can write anything on their cards',
  (fragment) => {
    // If the parser scanned the rest of the text for each opening marker's closing marker, this would take hours.
    const source = fragment.repeat(400_000 / fragment.length);
    const textLength = listMarkupNodes(source).reduce((sum, node) => sum + ('text' in node ? node.text.length : 0), 0);
    expect(textLength).toBeLessThanOrEqual(source.length);
  },
);

test('deeply nested markers can be parsed too', () => {
  const source = `${'**'.repeat(50_000)}x${'**'.repeat(50_000)}`;
  expect(markupToPlainText(source)).toContain('x');
});

test('plain text has no markers or citations, and no space where a citation was', () => {
  expect(
    markupToPlainText('A **round trip** takes [long](concept:latency) [@dean-2009], or `t` units [@dean-2009].'),
  ).toBe('A round trip takes long, or t units.');
});

test('citations do not count as words', () => expect(countWords('Half a millisecond [@dean-2009] – no more.')).toBe(5));

test('each cited source is listed once', () =>
  expect(findCitations('One [@a-1]. **Two [@b-2]**. Three [@a-1].')).toEqual(['a-1', 'b-2']));
