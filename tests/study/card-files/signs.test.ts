/** A card shows every sign of its file, or the preview says that it does not. */
import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FileCards } from '#study/card-files/file-card.ts';
import { escapeCardHtml, renderSideHtml } from '#study/card-files/side-html.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { readGuessedTableCards, readMarkdownText } from '#tests/support/card-files.ts';

/** The HTML of each card's answer, without the paragraph around it. */
const answersOf = (read: FileCards | null): readonly string[] =>
  (read?.cards ?? []).map(({ text }) =>
    renderSideHtml(buildCardSides({ id: ownCardId('key', 'front'), text }, true).answer, true, new Map()).replaceAll(
      /<\/?p>/g,
      '',
    ),
  );
const remarksOf = (read: FileCards | null) => read?.remarks.map(({ kind, detail = '' }) => `${kind} ${detail}`.trim());
const HEAD = '| Question | Answer |\n|---|---|\n';
const inCell = (text: string): string => text.replaceAll('|', '\\|');

/** Files of each kind that have one card with this answer, which follows something else in its line. */
const inLine: Readonly<Record<string, (answer: string) => Promise<FileCards | null>>> = {
  labels: (answer) => readMarkdownText(`Q: Why?\nA: ${answer}\n`),
  Obsidian: (answer) => readMarkdownText(`#flashcards\n\nWhy? :: ${answer}\n`),
  tables: (answer) => readMarkdownText(`# Deck\n## Part\n${HEAD}| Why? | ${inCell(answer)} |\n`),
  'one table': (answer) => readGuessedTableCards(`${HEAD}| Why? | ${inCell(answer)} |\n`),
  CSV: (answer) => readGuessedTableCards(`Question,Answer\nWhy?,"${answer.replaceAll('"', '""')}"\n`),
  Anki: (answer) => readGuessedTableCards(`#separator:tab\n#html:true\nWhy?\t<div>${escapeCardHtml(answer)}</div>\n`),
};
const readers: typeof inLine = {
  ...inLine,
  headings: (answer) => readMarkdownText(`## Why?\n\n${answer}\n`),
  Logseq: (answer) => readMarkdownText(`- Why? #card\n\t- ${answer}\n`),
};

async function expectAsTyped(answer: string, kinds = readers): Promise<void> {
  for (const [kind, read] of Object.entries(kinds)) {
    const found = await read(answer);
    expect([answersOf(found), remarksOf(found)], kind).toEqual([[escapeCardHtml(answer)], []]);
  }
}

test.each([
  'When i==n or left==right',
  'a===b or c===d, and x=="a" or y=="b"',
  'if [[ -f $name ]]; then',
  'grep [[:alpha:]] and list[[1]]',
  'In /home/$USER/$HOST.key',
  'PATH=$PATH:$HOME, ${a}${b} and $(a)/$(b)',
  '"$@" or "$*", and df$a+df$b',
  '5$/month or 50$/year',
  '2*3*4, a*b + c*d and x**2 + y**2',
  'SELECT count(*), sum(*)',
  'ls *.* /var/*/log/* src/**/a/**',
  'int *p = a*b',
  'Allow "*" or "*", and *:* /*now*/',
  'In sh, $$ is the PID and $$ stays, unlike $#,$?',
  'Use __init__ and obj.__weakref__',
  'Match \\d+\\.\\d+ in \\\\server\\share or C:\\logs\\*.txt',
  'handlers[i](event), [](){} and [a-z](x|y)',
])('%j keeps its signs in every kind of file', (answer) => expectAsTyped(answer));

test.each(['>', '>= 2', '> 50%', '*', '+ or -', '# begins a comment', '- 1', '---'])(
  '%j begins no block in the middle of a line',
  (answer) => expectAsTyped(answer, inLine),
);

test.each(['1000000.', '1)', '-', '*', '+'])(
  'an answer that is only %j is no empty list in any kind of file',
  (answer) => expectAsTyped(answer),
);

test('the signs between the words of plain text survive in every kind of file', async () => {
  const word = fc.constantFrom('a1', 'x_2', 'HOME9', '7', 'é3');
  const sign = fc.constantFrom(...'*_~=$[]()<>{}|#+-/.,:;!?^%@&"\'', '==', '**', '__', '~~', '[[', ']]', '](', '/$');
  const term = fc.tuple(word, fc.array(fc.tuple(sign, word), { maxLength: 3 })).map((parts) => parts.flat(2).join(''));
  const text = fc.array(term, { minLength: 1, maxLength: 4 }).map((terms) => terms.join(' '));
  await fc.assert(
    fc.asyncProperty(text, (answer) => expectAsTyped(answer)),
    { seed: 1, numRuns: 200 },
  );
});

test.each([
  [
    '**A**tomicity, geh*en*, un**believ**able',
    '<strong>A</strong>tomicity, geh<em>en</em>, un<strong>believ</strong>able',
  ],
  [
    '**a b**/**c d**, (*so*), *.NET* and __it__',
    '<strong>a b</strong>/<strong>c d</strong>, (<em>so</em>), <em>.NET</em> and <strong>it</strong>',
  ],
  ['the $n$th, H$_2$O, $a*b*c$ and 设$x$为', 'the \\(n\\)th, H\\(_2\\)O, \\(a*b*c\\) and 设\\(x\\)为'],
  ['`$A/$B` in 1\\. \\*so\\*, as [here](notes.md)', '<code>$A/$B</code> in 1. *so*, as here'],
  ['==So== and [[nodiscard]]', '==So== and [[nodiscard]]'],
  ['Use\n#pragma', 'Use<br>#pragma'],
  ['A: Atomicity\nC: Consistency', 'A: Atomicity\nC: Consistency'],
  ['a:hover', 'a:hover'],
  ['closure$(\\{q\\})$ in O$(n)$', 'closure\\((\\{q\\})\\) in O\\((n)\\)'],
  ['<span style="text-decoration: line-through">two</span> three', '<s>two</s> three'],
])('%j is formatted as its author meant it', async (answer, html) => {
  expect(answersOf(await readers['headings']!(answer))).toEqual([html]);
});

test.each(['> [!note]', '<!--ID: 17-->', '![[a.png]]', 'TARGET DECK: Ops'])(
  'the marks of Obsidian apply in a file that has %j',
  async (sign) => {
    const read = await readMarkdownText(`${sign}\n\nQ: Why?\nA: ==So==, [[node]]s, 是==共识==算法\n`);
    expect(answersOf(read)).toEqual(['<mark>So</mark>, nodes, 是<mark>共识</mark>算法']);
  },
);

test('a line that begins like another tool’s label stays in its answer, unless the file is that tool’s', async () => {
  const acid = await readMarkdownText(
    'Q: ACID?\nA: Atomicity\nC: Consistency\n\nQ: Refs?\nA: Two\nTags: names that never move',
  );
  expect(answersOf(acid)).toEqual(['Atomicity\nC: Consistency', 'Two\nTags: names that never move']);
  const hashcards = await readMarkdownText('Q: Why?\nA: So\n\nC: [Raft] elects a leader.');
  expect([answersOf(hashcards), remarksOf(hashcards)]).toEqual([['So'], ['noCard']]);
});

test.each(['', '\n', '\r\n\r\n\r\n'])('tables give their rows in a file that ends with %j', async (end) => {
  const read = await readMarkdownText(
    `## Raft\n\n${HEAD}| a | b |\n| c | d |\n\n\n\n## Paxos\n\n${HEAD}| e | f |${end}`,
  );
  expect(answersOf(read)).toEqual(['b', 'd', 'f']);
});

test.each([
  ['`kubectl get pods | wc -l`', '<code>kubectl get pods | wc -l</code>', []],
  ['$|x|$', '\\(|x|\\)', []],
  ['a || b', 'a || b', ['joined']],
])('the bars of %j stay in their cell', async (cell, html, remarks) => {
  const table = `${HEAD}| Why? | ${cell} |\n`;
  for (const read of [await readMarkdownText(`## Part\n${table}`), await readGuessedTableCards(table)]) {
    expect([answersOf(read), remarksOf(read)]).toEqual([[html], remarks]);
  }
  expect(answersOf(await readMarkdownText(`## Which?\nThese:\n\n\n\n${table}`))[0]).toContain(`<td>${html}</td>`);
});

test.each([
  [readMarkdownText, 'Q: Which?\nA: one\nB: two\nC: three\nAnswer: B', 'Which?\nA: one\nB: two\nC: three', 'Which?'],
  [
    readMarkdownText,
    'It ==stops== if i==n or a==b #flashcards',
    'It {{c1::stops}} if i==n or a==b',
    'It {{c1::stops}} if i{{c2::n or a}}b',
  ],
  [readMarkdownText, `${HEAD}| Is \`a | b\` safe? | No |`, 'Is `a | b` safe?', 'Is `a'],
  [readGuessedTableCards, `${HEAD}| Is \`a | b\` safe? | No |`, 'Is `a | b` safe?', 'Is `a'],
  [readGuessedTableCards, `${HEAD}|"Safe"|No|`, '"Safe"', 'Safe'],
])('a question that 25a6339a misread is also known by what it read (%#)', async (read, text, prompt, former) => {
  const [card] = (await read(text))?.cards ?? [];
  expect([card?.text.prompt, card?.formerIdentities?.[0]]).toEqual([prompt, `\n${former}`]);
});

const field = (html: string) => readGuessedTableCards(`#separator:tab\n#html:true\nWhy?\t${html}\n`);
const overlined = (html: string): string => `<span style="text-decoration: overline">${html}</span>`;

test.each([
  ['<input type="checkbox" checked> Raft<br><input type="checkbox"> Gossip', '☑ Raft\n☐ Gossip'],
  ['<input type=radio checked>a <input type=radio>b <input value=3>', '◉a ○b 3'],
  [`${overlined('AB')} or ${overlined(`${overlined('C')}D`)}`, 'A\u0305B\u0305 or C\u033fD\u0305'],
  ['<q>so</q> <span style="text-decoration: underline">far</span>', '“so” <u>far</u>'],
  ['<math><menclose notation=top><mi>A</mi></menclose></math>', '$\\overline{A}$'],
])('%j keeps the signs that a browser draws', async (html, answer) => {
  const read = await field(html);
  expect([read.cards[0]?.text.answer, remarksOf(read)]).toEqual([answer, []]);
});

test.each([
  ['<span style="border-top: 1px solid">A</span>', '“A” with a line above or below'],
  ['<span style="transform: rotate(180deg)">A</span>', '“A” turned or mirrored'],
  ['<font face=Symbol>a</font>', '“a” in a font of symbols'],
  ['<style>.right::before{content:"✓"}</style><p class=right>Raft</p>', '✓ beside “Raft”'],
  ['<pre>2<sup>10</sup></pre>', '“10” raised or lowered'],
  ['<select><option selected>a</select>', 'a list to choose from'],
  [overlined('\\(A\\)'), 'a line above a formula'],
])('%j is named, because a card cannot draw it', async (html, detail) => {
  expect(remarksOf(await field(html))).toEqual([`undrawn ${detail}`]);
});
