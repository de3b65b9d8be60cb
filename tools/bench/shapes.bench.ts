/**
 * Measures how parsing, rendering and exporting scale with the length of the text, for input patterns that have been
 * too slow in the past.
 */
import { parseHtmlSide } from '#optional/card-files/rules/sides/sides.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { type CardText, emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { exportCards } from '#optional/card-files/services/card-export.ts';
import { readGuessedTableCards, readMarkdownText } from '#tests/optional/card-files/support/card-files.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, formatBenchMs } from './measure.ts';

const FILE_CHARACTERS = 1_000_000;

const noop = async (): Promise<undefined> => undefined;
const repeatToLength = (pattern: string, length: number): string => pattern.repeat(length / pattern.length);
/**
 * Builds a text of about `length` characters in which each 40-character chunk has a cloze deletion and inline code. The
 * cloze numbers cycle from 1 to `clozeCount`.
 */
const buildClozeText = (clozeCount: number, length: number): string =>
  Array.from({ length: length / 40 }, (_, index) => `{{c${(index % clozeCount) + 1}::x}} \`a\` `.padEnd(40, 'b')).join(
    '',
  );
const createHtmlWorkload = (pattern: string) => (length: number) =>
  parseHtmlSide(`<b>a</b>${repeatToLength(pattern, length)}`, noop);
const createMarkdownWorkload = (pattern: string) => (length: number) =>
  readMarkdownText(`## Why?\n${repeatToLength(pattern, length)}`);
const buildCardText = (prompt: string, markup: CardText['markup']): CardText => ({ ...emptyCardText, markup, prompt });

function renderPrompt(text: CardText): unknown {
  const { prompt } = buildCardSides({ id: ownCardId('key', 1), text }, true);
  return [
    cardSideToPlainText(text.prompt, text.markup),
    prompt.map(({ kind, runs }) => kind === 'markdown' && parseCardMarkdown(runs, true)),
  ];
}

const exportCardText = (text: CardText): unknown =>
  exportCards(
    listCardVariants(text).map((variant) => ({ id: ownCardId('key', variant), text, concept: '', module: '' })),
    new Map(),
  ).buildFiles(new Map());

/**
 * Each entry is a label, the input's full length in characters, and a function that processes an input of a given
 * length.
 */
const shapes: readonly (readonly [what: string, characters: number, work: (length: number) => unknown])[] = [
  ['reading HTML with List<T>', FILE_CHARACTERS, createHtmlWorkload('List<T> ')],
  ['reading entities', FILE_CHARACTERS, createHtmlWorkload('&amp;')],
  ['reading an HTML table', FILE_CHARACTERS, createHtmlWorkload('<table><tr><td>a<td>b</table>')],
  ['reading tags that are not closed', FILE_CHARACTERS, createHtmlWorkload('<div><b>a')],
  ['reading formulas that are not closed', FILE_CHARACTERS, createHtmlWorkload('\\\\( \\[')],
  [
    'reading continued answer lines',
    FILE_CHARACTERS,
    (length) => readGuessedTableCards(`a\tb\n${repeatToLength('one more line\n', length)}`),
  ],
  [
    'reading a header with spaces',
    FILE_CHARACTERS,
    (length) => readGuessedTableCards(`#${repeatToLength(' ', length)}x\n#html:true\na\tb`),
  ],
  ['reading Markdown with open brackets', FILE_CHARACTERS, createMarkdownWorkload('![[a]( $a `')],
  ['reading Markdown with open comments and fences', FILE_CHARACTERS, createMarkdownWorkload('a <!-- b\n- ```\n')],
  ['reading attributes that are not closed', FILE_CHARACTERS, createHtmlWorkload('<a b="')],
  [
    'showing gaps and code',
    MAX_CARD_CHARACTERS,
    (length) => renderPrompt(buildCardText(buildClozeText(20, length), '')),
  ],
  [
    'showing gaps and code in Markdown',
    MAX_CARD_CHARACTERS,
    (length) => renderPrompt(buildCardText(buildClozeText(20, length), 'markdown')),
  ],
  [
    'showing a run of colons',
    MAX_CARD_CHARACTERS,
    (length) => renderPrompt(buildCardText(`${repeatToLength(':', length)}x`, 'markdown')),
  ],
  [
    'exporting a text with 999 gaps',
    MAX_CARD_CHARACTERS,
    (length) => exportCardText(buildCardText(buildClozeText(999, length), '')),
  ],
];

/**
 * Times each input at a tenth of its length and at its full length. Linear code takes about 10 times as long for the
 * second.
 */
export async function* benchShapes({ effort: { scale } }: BenchContext): AsyncIterable<BenchResult> {
  for (const [what, characters, work] of shapes) {
    const fullLength = Math.round(characters * scale);
    // A warm-up run, so that JIT compilation isn't measured.
    await work(fullLength / 10);
    const shortMs = await measureProcessCpuMs(() => work(fullLength / 10));
    const longMs = await measureProcessCpuMs(() => work(fullLength));
    yield {
      what: `${what}, ${formatRoundedNumber(fullLength / 10)} and ${formatRoundedNumber(fullLength)} characters`,
      measured: `${formatBenchMs(shortMs)}, ${formatBenchMs(longMs)}`,
      budget: 'about 10 times',
    };
  }
}

async function measureProcessCpuMs(work: () => unknown): Promise<number> {
  const startUsage = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(startUsage);
  return (user + system) / 1000;
}
