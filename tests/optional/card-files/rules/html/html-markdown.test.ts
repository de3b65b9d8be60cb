import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { convertFormulasToTags } from '#optional/card-files/rules/html/formula-tags.ts';
import { parseHtmlSide } from '#optional/card-files/rules/sides/sides.ts';
import { findClozeNumbers } from '#content/own-cards/clozes.ts';

const IMAGE_ID = 'a'.repeat(32);
const parseSide = (html: string) => parseHtmlSide(html, async (name) => (name === 'here.png' ? IMAGE_ID : undefined));

test.each([
  ['<b>Bold </b>and <i>so</i> <s>mutex</s> lease', '**Bold** and *so* ~~mutex~~ lease'],
  ['<b>Note:</b>this, 2*3', '<b>Note:</b>this, 2\\*3'],
  ['<b>spec:</b><div>&nbsp; replicas: 3</div>', '**spec:**\n\u00a0\u00a0replicas: 3'],
  // Releases that don't support lettered lists show these letters after the bullets.
  ['<ol type=A><li>acks=0<li>acks=all</ol>', '- A.\u00a0acks=0\n- B.\u00a0acks=all'],
  [
    '<style>li::before{content:counter(x, lower-alpha)}</style><ul style="list-style:none"><li>One</ul>',
    '- a.\u00a0One',
  ],
  ['--- <b>a/file</b>', '\\--- **a/file**'],
  ['<div class=gutter>1</div><pre>if x:</pre><div class=gutter>2</div><pre>  y</pre>', '```\nif x:\n  y\n```'],
  ['<pre>x<img src=here.png></pre>', `\`\`\`\nx\n\`\`\`\n\n![](image:${IMAGE_ID})`],
  [
    '<table><tr><td><blockquote>5</blockquote><td><code>a<br>b</code></table>',
    '|  |  |\n| --- | --- |\n| 5 | `a`<br>`b` |',
  ],
  ['<p>One</p><p>Two<br># three</p>', 'One\n\nTwo\n\\# three'],
  ['<ol start=3><li><p>Commit</p></li><li>Ask<ul><li>Yes</li></ul></li></ol>', '3. Commit\n4. Ask\n   - Yes'],
  ['<ul><li>Why?</li><ul><li>So</li></ul></ul>', '- Why?\n  - So'],
  [
    '<table><tr><th>a<th>b<tr><td rowspan=2>x|y<td>1<br>2<tr><td>3</table>',
    '| a | b |\n| --- | --- |\n| x\\|y | 1<br>2 |\n|  | 3 |',
  ],
  [
    '<a href="https://a.example/b(c)">Docs</a> <a href="javascript:x()">no</a>',
    '[Docs](https://a.example/b%28c%29) no',
  ],
  ['<pre><code class=language-py>if x:\n  <b>y</b></code></pre>', '```py\nif x:\n  y\n```'],
  ['<style>p.c {font: 9px Courier}</style><p class=c>if x:</p><p class=c>&nbsp; y</p>', '```\nif x:\n  y\n```'],
  ['\\(a_1 &lt; b\\) costs $5\\[x<br>+ y\\]', '$a_1 < b$ costs \\$5$$x + y$$'],
  ['<img src=here.png><img src="https://a.example/b.png">', `![](image:${IMAGE_ID})![](https://a.example/b.png)`],
  ['<b>A</b> {{c1::std:<!-- -->:move}}', '**A** {{c1::std:{{c0::}}:move}}'],
  ['<b>if</b> x:<br>&nbsp;&nbsp;&nbsp; y', '**if** x:\n\u00a0\u00a0\u00a0\u00a0y'],
  ['[latex]{\\bf Prior:} 5\\% of $x_0$\\\\<br>so \\emph{far}[/latex]', '**Prior:** 5% of $x_0$\nso *far*'],
  [
    '[latex]\\begin{itemize}\\item One\\begin{enumerate}\\item \\(y\\)\\end{enumerate}\\end{itemize}[/latex]',
    '- One\n  1. $y$',
  ],
  [
    '[latex]It is<div>\\begin{align*}a &amp;= b\\end{align*}</div>[/latex]',
    'It is $$\\begin{align*}a &= b\\end{align*}$$',
  ],
  ['[latex]{\\bf {{c1::Raft}} wins}[/latex]', '**{{c1::Raft}} wins**'],
  ['<ul><li onclick="for(i=0;i<n;i++){}" title=\'a > <b\'>Paxos</li></ul>', '- Paxos'],
  ['<i>Vec<U></i>, Optional<Input> and a<b or c>d', '<i>Vec\\<U></i>, Optional\\<Input> and a\\<b or c>d'],
  ['<span style="color:green">TCP</span> / <font color=#333>UDP</font>', '<mark>TCP</mark> / UDP'],
  ['<style>.ok{background:rgb(255,255,0)}</style><span class=ok>TCP</span> / UDP', '<mark>TCP</mark> / UDP'],
  ['<math><mfrac><mi>a</mi><msup><mi>b</mi><mn>2</mn></msup></mfrac></math>', '$\\frac{a}{{b}^{2} }$'],
  ['<i><span style="margin-right:1em">noun</span><span>kana</span></i>', '*noun kana*'],
  ['[latex]% To do<br>\\emph{Most} of 5% % why?<br>fail[/latex]', '*Most* of 5% fail'],
  ['[latex] What is learning? [/latex]', 'What is learning?'],
  ['[latex]\\frac{a}{b}[/latex]', '$$\\frac{a}{b}$$'],
])('%j becomes Markdown', async (html, markdown) => {
  expect((await parseSide(html)).markdown?.text).toBe(markdown);
});

test.each([
  'a*b*c<br># of nodes',
  '&nbsp;One<br>&nbsp; two',
  '<div style="margin-left:40px">One<br>two</div>',
  '{{c1:: One}}<br>two',
  '<div>One</div><div><code>two</code></div>',
  '<span style="color: red">$5 or $6</span>',
  'Use `kubectl`<br>&nbsp;&nbsp; twice',
])('%j has no formatting, so it stays plain text', async (html) => {
  expect((await parseSide(html)).markdown).toBeUndefined();
});

test('whatever the tags, no word is lost and the Markdown has the same clozes as the plain text', async () => {
  const tags = ['b', 'i', 'p', 'div', 'ul', 'li', 'table', 'tr', 'td', 'pre', 'code', 'h2', 'blockquote', 'sup'];
  const htmlFragment = fc.constantFrom(
    ...tags.flatMap((tag) => [`<${tag}>`, `</${tag}>`]),
    '<br>',
    '<hr>',
    '*',
    ' ',
    '{{c1::x}}',
    '\\(y\\)',
  );
  await fc.assert(
    fc.property(fc.array(htmlFragment, { maxLength: 12 }), async (fragments) => {
      // Put a unique word, such as `w3w`, after each fragment, to search for in the result.
      const { plain, markdown = plain } = await parseSide(
        fragments.map((fragment, index) => `${fragment}w${index}w`).join(''),
      );
      expect(new Set(markdown.text.match(/w\d+w/g)).size).toBe(fragments.length);
      expect(findClozeNumbers(markdown.text)).toEqual(findClozeNumbers(plain.text));
    }),
    { seed: 1, numRuns: 500 },
  );
});

test('unclosed tags can’t overflow the stack', async () => {
  expect((await parseSide(`${'<b><div>'.repeat(20_000)}deep`)).plain.text).toBe('deep');
});

test('an unclosed formula can’t overflow the stack', () => {
  const html = `\\(${'a'.repeat(15_000_000)}`;
  // Compare with `===`, so that a failure doesn't print 15 million characters.
  expect(convertFormulasToTags(html) === html).toBe(true);
});

test('a table keeps its rows and columns if a cell contains another table', async () => {
  const innerTable = '<table><tr><td>1</td><td>2</td></tr><tr><td>3</td></tr></table>';
  const html = `<table><tr><td>a</td><td>b</td></tr><tr><td>c</td><td>${innerTable}</td></tr></table>`;
  const { markdown } = await parseHtmlSide(html, async () => undefined);
  // Skip the header row and the line of dashes below it.
  expect(markdown?.text.split('\n').slice(2)).toEqual(['| a | b |', '| c | 1 2<br>3 |']);
});
