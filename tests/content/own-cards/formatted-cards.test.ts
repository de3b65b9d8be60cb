import fc from 'fast-check';
import { expect, test } from 'vitest';
import { escapeCardHtml, renderSideHtml } from '#study/card-files/side-html.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';
import { escapeMarkdown, hasMarkdownSyntax, plainTextToMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { type CardVariant, ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';

const ID = '0123456789abcdef0123456789abcdef';

function shown(prompt: string, part: CardVariant = 'front', isShown = true, markup: CardText['markup'] = 'markdown') {
  const card = { id: ownCardId('key', part), text: { ...emptyCardText, markup, prompt } };
  return renderSideHtml(buildCardSides(card, isShown).prompt, isShown, new Map([[ID, 'a.png']]));
}
const nodesOf = (text: string) => parseCardMarkdown([{ text, isCloze: false }], true);
const flat = (nodes: readonly CardNode[]): CardNode[] =>
  nodes.flatMap((node) => (node.kind === 'element' ? [node, ...flat(node.children)] : node));
/** What a person reads, with any amount of space as one space. */
const read = (text: string): string => {
  const wordsOf = (node: CardNode): string => {
    if (node.kind !== 'element') return node.kind === 'words' ? node.text : `<${node.kind}>`;
    const words = node.children.map(wordsOf).join('');
    return ['p', 'br'].includes(node.tag) ? `${words} ` : `<${node.tag}>${words}`;
  };
  return spaced(nodesOf(text).map(wordsOf).join(''));
};
const spaced = (text: string): string => text.replaceAll(/\s+/g, ' ').trim();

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
  [`[![a log](image:${ID})](https://example.org)`, '<p><img src="a.png" alt="a log"></p>'],
  [
    '![a](https://example.org/a.png)',
    '<p><a href="https://example.org/a.png"><em>Picture at example.org: a</em></a></p>',
  ],
  ['![](my%20log.png)', '<p><em>Picture not included: my log.png</em></p>'],
])('%j is formatted', (markdown, html) => {
  expect(shown(markdown)).toBe(html);
});

test.each(['1000000.', '1)', '-', '*', '+', '- -', '1. 2.', '1990.\n1991.', '>', '>>', '#'])(
  '%j is shown as text instead of an empty block, and listed as it was typed',
  (typed) => {
    expect(shown(typed)).toBe(`<p>${escapeCardHtml(typed).replace('\n', '<br>')}</p>`);
    expect(cardSideToPlainText(typed, 'markdown')).toBe(spaced(typed));
  },
);

test.each([
  ['86400.\nThat’s a day.', '<p>86400.</p><p>That’s a day.</p>'],
  ['**So:**\r\n\r\n86400. <br>', '<p><strong>So:</strong></p><p>86400. <br></p>'],
  ['1.\n2. b', '<ol><li></li><li>b</li></ol>'],
  ['1.\n   a', '<ol><li>a</li></ol>'],
  [`- ![](image:${ID})`, '<ul><li><img src="a.png" alt=""></li></ul>'],
  ['- A.&nbsp;', `<ul><li style="list-style-type:'A. '"></li></ul>`],
])('in %j, a list is only a list if one of its items shows something', (markdown, html) => {
  expect(shown(markdown)).toBe(html);
});

test('an address is shown, listed and searched exactly as it was typed', () => {
  const piece = fc.constantFrom('a', '/', '_b_', '%20', '%C3%A9', 'é', '?c=1', '&d', '#e', '/' + 'f'.repeat(50), '~g');
  const address = fc
    .tuple(fc.constantFrom('http://', 'https://', 'https://www.'), fc.array(piece))
    .map(([scheme, pieces]) => `${scheme}example.com/${pieces.join('')}z`);
  fc.assert(
    fc.property(address, (typed) => {
      expect(read(`See ${typed} or`)).toBe(`See <a>${typed} or`);
      expect(cardSideToPlainText(`See ${typed} or`, 'markdown')).toBe(`See ${typed} or`);
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('a stored plain card reads as it always did', () => {
  expect(shown('# of nodes: a*b*c <br> $5 or $6', 'front', true, '')).toBe('# of nodes: a*b*c &lt;br&gt; $5 or $6');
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
  [`{{c1::![](image:${ID})}}`, '<p>[…]</p>', '<p><img src="a.png" alt=""></p>'],
])('the gap of %j is hidden and then shown', (markdown, hidden, filled) => {
  expect([shown(markdown, 1, false), shown(markdown, 1, true)]).toEqual([hidden, filled]);
});

const signs = [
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
const texts = (...more: string[]) =>
  fc.array(fc.constantFrom(...signs, ...more), { maxLength: 24, size: 'max' }).map((parts) => parts.join(''));
const laws = { seed: 1, numRuns: 500 };

test('escaped words show as they were typed', () => {
  fc.assert(
    fc.property(texts(), (text) => void expect(read(escapeMarkdown(text))).toBe(spaced(text))),
    { ...laws, examples: [['---\t']] },
  );
});

test('a text that is shown without the parser would look the same with it', () => {
  const short = fc.array(fc.constantFrom(...signs, 'a', 'a ', 'a\n'), { maxLength: 6 }).map((parts) => parts.join(''));
  fc.assert(
    fc.property(short, (text) => void (hasMarkdownSyntax(text) || expect(read(text)).toBe(spaced(text)))),
    { ...laws, numRuns: 5000 },
  );
});

test('a plain card keeps its gaps and its code when it becomes Markdown', () => {
  expect(plainTextToMarkdown('a*b `c*d`\n```sh\ne*f\n```\n# g')).toBe('a\\*b `c*d`\n```sh\ne*f\n```\n\\# g');
  fc.assert(
    fc.property(texts('{{c1::', '{{c2::', '}}', '::', '```\n'), (text) => {
      expect(findClozeNumbers(plainTextToMarkdown(text))).toEqual(findClozeNumbers(text));
    }),
    laws,
  );
});

test('no text shows a hidden word, leaves a mark of a gap, or links to anything but the web', () => {
  const around = texts('```\n', '$$', '](', '![', 'https://a.b/', 'javascript:', '|-|\n', '\u2e20', '<a:b>');
  fc.assert(
    fc.property(around, around, around, fc.boolean(), (before, inside, after, isShown) => {
      const runs = [before, isShown ? `secret${inside}` : ' ', after].map((text, index) => ({
        text,
        isCloze: index === 1,
      }));
      const nodes = parseCardMarkdown(runs, isShown);
      expect(JSON.stringify(nodes)).not.toMatch(/[\u2e20\u2e21]/);
      for (const node of flat(nodes)) if ('href' in node) expect(node.href).toMatch(/^https?:\/\//);
      expect(shown(`${before}{{c1::secret${inside.replaceAll(':', '')}}}${after}`, 1, false)).not.toContain('secret');
    }),
    laws,
  );
});

test.each([
  ['How does **cache-aside** read `a*b_`?', 'How does cache-aside read a*b_?'],
  [`# Title\n- [a *b*](https://example.org/(c))\n> ![](image:${ID})`, 'Title a b [picture]'],
  ['| a | b |\n|---|:-:|\n| snake_case | 2*3 \\* &lt; |', 'a b snake_case 2*3 * <'],
  ['```sh\nrm *\n```\n$x_1$ or $5 <b>c</b>', 'rm * x_1 or $5 c'],
])('lists and the search see plain words in %j', (markdown, words) => {
  expect(cardSideToPlainText(markdown, 'markdown')).toBe(words);
  expect(cardSideToPlainText(markdown, '')).toBe(markdown);
});

test.each([
  ['wide tables with short rows', `${'|a'.repeat(250)}\n${'|-'.repeat(250)}\n${'b\n'.repeat(250)}\n`.repeat(26)],
  ['nested emphasis', `${'*a '.repeat(6000)}b${' a*'.repeat(6000)}`],
  ['nested tags', `${'<b>'.repeat(5000)}a${'</b>'.repeat(5000)}`],
  ['nested quotations', `${'>'.repeat(40_000)}a`],
])('%s give no more nodes than the text has characters, and no deep tree', (_, text) => {
  const depthOf = (nodes: readonly CardNode[]): number =>
    nodes.reduce((most, node) => Math.max(most, node.kind === 'element' ? 1 + depthOf(node.children) : 0), 0);
  expect(flat(nodesOf(text)).length).toBeLessThan(text.length);
  expect(depthOf(nodesOf(text))).toBeLessThan(100);
});

test('showing a card reads each of its pieces only a few times, however many gaps and bits of code it has', () => {
  const prompt = Array.from({ length: 3000 }, (_, index) => `{{c${(index % 20) + 1}::x}} \`a\` `).join('');
  const { slice } = String.prototype;
  let slices = 0;
  // oxlint-disable-next-line no-extend-native -- counts steps, because no test asserts a time
  String.prototype.slice = function (this: string, ...range) {
    slices++;
    return slice.apply(this, range);
  };
  try {
    buildCardSides({ id: ownCardId('key', 1), text: { ...emptyCardText, prompt } }, false);
  } finally {
    // oxlint-disable-next-line no-extend-native -- puts the original back
    String.prototype.slice = slice;
  }
  expect(slices).toBeLessThan(prompt.length);
});
