/** Tests that an imported card shows every symbol and punctuation mark in its file, or else that the preview warns. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { FileCards } from '#optional/card-files/rules/file-card.ts';
import { escapeCardHtml, renderSideHtml } from '#optional/card-files/rules/export/side-html.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { readGuessedTableCards, readMarkdownText } from '#tests/optional/card-files/support/card-files.ts';

/** Renders each card's answer as HTML, without the `<p>` tags. */
const renderAnswers = (result: FileCards | null): readonly string[] =>
  (result?.cards ?? []).map(({ text }) =>
    renderSideHtml(buildCardSides({ id: ownCardId('key', 'front'), text }, true).answer, true, new Map()).replaceAll(
      /<\/?p>/g,
      '',
    ),
  );
const formatWarnings = (result: FileCards | null) =>
  result?.remarks.map(({ kind, detail = '' }) => `${kind} ${detail}`.trim());
const TABLE_HEADER = '| Question | Answer |\n|---|---|\n';
const escapePipes = (text: string): string => text.replaceAll('|', '\\|');

/** Each function imports a one-card file in which the answer starts in the middle of a line. Keyed by file format. */
const inlineImporters: Readonly<Record<string, (answer: string) => Promise<FileCards | null>>> = {
  labels: (answer) => readMarkdownText(`Q: Why?\nA: ${answer}\n`),
  Obsidian: (answer) => readMarkdownText(`#flashcards\n\nWhy? :: ${answer}\n`),
  tables: (answer) => readMarkdownText(`# Deck\n## Part\n${TABLE_HEADER}| Why? | ${escapePipes(answer)} |\n`),
  'one table': (answer) => readGuessedTableCards(`${TABLE_HEADER}| Why? | ${escapePipes(answer)} |\n`),
  CSV: (answer) => readGuessedTableCards(`Question,Answer\nWhy?,"${answer.replaceAll('"', '""')}"\n`),
  Anki: (answer) => readGuessedTableCards(`#separator:tab\n#html:true\nWhy?\t<div>${escapeCardHtml(answer)}</div>\n`),
};
/** Adds the formats in which the answer starts its own block. */
const allImporters: typeof inlineImporters = {
  ...inlineImporters,
  headings: (answer) => readMarkdownText(`## Why?\n\n${answer}\n`),
  Logseq: (answer) => readMarkdownText(`- Why? #card\n\t- ${answer}\n`),
};

/** Expects each importer to show the answer exactly as it was typed, without any warning. */
async function expectAnswerUnchanged(answer: string, importers = allImporters): Promise<void> {
  for (const [format, importAnswer] of Object.entries(importers)) {
    const result = await importAnswer(answer);
    expect([renderAnswers(result), formatWarnings(result)], format).toEqual([[escapeCardHtml(answer)], []]);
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
])('%j keeps its symbols in every file format', (answer) => expectAnswerUnchanged(answer));

test.each(['>', '>= 2', '> 50%', '*', '+ or -', '# begins a comment', '- 1', '---'])(
  '%j doesn’t start a Markdown block when it’s in the middle of a line',
  (answer) => expectAnswerUnchanged(answer, inlineImporters),
);

test.each(['1000000.', '1)', '-', '*', '+'])(
  'an answer that’s only %j doesn’t become an empty list in any file format',
  (answer) => expectAnswerUnchanged(answer),
);

test('symbols between the words of plain text survive in every file format', async () => {
  const word = fc.constantFrom('a1', 'x_2', 'HOME9', '7', 'é3');
  const symbol = fc.constantFrom(...'*_~=$[]()<>{}|#+-/.,:;!?^%@&"\'', '==', '**', '__', '~~', '[[', ']]', '](', '/$');
  const term = fc
    .tuple(word, fc.array(fc.tuple(symbol, word), { maxLength: 3 }))
    .map((parts) => parts.flat(2).join(''));
  const text = fc.array(term, { minLength: 1, maxLength: 4 }).map((terms) => terms.join(' '));
  await fc.assert(
    fc.property(text, (answer) => expectAnswerUnchanged(answer)),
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
])('%j is formatted as its author intended', async (answer, html) => {
  expect(renderAnswers(await allImporters['headings']!(answer))).toEqual([html]);
});

test.each(['> [!note]', '<!--ID: 17-->', '![[a.png]]', 'TARGET DECK: Ops'])(
  'Obsidian’s syntax applies in a file that contains %j',
  async (obsidianMarker) => {
    const result = await readMarkdownText(`${obsidianMarker}\n\nQ: Why?\nA: ==So==, [[node]]s, 是==共识==算法\n`);
    expect(renderAnswers(result)).toEqual(['<mark>So</mark>, nodes, 是<mark>共识</mark>算法']);
  },
);

test('a line that looks like another tool’s label stays in the answer, unless the file is in that tool’s format', async () => {
  const acidResult = await readMarkdownText(
    'Q: ACID?\nA: Atomicity\nC: Consistency\n\nQ: Refs?\nA: Two\nTags: names that never move',
  );
  expect(renderAnswers(acidResult)).toEqual(['Atomicity\nC: Consistency', 'Two\nTags: names that never move']);
  const hashcardsResult = await readMarkdownText('Q: Why?\nA: So\n\nC: [Raft] elects a leader.');
  expect([renderAnswers(hashcardsResult), formatWarnings(hashcardsResult)]).toEqual([['So'], ['noCard']]);
});

test.each(['', '\n', '\r\n\r\n\r\n'])('all table rows are read in a file that ends with %j', async (ending) => {
  const result = await readMarkdownText(
    `## Raft\n\n${TABLE_HEADER}| a | b |\n| c | d |\n\n\n\n## Paxos\n\n${TABLE_HEADER}| e | f |${ending}`,
  );
  expect(renderAnswers(result)).toEqual(['b', 'd', 'f']);
});

test.each([
  ['`kubectl get pods | wc -l`', '<code>kubectl get pods | wc -l</code>', []],
  ['$|x|$', '\\(|x|\\)', []],
  ['a || b', 'a || b', ['joined']],
])('the pipe characters in %j stay in their cell', async (cell, html, warnings) => {
  const table = `${TABLE_HEADER}| Why? | ${cell} |\n`;
  for (const result of [await readMarkdownText(`## Part\n${table}`), await readGuessedTableCards(table)]) {
    expect([renderAnswers(result), formatWarnings(result)]).toEqual([[html], warnings]);
  }
  expect(renderAnswers(await readMarkdownText(`## Which?\nThese:\n\n\n\n${table}`))[0]).toContain(`<td>${html}</td>`);
});

test.each([
  [readMarkdownText, 'Q: Which?\nA: one\nB: two\nC: three\nAnswer: B', 'Which?\nA: one\nB: two\nC: three'],
  [readMarkdownText, 'It ==stops== if i==n or a==b #flashcards', 'It {{c1::stops}} if i==n or a==b'],
  [readMarkdownText, `${TABLE_HEADER}| Is \`a | b\` safe? | No |`, 'Is `a | b` safe?'],
  [readGuessedTableCards, `${TABLE_HEADER}| Is \`a | b\` safe? | No |`, 'Is `a | b` safe?'],
  [readGuessedTableCards, `${TABLE_HEADER}|"Safe"|No|`, '"Safe"'],
])('a question keeps the text that only looks like card syntax (%#)', async (readCards, text, prompt) => {
  expect((await readCards(text))?.cards[0]?.text.prompt).toBe(prompt);
});

const readHtmlAnswer = (html: string) => readGuessedTableCards(`#separator:tab\n#html:true\nWhy?\t${html}\n`);
const withOverline = (html: string): string => `<span style="text-decoration: overline">${html}</span>`;

test.each([
  ['<input type="checkbox" checked> Raft<br><input type="checkbox"> Gossip', '☑ Raft\n☐ Gossip'],
  ['<input type=radio checked>a <input type=radio>b <input value=3>', '◉a ○b 3'],
  [`${withOverline('AB')} or ${withOverline(`${withOverline('C')}D`)}`, 'A\u0305B\u0305 or C\u033fD\u0305'],
  ['<q>so</q> <span style="text-decoration: underline">far</span>', '“so” <u>far</u>'],
  ['<math><menclose notation=top><mi>A</mi></menclose></math>', '$\\overline{A}$'],
])('%j keeps the symbols that a browser would draw', async (html, answer) => {
  const result = await readHtmlAnswer(html);
  expect([result.cards[0]?.text.answer, formatWarnings(result)]).toEqual([answer, []]);
});

test.each([
  ['<span style="border-top: 1px solid">A</span>', '“A” with a line above or below'],
  ['<span style="transform: rotate(180deg)">A</span>', '“A” turned or mirrored'],
  ['<font face=Symbol>a</font>', '“a” in a font of symbols'],
  ['<style>.right::before{content:"✓"}</style><p class=right>Raft</p>', '✓ beside “Raft”'],
  ['<pre>2<sup>10</sup></pre>', '“10” raised or lowered'],
  ['<select><option selected>a</select>', 'a list to choose from'],
  [withOverline('\\(A\\)'), 'a line above a formula'],
])('%j gets a warning, because a card can’t draw it', async (html, detail) => {
  expect(formatWarnings(await readHtmlAnswer(html))).toEqual([`undrawn ${detail}`]);
});
