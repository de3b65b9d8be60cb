/**
 * Finds the cards in a chat reply, which has them in code fences with a few sentences before and after. A deck whose
 * answers contain code looks similar, so both the fences and the text around them have to fit.
 */
import { looksLikeQuestion, hasBothSideNames } from './column-names.ts';
import { readHeaders } from './file-headers.ts';
import { hasQuizNames } from './quiz/quiz-names.ts';
import type { ImportWarning } from './import-warning.ts';
import { dropBlankCells, fractionWhere } from './source-rows.ts';

export interface FencedCards {
  /** Every other line is empty, so that the line numbers stay the same. */
  readonly text: string;
  /** One for each line of text that is left out. */
  readonly remarks: readonly ImportWarning[];
}

interface Fence {
  readonly language: string;
  /** The index of the first line inside it, and of the line after the last. */
  readonly from: number;
  readonly to: number;
}

const FENCE = /^\s*(?:`{3,}|~{3,}) ?(\w*)\s*$/;
const MOST_LINES_AROUND = 40;
const SAMPLE_LINES = 200;

/** Returns `null` if the text should be read as a whole. */
export function findFencedCards(text: string): FencedCards | null {
  if (!/```|~~~|[\r\n][[{]/.test(text)) return null;
  const lines = text.split(/\r?\r?\n|\r/);
  const fences = lines.some((line) => FENCE.test(line)) ? fencesIn(lines) : bareJsonIn(lines);
  const sampleOf = ({ from, to }: Fence) => dropBlankCells(lines.slice(from, Math.min(to, from + SAMPLE_LINES)));
  const named = fences.filter((fence) => namesSides(sampleOf(fence)));
  const isNamed = named.length > 0 && named.length >= fences.length / 2;
  const chosen = isNamed ? named : fences.filter((fence) => fences.length === 1 && mayBeCards(fence, sampleOf(fence)));
  const last = chosen.at(-1);
  if (!last || readHeaders(lines).isAnki) return null;
  const isInside = lines.map(() => false);
  for (const { from, to } of chosen) isInside.fill(true, from, to);
  const around = lines.flatMap((words, line) =>
    isInside[line] || FENCE.test(words) || !/[\p{L}\p{N}]/u.test(words) ? [] : { words, line },
  );
  const before = around.filter(({ line }) => line < last.from).map(({ words }) => words);
  const after = around.slice(before.length).map(({ words }) => words);
  if (around.length > MOST_LINES_AROUND || hasOwnCards(before, after, chosen.length)) return null;
  if (!isNamed && !isOnlyProse(before, after)) return null;
  return {
    text: lines.map((line, at) => (isInside[at] ? line : '')).join('\n'),
    remarks: around.map(({ words, line }) => ({ row: { number: line + 1, line, cells: [words] }, kind: 'around' })),
  };
}

/** Fenced Markdown may have code blocks of its own, and a reply that was cut off lacks its last fence. */
function fencesIn(lines: readonly string[]): readonly Fence[] {
  const fences: Fence[] = [];
  let language = '';
  let from = 0;
  let depth = 0;
  for (const [at, line] of lines.entries()) {
    const name = FENCE.exec(line)?.[1]?.toLowerCase();
    if (name === undefined) continue;
    if (depth === 0) [language, from, depth] = [name, at + 1, 1];
    else if (name !== '') depth++;
    else if (--depth === 0) fences.push({ language, from, to: at });
  }
  return depth > 0 ? [...fences, { language, from, to: lines.length }] : fences;
}

/** Selecting a reply with the mouse copies it without its fence. */
function bareJsonIn(lines: readonly string[]): readonly Fence[] {
  const from = lines.findIndex((line) => /^\s*[[{]/.test(line));
  const to = lines.findLastIndex((line) => /^\s*(?:[[\]{}]|".*":)/.test(line)) + 1;
  const hasIntroduction = from > 0 && /^\s*[^\s/]/.test(lines.slice(0, from).join(''));
  return hasIntroduction ? [{ language: 'unfenced', from, to }] : [];
}

/** Whether the lines are a list in JSON, or a table, with names such as "question" and "answer". */
function namesSides(lines: readonly string[]): boolean {
  const start = lines.join('\n').slice(0, 20_000).trim();
  if (!/^[[{]/.test(start)) return hasBothSideNames((lines[0] ?? '').replaceAll('"', '').split(/[,;|\t]/, 100));
  const keys = Array.from(start.matchAll(/"([^"\n]{1,40})"\s*:/g), ([, key = '']) => key.replace(/Text$/, ''));
  const isList = /\[\s*\{|\}\s*\{/.test(start);
  return isList && (hasBothSideNames(keys) || hasQuizNames(keys));
}

function mayBeCards({ language }: Fence, lines: readonly string[]): boolean {
  if (/^(?:json[cl]?|ndjson|[ct]sv|markdown|md)$/.test(language)) return true;
  const areRows = lines.length > 1 && fractionWhere(lines, (line) => /[,;|\t:—]| [-–=>]+ /.test(line)) > 0.5;
  return /^(?:te?xt|plaintext)?$/.test(language) && areRows;
}

/** A reply may well end with a question, such as "Do you want more?". */
function hasOwnCards(before: readonly string[], after: readonly string[], fences: number): boolean {
  const asks = (line: string): boolean => looksLikeQuestion(line.replaceAll('*', ''));
  const isMarked = (line: string): boolean =>
    /\S\t+\S|::|#card|<details|^#.*\?|^\W{0,9}(?:Q|A|Question|Answer|Front|Back)\W{0,2}:/.test(line);
  const isInQuotedCell = before.join('').split('"').length % 2 === 0;
  const all = [...before, ...after];
  const hasMoreSections = [/^# /, /^##/].some((heading) => all.filter((line) => heading.test(line)).length > fences);
  const hasRows = all.filter((line) => ROW.test(line) && !/^\s*[-*#]|[.!?]\s*$/.test(line)).length > 1;
  const hasQuestions = before.some(asks) || after.filter(asks).length > 1;
  return isInQuotedCell || hasMoreSections || hasRows || hasQuestions || all.some(isMarked);
}

const ROW = /\S[,;|]\S| [-–—=>]+ |--/;

const isOnlyProse = (before: readonly string[], after: readonly string[]): boolean =>
  before.length <= 2 &&
  after.length <= 2 &&
  before.every((line) => /[:.!]\s*$/.test(line)) &&
  !after.slice(0, -1).some(looksLikeQuestion) &&
  ![...before, ...after].some((line) => line.startsWith('#') || ROW.test(line));
