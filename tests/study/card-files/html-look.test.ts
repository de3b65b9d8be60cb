/** What a field shows in Anki, sign by sign, against what our own parser makes of the Markdown that it has become. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { escapeCardHtml } from '#study/card-files/side-html.ts';
import { parseHtmlSide, unifyMarkup } from '#study/card-files/sides.ts';
import { type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';

interface Sample {
  readonly html: string;
  /** Each visible sign, followed by its marks. */
  readonly signs: readonly (readonly string[])[];
}

const signsOf = (text: string, marks: readonly string[] = []) =>
  Array.from(text.replaceAll(/[\s\u2060]/g, ''), (sign) => [sign, ...marks]);
const together = (samples: readonly Sample[]): Sample => ({
  html: samples.map(({ html }) => html).join(''),
  signs: samples.flatMap(({ signs }) => signs),
});
const several = (sample: fc.Arbitrary<Sample>) => fc.array(sample, { minLength: 1, maxLength: 3 }).map(together);
const around =
  (start: string, end: string, mark?: string) =>
  (inner: Sample): Sample => ({
    html: start + inner.html + end,
    signs: inner.signs.map((sign) => (mark === undefined ? sign : [...sign, mark])),
  });
const inTag = (name: string, mark?: string) => around(`<${name}>`, `</${name}>`, mark);

const words = fc
  .array(fc.constantFrom('word', 'é', '日', '1', ' ', ' ', '1. ', '&lt;', '<b>', ...'*_~[]()<>&#$|!-+=.:"'), {
    minLength: 1,
    maxLength: 4,
  })
  .map((pieces) => pieces.join('').replaceAll(/:+/g, ':').replace(/:$/, ':.'))
  .map((text): Sample => ({ html: escapeCardHtml(text), signs: signsOf(text) }));
const MARKS = ['b', 'i', 'u', 's', 'sup', 'mark'];
const withMarks = (inner: fc.Arbitrary<Sample>) =>
  several(
    fc.oneof(
      inner,
      fc.tuple(inner, fc.constantFrom(...MARKS)).map(([sample, mark]) => inTag(mark, mark)(sample)),
    ),
  );
const marked = withMarks(
  fc.oneof(
    withMarks(words),
    words.map(inTag('code', 'code')),
    words.map(around('<a href="https://a.example/">', '</a>', 'a')),
  ),
);
const line = fc.oneof(
  marked,
  withMarks(
    fc.oneof(
      marked,
      marked
        .map(around('{{c1::x', 'x}}'))
        .map(({ html, signs }) => ({ html, signs: [['x'], ...signs, ['x']].map((sign) => [...sign, 'gap']) })),
    ),
  ),
);
const row = fc
  .tuple(line.map(inTag('td')), line.map(inTag('td')))
  .map(together)
  .map(inTag('tr'));
const field = several(
  fc.oneof(
    line.map(around('', '<br>')),
    fc.tuple(line, fc.constantFrom('p', 'div', 'h2', 'blockquote')).map(([sample, name]) => inTag(name)(sample)),
    several(line.map(inTag('li'))).map(inTag('ul')),
    several(row).map(inTag('table')),
  ),
);

const marksByTag: Readonly<Record<string, string>> = {
  strong: 'b',
  em: 'i',
  code: 'code',
  a: 'a',
  ...Object.fromEntries(MARKS.map((mark) => [mark, mark])),
};
function shownSigns(node: CardNode, marks: readonly string[]): Sample['signs'] {
  if (node.kind === 'words') return signsOf(node.text, node.isCloze ? [...marks, 'gap'] : marks);
  if (node.kind !== 'element') return [[node.kind]];
  const mark = marksByTag[node.tag];
  return node.children.flatMap((child) => shownSigns(child, mark === undefined ? marks : [...marks, mark]));
}

const written = (signs: Sample['signs']) => signs.map(([sign, ...marks]) => [sign, ...new Set(marks.sort())].join(' '));

test('a field keeps its words, its gaps and its marks', async () => {
  await fc.assert(
    fc.asyncProperty(field, async ({ html, signs }) => {
      const { markup, texts } = unifyMarkup([await parseHtmlSide(html, async () => undefined)]);
      const text = { ...emptyCardText, markup, prompt: texts[0]?.text ?? '' };
      const shown = buildCardSides({ id: ownCardId('key', 1), text }, true).prompt.flatMap(({ kind, runs }) =>
        (kind === 'markdown'
          ? parseCardMarkdown(runs, true)
          : runs.map((run) => ({ kind: 'words' as const, ...run }))
        ).flatMap((node) => shownSigns(node, kind === 'code' ? ['code'] : [])),
      );
      expect(written(shown), text.prompt).toEqual(written(signs));
    }),
    { seed: 1, numRuns: 300 },
  );
});
