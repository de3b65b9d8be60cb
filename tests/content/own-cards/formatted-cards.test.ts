import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { escapeCardHtml, renderSideHtml } from '#optional/card-files/rules/export/side-html.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import { escapeMarkdown, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { hasMarkdownSyntax } from '#content/own-cards/markdown-syntax.ts';
import { type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';

const IMAGE_ID = '0123456789abcdef0123456789abcdef';

/**
 * Renders one of the learner's own cards as HTML. A numeric `variant` is the number of the cloze that the card asks
 * for.
 */
function renderPrompt(
  prompt: string,
  variant: CardVariant = 'front',
  isRevealed = true,
  markup: CardText['markup'] = 'markdown',
) {
  const card = { id: ownCardId('key', variant), text: { ...emptyCardText, markup, prompt } };
  return renderSideHtml(buildCardSides(card, isRevealed).prompt, isRevealed, new Map([[IMAGE_ID, 'a.png']]));
}
const parseNodes = (text: string) => parseCardMarkdown([{ text, isCloze: false }], true);
const flattenNodes = (nodes: readonly CardNode[]): CardNode[] =>
  nodes.flatMap((node) => (node.kind === 'element' ? [node, ...flattenNodes(node.children)] : node));
/** Returns the displayed text, with whitespace collapsed. Formatting appears as just an opening tag, like `<a>`. */
const getVisibleText = (text: string): string => {
  const nodeToText = (node: CardNode): string => {
    if (node.kind !== 'element') return node.kind === 'words' ? node.text : `<${node.kind}>`;
    const childText = node.children.map(nodeToText).join('');
    return ['p', 'br'].includes(node.tag) ? `${childText} ` : `<${node.tag}>${childText}`;
  };
  return collapseWhitespace(parseNodes(text).map(nodeToText).join(''));
};
const collapseWhitespace = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

test.each([
  ['**a** *b* ~~c~~ `d`\ne', '<p><strong>a</strong> <em>b</em> <s>c</s> <code>d</code><br>e</p>'],
  ['3. a\n   - b\n4. c', '<ol start="3"><li>a<ul><li>b</li></ul></li><li>c</li></ol>'],
  ['```py\nif a:\n    b\n```', '<pre>if a:\n    b</pre>'],
  ['| | |\n|-|-|\n|a<br>b|`c\\|d`|', '<table><tbody><tr><td>a<br>b</td><td><code>c|d</code></td></tr></tbody></table>'],
  ['H<sub>2</sub>O in a List<u>', '<p>H<sub>2</sub>O in a List&lt;u&gt;</p>'],
  ['$a_1*b_2*c$ costs $5 or $6', '<p>\\(a_1*b_2*c\\) costs $5 or $6</p>'],
  ['So\n$$\na\n- b\n=\n$$', '<p>So</p>\\[ a - b = \\]'],
  ['$99.9% uptime$ or $5\\%$', '<p>\\(99.9\\% uptime\\) or \\(5\\%\\)</p>'],
  ['$$\na % why\n5% b\n$$', '\\[ a  5\\% b \\]'],
  ['只有**主节点（primary）**接受写入。', '<p>只有<strong>主节点（primary）</strong>接受写入。</p>'],
  ['これは**「合意」**です', '<p>これは<strong>「合意」</strong>です</p>'],
  ['[1]: Lamport', '<p>[1]: Lamport</p>'],
  ['[a](https://example.org/?b&c)', '<p><a href="https://example.org/?b&amp;c">a</a></p>'],
  ['[a](javascript:void(0)) [b](/you/) [c](mailto:d@example.org)', '<p>a b c</p>'],
  ['<img src=x onerror=y><script>', '<p>&lt;img src=x onerror=y&gt;&lt;script&gt;</p>'],
  [`[![a log](image:${IMAGE_ID})](https://example.org)`, '<p><img src="a.png" alt="a log"></p>'],
  [
    '![a](https://example.org/a.png)',
    '<p><a href="https://example.org/a.png"><em>Picture at example.org: a</em></a></p>',
  ],
  ['![](my%20log.png)', '<p><em>Picture not included: my log.png</em></p>'],
])('%j is rendered as the expected HTML', (markdown, html) => {
  expect(renderPrompt(markdown)).toBe(html);
});

test.each(['1000000.', '1)', '-', '*', '+', '- -', '1. 2.', '1990.\n1991.', '>', '>>', '#'])(
  '%j is displayed as text instead of an empty block, and appears in card lists as typed',
  (markdown) => {
    expect(renderPrompt(markdown)).toBe(`<p>${escapeCardHtml(markdown).replace('\n', '<br>')}</p>`);
    expect(cardSideToPlainText(markdown, 'markdown')).toBe(collapseWhitespace(markdown));
  },
);

test.each([
  ['86400.\nThat’s a day.', '<p>86400.</p><p>That’s a day.</p>'],
  ['**So:**\r\n\r\n86400. <br>', '<p><strong>So:</strong></p><p>86400. <br></p>'],
  ['1.\n2. b', '<ol><li></li><li>b</li></ol>'],
  ['1.\n   a', '<ol><li>a</li></ol>'],
  [`- ![](image:${IMAGE_ID})`, '<ul><li><img src="a.png" alt=""></li></ul>'],
  ['- A.&nbsp;', `<ul><li style="list-style-type:'A. '"></li></ul>`],
])('in %j, a list is only rendered as a list if one of its items has content', (markdown, html) => {
  expect(renderPrompt(markdown)).toBe(html);
});

test('a URL is displayed, listed and searched exactly as typed', async () => {
  const urlSegment = fc.constantFrom(
    'a',
    '/',
    '_b_',
    '%20',
    '%C3%A9',
    'é',
    '?c=1',
    '&d',
    '#e',
    '/' + 'f'.repeat(50),
    '~g',
  );
  const arbitraryUrl = fc
    .tuple(fc.constantFrom('http://', 'https://', 'https://www.'), fc.array(urlSegment))
    .map(([scheme, segments]) => `${scheme}example.com/${segments.join('')}z`);
  await fc.assert(
    fc.property(arbitraryUrl, (url) => {
      expect(getVisibleText(`See ${url} or`)).toBe(`See <a>${url} or`);
      expect(cardSideToPlainText(`See ${url} or`, 'markdown')).toBe(`See ${url} or`);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('a plain-text card isn’t parsed as Markdown', () => {
  expect(renderPrompt('# of nodes: a*b*c <br> $5 or $6', 'front', true, '')).toBe(
    '# of nodes: a*b*c &lt;br&gt; $5 or $6',
  );
});

test.each([
  ['A {{c1::**(big)** one}}', '<p>A […]</p>', '<p>A <strong><b>(big)</b></strong><b> one</b></p>'],
  ['**{{c1::a::*hint*}}** {{c2::b}}', '<p><strong>[*hint*]</strong> b</p>', '<p><strong><b>a</b></strong> b</p>'],
  ['{{c1::- a\n- b}}', '<p>[…]</p>', '<ul><li><b>a</b></li><li><b>b</b></li></ul>'],
  ['{{c1::86400. }}', '<p>[…]</p>', '<p><b>86400.</b></p>'],
  ['{{c1::>}}', '<p>[…]</p>', '<p><b>&gt;</b></p>'],
  ['- {{c1::a}}\n\n{{c2::1)}}', '<ul><li>[…]</li></ul><p>1)</p>', '<ul><li><b>a</b></li></ul><p>1)</p>'],
  ['{{c1::```sh\nls\n```}}\nb', '<p>[…]<br>b</p>', '<pre><b>ls</b></pre><p>b</p>'],
  ['`ls {{c1::-l}}`', '<p><code>ls […]</code></p>', '<p><code>ls <b>-l</b></code></p>'],
  ['$x={{c1::2^{n}{{c0::}}}}$', '<p>\\(x=[…]\\)</p>', '<p>\\(x=2^{n}\\)</p>'],
  [`{{c1::![](image:${IMAGE_ID})}}`, '<p>[…]</p>', '<p><img src="a.png" alt=""></p>'],
])('the cloze in %j is hidden and then revealed', (markdown, hiddenHtml, revealedHtml) => {
  expect([renderPrompt(markdown, 1, false), renderPrompt(markdown, 1, true)]).toEqual([hiddenHtml, revealedHtml]);
});

const syntaxFragments = [
  ...'\\`*_[]()|$~<>&#-+=:!.;1a \n\t'.split(''),
  '\n\n',
  '    ',
  '1. ',
  '- ',
  '<b>',
  '</b>',
  '&amp;',
  '---',
  'é',
];
const arbitraryText = (...extraFragments: string[]) =>
  fc
    .array(fc.constantFrom(...syntaxFragments, ...extraFragments), { maxLength: 24, size: 'max' })
    .map((fragments) => fragments.join(''));
const propertyOptions = { seed: 1, numRuns: 500 };

test('escaped text is displayed as typed', async () => {
  await fc.assert(
    fc.property(
      arbitraryText(),
      (text) => void expect(getVisibleText(escapeMarkdown(text))).toBe(collapseWhitespace(text)),
    ),
    { ...propertyOptions, examples: [['---\t']] },
  );
});

test('text that skips the Markdown parser would look the same if it were parsed', async () => {
  const shortText = fc
    .array(fc.constantFrom(...syntaxFragments, 'a', 'a ', 'a\n'), { maxLength: 6 })
    .map((fragments) => fragments.join(''));
  await fc.assert(
    fc.property(
      shortText,
      (text) => void (hasMarkdownSyntax(text) || expect(getVisibleText(text)).toBe(collapseWhitespace(text))),
    ),
    { ...propertyOptions, numRuns: 5000 },
  );
});

test('a plain-text card keeps its clozes and code when it’s converted to Markdown', async () => {
  expect(plainTextToMarkdown('a*b `c*d`\n```sh\ne*f\n```\n# g')).toBe('a\\*b `c*d`\n```sh\ne*f\n```\n\\# g');
  await fc.assert(
    fc.property(arbitraryText('{{c1::', '{{c2::', '}}', '::', '```\n'), (text) => {
      expect(findClozeNumbers(plainTextToMarkdown(text))).toEqual(findClozeNumbers(text));
    }),
    propertyOptions,
  );
});

test('no input reveals a hidden cloze, leaks a cloze marker or produces a link that isn’t HTTP or HTTPS', async () => {
  const fuzzedText = arbitraryText(
    '```\n',
    '$$',
    '](',
    '![',
    'https://a.b/',
    'javascript:',
    '|-|\n',
    '\u2e20',
    '<a:b>',
  );
  await fc.assert(
    fc.property(fuzzedText, fuzzedText, fuzzedText, fc.boolean(), (before, inside, after, isRevealed) => {
      // The middle run is the cloze. While it's hidden, its text is a single space.
      const runs = [before, isRevealed ? `secret${inside}` : ' ', after].map((text, index) => ({
        text,
        isCloze: index === 1,
      }));
      const nodes = parseCardMarkdown(runs, isRevealed);
      // The parser uses these two characters internally, to mark the start and end of a cloze.
      expect(JSON.stringify(nodes)).not.toMatch(/[\u2e20\u2e21]/);
      for (const node of flattenNodes(nodes)) if ('href' in node) expect(node.href).toMatch(/^https?:\/\//);
      expect(renderPrompt(`${before}{{c1::secret${inside.replaceAll(':', '')}}}${after}`, 1, false)).not.toContain(
        'secret',
      );
    }),
    propertyOptions,
  );
});

test.each([
  ['How does **cache-aside** read `a*b_`?', 'How does cache-aside read a*b_?'],
  [`# Title\n- [a *b*](https://example.org/(c))\n> ![](image:${IMAGE_ID})`, 'Title a b [picture]'],
  ['| a | b |\n|---|:-:|\n| snake_case | 2*3 \\* &lt; |', 'a b snake_case 2*3 * <'],
  ['```sh\nrm *\n```\n$x_1$ or $5 <b>c</b>', 'rm * x_1 or $5 c'],
])('card lists and search use the plain text of %j', (markdown, plainText) => {
  expect(cardSideToPlainText(markdown, 'markdown')).toBe(plainText);
  expect(cardSideToPlainText(markdown, '')).toBe(markdown);
});

test.each([
  ['wide tables with short rows', `${'|a'.repeat(250)}\n${'|-'.repeat(250)}\n${'b\n'.repeat(250)}\n`.repeat(26)],
  ['nested emphasis', `${'*a '.repeat(6000)}b${' a*'.repeat(6000)}`],
  ['nested tags', `${'<b>'.repeat(5000)}a${'</b>'.repeat(5000)}`],
  ['nested quotations', `${'>'.repeat(40_000)}a`],
])('%s produce fewer nodes than the text has characters, and a shallow tree', (_, text) => {
  const getDepth = (nodes: readonly CardNode[]): number =>
    nodes.reduce((maxDepth, node) => Math.max(maxDepth, node.kind === 'element' ? 1 + getDepth(node.children) : 0), 0);
  expect(flattenNodes(parseNodes(text)).length).toBeLessThan(text.length);
  expect(getDepth(parseNodes(text))).toBeLessThan(100);
});

test('building a card’s sides takes a linear number of slices, even with thousands of clozes and code spans', () => {
  const prompt = Array.from({ length: 3000 }, (_, index) => `{{c${(index % 20) + 1}::x}} \`a\` `).join('');
  const { slice } = String.prototype;
  let sliceCount = 0;
  // oxlint-disable-next-line no-extend-native -- counts steps, because no test asserts a time
  String.prototype.slice = function (this: string, ...range) {
    sliceCount++;
    return slice.apply(this, range);
  };
  try {
    buildCardSides({ id: ownCardId('key', 1), text: { ...emptyCardText, prompt } }, false);
  } finally {
    // oxlint-disable-next-line no-extend-native -- puts the original back
    String.prototype.slice = slice;
  }
  expect(sliceCount).toBeLessThan(prompt.length);
});
