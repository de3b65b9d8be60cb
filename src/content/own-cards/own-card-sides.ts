/**
 * Converts an own card's text to the content of its sides. The result is plain data, so the text never becomes HTML.
 */
import { type ClozeNode, fillClozes, parseClozes } from './clozes.ts';
import { hasMarkdownSyntax, PLAIN_TEXT_CODE_PATTERN } from './markdown-syntax.ts';
import { type CardVariant, getOwnCardVariant } from './own-card-id.ts';
import type { OwnCard } from './own-card.ts';

/**
 * A run of text that's either entirely inside the cloze that the card asks for, or entirely outside it. Other clozes
 * count as ordinary text.
 */
export interface TextRun {
  readonly text: string;
  readonly isCloze: boolean;
}

/** A segment of a side: plain text, inline code, a code block, or else the whole side as Markdown. */
export interface SideSegment {
  readonly kind: 'text' | 'code' | 'block' | 'markdown';
  readonly runs: readonly TextRun[];
}

/**
 * Builds a card's prompt and the answer shown below it. The prompt's clozes stay hidden unless `isRevealed` is true.
 */
export function buildCardSides({ id, text }: Pick<OwnCard, 'id' | 'text'>, isRevealed: boolean) {
  const variant = getOwnCardVariant(id);
  const [prompt, answer] = variant === 'back' ? [text.answer, text.prompt] : [text.prompt, text.answer];
  const buildSide = (source: string, runs: readonly TextRun[]): readonly SideSegment[] =>
    text.markup === 'markdown' && hasMarkdownSyntax(source) ? [{ kind: 'markdown', runs }] : splitIntoSegments(runs);
  return {
    prompt: buildSide(prompt, buildRuns(parseClozes(prompt), variant, isRevealed)),
    answer: buildSide(answer, [{ text: answer, isCloze: false }]),
    hasCloze: typeof variant === 'number',
  };
}

/**
 * Flattens the nodes into runs. Only the clozes with this card's number are hidden, and they keep just their hint.
 * Without a hint, a cloze gets a space, so that it still has a position in the text.
 */
function buildRuns(nodes: readonly ClozeNode[], variant: CardVariant, isRevealed: boolean): readonly TextRun[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return { text: node, isCloze: false };
    if (!node.numbers.some((number) => number === variant)) return buildRuns(node.children, variant, isRevealed);
    return { text: isRevealed ? fillClozes(node.children) : node.hint || ' ', isCloze: true };
  });
}

/**
 * Splits a plain-text side into text, inline code and code blocks. Code can contain clozes and clozes can contain code,
 * so this searches for code in the runs' combined text.
 */
function splitIntoSegments(runs: readonly TextRun[]): readonly SideSegment[] {
  const fullText = runs.map(({ text }) => text).join('');
  const sliceRuns = createRunSlicer(runs);
  const segments: SideSegment[] = [];
  const addSegment = (kind: SideSegment['kind'], from: number, to: number) => {
    if (to > from) segments.push({ kind, runs: sliceRuns(from, to) });
  };
  let offset = 0;
  for (const { 0: match, groups, index } of fullText.matchAll(PLAIN_TEXT_CODE_PATTERN)) {
    const { fence, block, code } = groups ?? {};
    addSegment('text', offset, index);
    // The code starts after the opening fence, or after a single backtick.
    const start = index + (fence?.length ?? 1);
    addSegment(fence ? 'block' : 'code', start, start + (block ?? code ?? '').length);
    offset = index + match.length;
  }
  addSegment('text', offset, fullText.length);
  return segments;
}

/**
 * Returns a function that slices the runs by character offset. Call it with ranges in increasing order, because it
 * makes only one pass over the runs.
 */
function createRunSlicer(runs: readonly TextRun[]): (from: number, to: number) => readonly TextRun[] {
  let runIndex = 0;
  // The offset of `runs[runIndex]` in the combined text.
  let runStart = 0;
  return (from, to) => {
    const slice: TextRun[] = [];
    for (let run = runs[runIndex]; run !== undefined; run = runs[++runIndex]) {
      const text = run.text.slice(Math.max(0, from - runStart), to - runStart);
      if (text !== '') slice.push({ text, isCloze: run.isCloze });
      if (runStart + run.text.length >= to) break;
      runStart += run.text.length;
    }
    return slice;
  };
}
