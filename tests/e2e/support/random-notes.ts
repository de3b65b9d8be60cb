/**
 * Generates random HTML notes like those that rich-text editors produce, with nested formatting, every kind of
 * whitespace, lists and hidden content.
 */
import * as fc from 'fast-check';

export const NOTE_STYLES = `.gone { display: none } .unseen { visibility: hidden } .kept { white-space: pre-wrap }
  .line { display: block } .typed { font: 14px Courier } ol.lettered { list-style: upper-alpha inside }
  .steps > li { list-style-type: lower-roman } .deeper { margin: 0 0 0 40px } div .gone.back { display: inline }`;

type HtmlArbitrary = fc.Arbitrary<string>;

const oneOf = (...choices: string[]): HtmlArbitrary => fc.constantFrom(...choices);
const sequence = (...parts: HtmlArbitrary[]): HtmlArbitrary =>
  fc.tuple(...parts).map((fragments) => fragments.join(''));
const repeated = (part: HtmlArbitrary, maxLength = 3): HtmlArbitrary =>
  fc.array(part, { minLength: 1, maxLength }).map((fragments) => fragments.join(''));
const weighted = (arbitrary: HtmlArbitrary, weight: number) => ({ arbitrary, weight });
/** Wraps the content in one of `tags`. Each entry is a tag name, optionally followed by attributes. */
const wrapInTag = (tags: readonly string[], content: HtmlArbitrary): HtmlArbitrary =>
  fc.tuple(oneOf(...tags), content).map(([tag, html]) => `<${tag}>${html}</${tag.split(' ')[0]}>`);

const word = oneOf(...'if ok: spec: a*b x_y [z] 1. A. - + # &gt; &lt;T&gt; é &amp; | (n) 42 = ---'.split(' '));
const space = oneOf('', ' ', ' ', ' ', '  ', '&nbsp;', '&nbsp; ', ' &nbsp;', '&nbsp; &nbsp; ', '\t', '    ');
const words = sequence(space, repeated(sequence(word, space), 2));

const INLINE_TAGS = ['b', 'i', 'u', 's', 'sup', 'span', 'font color=red', 'a href="https://a.example/"'];
const WHITESPACE_ATTRIBUTES = ['pre', 'pre-wrap', 'pre-line', 'break-spaces', 'normal'].map(
  (kind) => `style="white-space: ${kind}"`,
);
const VISIBILITY_ATTRIBUTES = [
  ...['display:none', 'DISPLAY: none', 'visibility:hidden', 'visibility:visible', 'opacity:0'].map(
    (style) => `style="${style}"`,
  ),
  'hidden',
  'class=gone',
  'class=unseen',
  'class="gone back"',
];
const STYLE_ATTRIBUTES = [
  ...WHITESPACE_ATTRIBUTES,
  ...VISIBILITY_ATTRIBUTES,
  'class=kept',
  'class=line',
  'style="white-space-collapse: preserve"',
];

function inlineHtml(depth: number): HtmlArbitrary {
  if (depth === 0) return words;
  const innerHtml = inlineHtml(depth - 1);
  const spanTags = STYLE_ATTRIBUTES.map((attribute) => `span ${attribute}`);
  return repeated(
    fc.oneof(
      weighted(words, 4),
      weighted(wrapInTag(INLINE_TAGS, innerHtml), 3),
      weighted(wrapInTag(spanTags, innerHtml), 2),
      weighted(wrapInTag(['code', 'span class=typed'], words), 1),
      weighted(oneOf('<br>', '<br>', '\n', '\n  '), 2),
    ),
  );
}

const LIST_TAGS = [
  ...['ul', 'ul', 'ol', 'ol', 'ol start=3', 'ol start=0', 'ol reversed', 'ol reversed start=2', 'ol class=lettered'],
  ...[
    'ol type=A',
    'ol type=a start=26',
    'ol type=i',
    'ol type=I start=8',
    'ol class=steps',
    'ul style="list-style:decimal"',
  ],
  ...['lower-greek', 'decimal-leading-zero', 'square'].map((type) => `ol style="list-style-type: ${type}"`),
];
const LIST_ITEM_TAGS = [...Array<string>(8).fill('li'), 'li hidden', 'li class=gone', 'li type=a', 'li class=kept'];
const BLOCK_TAGS = [
  'div',
  'div',
  'div',
  'b',
  'div style="display:inline"',
  ...STYLE_ATTRIBUTES.map((attribute) => `div ${attribute}`),
];

const codeLines = repeated(sequence(oneOf('', '&nbsp; ', '&nbsp; &nbsp; '), word, oneOf('<br>')), 4);
const listWithoutMarkers = wrapInTag(
  ['ul style="list-style:none"'],
  repeated(wrapInTag(['li'], sequence(word, inlineHtml(1)))),
);
const tableRow = wrapInTag(['tr'], sequence(wrapInTag(['td'], inlineHtml(0)), wrapInTag(['td'], inlineHtml(1))));

function blockHtml(depth: number): HtmlArbitrary {
  const leaves = [
    weighted(inlineHtml(2), 4),
    weighted(wrapInTag(['div', 'p', 'h2', 'div class=deeper', 'p style="padding-left:80px"'], inlineHtml(1)), 4),
    weighted(wrapInTag(['pre'], inlineHtml(1)), 1),
    weighted(wrapInTag(['div'], wrapInTag(['code', 'div class=typed'], codeLines)), 1),
    weighted(sequence(word, listWithoutMarkers), 1),
    weighted(wrapInTag(['table'], repeated(tableRow, 2)), 1),
  ];
  if (depth === 0) return repeated(fc.oneof(...leaves), 2);
  const innerHtml = blockHtml(depth - 1);
  const item = wrapInTag(
    LIST_ITEM_TAGS,
    fc.oneof(weighted(inlineHtml(1), 4), weighted(sequence(word, innerHtml), 2), weighted(oneOf('', '<br>'), 1)),
  );
  const list = wrapInTag(LIST_TAGS, repeated(item));
  const numberedList = wrapInTag(
    ['ol', 'ol type=A'],
    repeated(wrapInTag(['li', 'li', 'li value=7'], inlineHtml(1)), 4),
  );
  const listBetweenItems = wrapInTag(['ul', 'ol'], sequence(wrapInTag(['li'], word), list, item));
  const nestedBlock = wrapInTag([...BLOCK_TAGS, 'blockquote'], innerHtml);
  return repeated(
    fc.oneof(
      ...leaves,
      weighted(list, 5),
      weighted(numberedList, 1),
      weighted(listBetweenItems, 1),
      weighted(nestedBlock, 4),
    ),
  );
}

/**
 * Every note is wrapped in a `div`, because if the HTML has no tag that breaks a line, Quorum treats its newlines as
 * line breaks.
 */
export const randomNotes = (seed: number, count: number): Promise<readonly string[]> =>
  fc.sample(wrapInTag(['div'], fc.oneof(inlineHtml(2), blockHtml(0), blockHtml(1), blockHtml(2))), {
    seed,
    numRuns: count,
  });
