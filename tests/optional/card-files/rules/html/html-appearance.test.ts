/**
 * Converts random HTML fields to Markdown, then checks that our Markdown parser shows the same characters with the same
 * formatting as Anki would.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { escapeCardHtml } from '#optional/card-files/rules/export/side-html.ts';
import { parseHtmlSide, unifyMarkup } from '#optional/card-files/rules/sides/sides.ts';
import { type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { emptyCardText } from '#content/own-cards/own-card.ts';

interface Sample {
  readonly html: string;
  /** Each visible character followed by its formatting marks. For example, a bold italic x is `['x', 'b', 'i']`. */
  readonly characters: readonly (readonly string[])[];
}

/** Pairs each character with `marks`, skipping whitespace and word joiners (U+2060). */
const toMarkedCharacters = (text: string, marks: readonly string[] = []) =>
  Array.from(text.replaceAll(/[\s\u2060]/g, ''), (character) => [character, ...marks]);
const concatSamples = (samples: readonly Sample[]): Sample => ({
  html: samples.map(({ html }) => html).join(''),
  characters: samples.flatMap(({ characters }) => characters),
});
const sequenceOf = (sample: fc.Arbitrary<Sample>) =>
  fc.array(sample, { minLength: 1, maxLength: 3 }).map(concatSamples);
/** Returns a function that wraps a sample's HTML in `start` and `end`, and adds `mark` to each of its characters. */
const wrapWith =
  (start: string, end: string, mark?: string) =>
  (innerSample: Sample): Sample => ({
    html: start + innerSample.html + end,
    characters: innerSample.characters.map((entry) => (mark === undefined ? entry : [...entry, mark])),
  });
const wrapInTag = (tag: string, mark?: string) => wrapWith(`<${tag}>`, `</${tag}>`, mark);

/** Short runs of text with many characters that are special in Markdown or HTML. */
const plainText = fc
  .array(fc.constantFrom('word', 'é', '日', '1', ' ', ' ', '1. ', '&lt;', '<b>', ...'*_~[]()<>&#$|!-+=.:"'), {
    minLength: 1,
    maxLength: 4,
  })
  // Avoid creating `::`, which would start a hint inside a cloze.
  .map((tokens) => tokens.join('').replaceAll(/:+/g, ':').replace(/:$/, ':.'))
  .map((text): Sample => ({ html: escapeCardHtml(text), characters: toMarkedCharacters(text) }));
const MARKS = ['b', 'i', 'u', 's', 'sup', 'mark'];
/** Generates a sequence of the inner samples, some of them wrapped in a formatting tag. */
const withMarks = (innerSamples: fc.Arbitrary<Sample>) =>
  sequenceOf(
    fc.oneof(
      innerSamples,
      fc.tuple(innerSamples, fc.constantFrom(...MARKS)).map(([sample, mark]) => wrapInTag(mark, mark)(sample)),
    ),
  );
const formattedText = withMarks(
  fc.oneof(
    withMarks(plainText),
    plainText.map(wrapInTag('code', 'code')),
    plainText.map(wrapWith('<a href="https://a.example/">', '</a>', 'a')),
  ),
);
/**
 * A line of formatted text, which may contain clozes. Each cloze starts and ends with an x, and its characters get the
 * mark `gap`.
 */
const line = fc.oneof(
  formattedText,
  withMarks(
    fc.oneof(
      formattedText,
      formattedText.map(wrapWith('{{c1::x', 'x}}')).map(({ html, characters }) => ({
        html,
        characters: [['x'], ...characters, ['x']].map((entry) => [...entry, 'gap']),
      })),
    ),
  ),
);
const row = fc
  .tuple(line.map(wrapInTag('td')), line.map(wrapInTag('td')))
  .map(concatSamples)
  .map(wrapInTag('tr'));
const field = sequenceOf(
  fc.oneof(
    line.map(wrapWith('', '<br>')),
    fc.tuple(line, fc.constantFrom('p', 'div', 'h2', 'blockquote')).map(([sample, tag]) => wrapInTag(tag)(sample)),
    sequenceOf(line.map(wrapInTag('li'))).map(wrapInTag('ul')),
    sequenceOf(row).map(wrapInTag('table')),
  ),
);

const marksByTag: Readonly<Record<string, string>> = {
  strong: 'b',
  em: 'i',
  code: 'code',
  a: 'a',
  ...Object.fromEntries(MARKS.map((mark) => [mark, mark])),
};
/** Lists each character that the node shows, with its marks. `marks` are those inherited from the node's ancestors. */
function listRenderedCharacters(node: CardNode, marks: readonly string[]): Sample['characters'] {
  if (node.kind === 'words') return toMarkedCharacters(node.text, node.isCloze ? [...marks, 'gap'] : marks);
  if (node.kind !== 'element') return [[node.kind]];
  const mark = marksByTag[node.tag];
  return node.children.flatMap((child) => listRenderedCharacters(child, mark === undefined ? marks : [...marks, mark]));
}

/**
 * Formats each character with its marks sorted and deduplicated, so that nesting order doesn't affect the comparison.
 */
const formatCharacters = (entries: Sample['characters']) =>
  entries.map(([character, ...marks]) => [character, ...new Set(marks.sort())].join(' '));

test('a field keeps its text, clozes and formatting', async () => {
  await fc.assert(
    fc.property(field, async ({ html, characters }) => {
      const { markup, texts } = unifyMarkup([await parseHtmlSide(html, async () => undefined)]);
      const text = { ...emptyCardText, markup, prompt: texts[0]?.text ?? '' };
      const renderedCharacters = buildCardSides({ id: ownCardId('key', 1), text }, true).prompt.flatMap(
        ({ kind, runs }) =>
          (kind === 'markdown'
            ? parseCardMarkdown(runs, true)
            : runs.map((run) => ({ kind: 'words' as const, ...run }))
          ).flatMap((node) => listRenderedCharacters(node, kind === 'code' ? ['code'] : [])),
      );
      expect(formatCharacters(renderedCharacters), text.prompt).toEqual(formatCharacters(characters));
    }),
    { seed: 1, numRuns: 300 },
  );
});
