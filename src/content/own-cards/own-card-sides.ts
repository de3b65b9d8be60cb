/** Turns the text of an own card into what one of its sides shows. The result is data, so the text never becomes HTML. */
import { type ClozeNode, fillClozes, parseClozes } from './clozes.ts';
import { hasMarkdownSyntax, PLAIN_TEXT_CODE_PATTERN } from './markdown-escapes.ts';
import { type CardVariant, getOwnCardVariant } from './own-card-id.ts';
import type { OwnCard } from './own-card.ts';

/** Words that are either all inside the gap that the card asks for, or all outside it. */
export interface TextRun {
  readonly text: string;
  readonly isCloze: boolean;
}

/** A part of a side that is all text, all code within a line, or one block of code, or else a whole side in Markdown. */
export interface SideSegment {
  readonly kind: 'text' | 'code' | 'block' | 'markdown';
  readonly runs: readonly TextRun[];
}

/** The question of a card, with its gaps hidden until `isShown`, and the answer below it. */
export function buildCardSides({ id, text }: Pick<OwnCard, 'id' | 'text'>, isShown: boolean) {
  const part = getOwnCardVariant(id);
  const [prompt, answer] = part === 'back' ? [text.answer, text.prompt] : [text.prompt, text.answer];
  const sideOf = (source: string, runs: readonly TextRun[]): readonly SideSegment[] =>
    text.markup === 'markdown' && hasMarkdownSyntax(source) ? [{ kind: 'markdown', runs }] : stretchesOf(runs);
  return {
    prompt: sideOf(prompt, runsOf(parseClozes(prompt), part, isShown)),
    answer: sideOf(answer, [{ text: answer, isCloze: false }]),
    hasGap: typeof part === 'number',
  };
}

/** A hidden gap keeps only its hint, or a space so that it has a place in the text. */
function runsOf(nodes: readonly ClozeNode[], part: CardVariant, isShown: boolean): readonly TextRun[] {
  return nodes.flatMap((node) => {
    if (typeof node === 'string') return { text: node, isCloze: false };
    if (!node.numbers.some((number) => number === part)) return runsOf(node.children, part, isShown);
    return { text: isShown ? fillClozes(node.children) : node.hint || ' ', isCloze: true };
  });
}

/** Code may contain gaps and gaps may contain code, so the code is looked for in the text of all runs together. */
function stretchesOf(runs: readonly TextRun[]): readonly SideSegment[] {
  const whole = runs.map(({ text }) => text).join('');
  const slice = slicerOf(runs);
  const stretches: SideSegment[] = [];
  const add = (kind: SideSegment['kind'], from: number, to: number) => {
    if (to > from) stretches.push({ kind, runs: slice(from, to) });
  };
  let done = 0;
  for (const { 0: all, groups, index } of whole.matchAll(PLAIN_TEXT_CODE_PATTERN)) {
    const { fence, block, code } = groups ?? {};
    add('text', done, index);
    const start = index + (fence?.length ?? 1);
    add(fence ? 'block' : 'code', start, start + (block ?? code ?? '').length);
    done = index + all.length;
  }
  add('text', done, whole.length);
  return stretches;
}

/** Each slice must lie after the one before it, so that all of them together pass through the runs only once. */
function slicerOf(runs: readonly TextRun[]): (from: number, to: number) => readonly TextRun[] {
  let index = 0;
  let start = 0;
  return (from, to) => {
    const slice: TextRun[] = [];
    for (let run = runs[index]; run !== undefined; run = runs[++index]) {
      const text = run.text.slice(Math.max(0, from - start), to - start);
      if (text !== '') slice.push({ text, isCloze: run.isCloze });
      if (start + run.text.length >= to) break;
      start += run.text.length;
    }
    return slice;
  };
}
