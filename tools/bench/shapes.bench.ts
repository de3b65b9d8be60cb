/** Measures how reading, showing and exporting grow with a text, for the shapes that have once been too slow. */
import { parseHtmlSide } from '#study/card-files/sides.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { type CardText, emptyCardText, listCardVariants } from '#content/own-cards/own-card.ts';
import { exportCards } from '#device/services/cards/card-export.ts';
import { readGuessedTableCards, readMarkdownText } from '#tests/support/card-files.ts';
import type { BenchContext } from './bench-run.ts';
import { formatRoundedNumber, type BenchResult, formatBenchMs } from './measure.ts';

const FILE_CHARACTERS = 1_000_000;

const nothing = async (): Promise<undefined> => undefined;
const filled = (piece: string, length: number): string => piece.repeat(length / piece.length);
const gaps = (count: number, length: number): string =>
  Array.from({ length: length / 40 }, (_, index) => `{{c${(index % count) + 1}::x}} \`a\` `.padEnd(40, 'b')).join('');
const html = (piece: string) => (length: number) => parseHtmlSide(`<b>a</b>${filled(piece, length)}`, nothing);
const markdown = (piece: string) => (length: number) => readMarkdownText(`## Why?\n${filled(piece, length)}`);
const textOf = (prompt: string, markup: CardText['markup']): CardText => ({ ...emptyCardText, markup, prompt });

function show(text: CardText): unknown {
  const { prompt } = buildCardSides({ id: ownCardId('key', 1), text }, true);
  return [
    cardSideToPlainText(text.prompt, text.markup),
    prompt.map(({ kind, runs }) => kind === 'markdown' && parseCardMarkdown(runs, true)),
  ];
}

const exported = (text: CardText): string =>
  exportCards(
    listCardVariants(text).map((part) => ({ id: ownCardId('key', part), text, concept: '', module: '' })),
    new Map(),
  ).buildText(new Map());

const shapes: readonly (readonly [what: string, characters: number, work: (length: number) => unknown])[] = [
  ['reading HTML with List<T>', FILE_CHARACTERS, html('List<T> ')],
  ['reading entities', FILE_CHARACTERS, html('&amp;')],
  ['reading an HTML table', FILE_CHARACTERS, html('<table><tr><td>a<td>b</table>')],
  ['reading tags that are not closed', FILE_CHARACTERS, html('<div><b>a')],
  ['reading formulas that are not closed', FILE_CHARACTERS, html('\\\\( \\[')],
  [
    'reading continued answer lines',
    FILE_CHARACTERS,
    (length) => readGuessedTableCards(`a\tb\n${filled('one more line\n', length)}`),
  ],
  [
    'reading a header with spaces',
    FILE_CHARACTERS,
    (length) => readGuessedTableCards(`#${filled(' ', length)}x\n#html:true\na\tb`),
  ],
  ['reading Markdown with open brackets', FILE_CHARACTERS, markdown('![[a]( $a `')],
  ['reading Markdown with open comments and fences', FILE_CHARACTERS, markdown('a <!-- b\n- ```\n')],
  ['reading attributes that are not closed', FILE_CHARACTERS, html('<a b="')],
  ['showing gaps and code', MAX_CARD_CHARACTERS, (length) => show(textOf(gaps(20, length), ''))],
  ['showing gaps and code in Markdown', MAX_CARD_CHARACTERS, (length) => show(textOf(gaps(20, length), 'markdown'))],
  ['showing a run of colons', MAX_CARD_CHARACTERS, (length) => show(textOf(`${filled(':', length)}x`, 'markdown'))],
  ['exporting a text with 999 gaps', MAX_CARD_CHARACTERS, (length) => exported(textOf(gaps(999, length), ''))],
];

export async function* benchShapes({ effort: { scale } }: BenchContext): AsyncIterable<BenchResult> {
  for (const [what, characters, work] of shapes) {
    const large = Math.round(characters * scale);
    // The first run also compiles the code.
    await work(large / 10);
    const shortMs = await processorMs(() => work(large / 10));
    const longMs = await processorMs(() => work(large));
    yield {
      what: `${what}, ${formatRoundedNumber(large / 10)} and ${formatRoundedNumber(large)} characters`,
      measured: `${formatBenchMs(shortMs)}, ${formatBenchMs(longMs)}`,
      budget: 'about 10 times',
    };
  }
}

async function processorMs(work: () => unknown): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
