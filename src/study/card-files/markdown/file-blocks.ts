/** Makes the blocks of a Markdown file from its tree, and notes its comments and the marks that are not closed. */
import { MAX_CARD_CHARACTERS } from '#content/own-cards/card-limit.ts';
import { looksLikeQuestion } from '../column-names.ts';
import type { MarkdownBlock } from './block.ts';
import type { MarkdownLeaf } from './leaves.ts';

export interface UnclosedMark {
  readonly number: number;
  readonly text: string;
  readonly mark: '```' | '<!--' | '$$';
}

export class BlockCollector {
  readonly blocks: MarkdownBlock[] = [];
  /** By the number of the block in or below which they stand. */
  readonly comments = new Map<number, string[]>();
  readonly openMarks: UnclosedMark[] = [];
  private readonly lines: readonly string[];
  /** The index of the first line that is in no block yet. */
  private next: number;
  private emptyLines = 0;

  constructor(lines: readonly string[], first: number) {
    this.lines = lines;
    this.next = first;
  }

  /** `leaves` are those of the lines from the index `offset` up to `end`. */
  addLeaves(leaves: readonly MarkdownLeaf[], offset: number, end: number): void {
    for (const leaf of leaves) {
      const items = leaf.items.map((item) => item + offset);
      this.addLinesUpTo(leaf.from + offset);
      this.addLeaf({ ...leaf, from: leaf.from + offset, to: leaf.to + offset, items });
      this.next = leaf.to + offset;
    }
    this.addLinesUpTo(end);
  }

  /** The tree has no leaf for empty lines and items, or for the dashes below the head of a table. */
  private addLinesUpTo(end: number): void {
    for (; this.next < end; this.next++) {
      const source = this.lineAt(this.next);
      if (source === '') this.emptyLines++;
      else this.add(this.next, undefined, { words: /[\p{L}\p{N}]/u.test(source) ? source.trim() : '' });
    }
  }

  private addLeaf(leaf: MarkdownLeaf): void {
    const { kind, from, to, content } = leaf;
    if (kind === 'comment') this.addComment(content);
    else if (kind === 'rule') this.add(from, leaf, { kind });
    else if (kind === 'code') this.addCode(leaf);
    else if (kind === 'paragraph') this.addText(leaf, content);
    else if (kind === 'underlined') this.addUnderlined(leaf);
    else if (kind === 'heading') this.addText(leaf, content, headingOf(leaf));
    else if (kind === 'formula') {
      this.add(from, leaf, { words: content.trim() });
      this.add(from + 1, leaf, { kind: 'code', source: this.lines.slice(from + 1, to).join('\n') });
    } else {
      // To the parser, a table goes on until an empty line. A deck may put its next label right below the last row.
      const words = this.lineAt(from).replace(/^[\s>]+/, '');
      const cells = leaf.cells.map((cell) => withoutComments(cell).text.trim());
      this.addText(leaf, words, words.includes('|') ? { kind, cells } : {});
    }
  }

  private addCode(leaf: MarkdownLeaf): void {
    const source = this.lines.slice(leaf.from, leaf.to).join('\n');
    if (leaf.isOpen) this.addOpenMark(leaf.from, '```');
    const label = LABEL_BEFORE_FENCE.exec(this.lineAt(leaf.from))?.[0] ?? '';
    if (label !== '') this.add(leaf.from, leaf, { source: label.trim(), words: label.trim() });
    this.add(leaf.from, leaf, { kind: 'code', source: source.slice(label.length) });
  }

  private addUnderlined(leaf: MarkdownLeaf): void {
    const { content, level, to } = leaf;
    const isAtStart = this.emptyLines > 0 || this.blocks.at(-1)?.kind !== 'text';
    if (isAtStart && isUnderlinedHeading(leaf, this.blocks.at(-1))) {
      this.addText(leaf, content, { ...headingOf(leaf), source: `${'#'.repeat(level)} ${content}` });
      return;
    }
    this.addText(leaf, content);
    this.add(to - 1, leaf, { kind: level === 2 ? 'rule' : 'text' });
  }

  /** Adds a block for each line of `content`. */
  private addText(leaf: MarkdownLeaf, content: string, own: Partial<MarkdownBlock> = {}): void {
    const { text, comments } = withoutComments(content);
    const typedLines = content.split('\n');
    for (const [at, line] of text.split('\n').entries()) {
      const index = leaf.from + at;
      const typed = typedLines[at]?.trim() ?? '';
      const words = line.trim();
      const source = (own.source ?? this.lineAt(index)).replace(typed, () => words).trimEnd();
      // Obsidian may keep a schedule in a quotation of its own.
      const isEmpty = (words === '' && typed !== '') || words.startsWith('[!sr');
      if (!isEmpty) this.add(index, leaf, { ...own, words, source });
      for (const comment of comments.get(at) ?? []) this.addComment(comment);
      if (blanked(words).includes('<!--')) this.addOpenMark(index, '<!--');
      if (/^(?:[QA]: *)?\$\$$/.test(words)) this.addOpenMark(index, '$$');
    }
  }

  private add(index: number, leaf: MarkdownLeaf | undefined, own: Partial<MarkdownBlock>): void {
    const { items = [], isQuoted = false, from = index } = leaf ?? {};
    const line = this.lineAt(index);
    // The parser keeps a line in an item even without an indent, but its author means it to stand outside.
    const around = index === from ? items : items.filter((item) => indentOf(this.lineAt(item)) < indentOf(line));
    // It also begins no list within a paragraph unless the first number is 1.
    const number = index === from ? undefined : /^\d{1,3}[.)] +/.exec(own.words ?? '')?.[0];
    const marker = items.at(-1) === index || number ? (/[-*+]|\d+[.)]/.exec(line)?.[0] ?? '') : '';
    const words = (own.words ?? '').slice(number?.length ?? 0);
    this.blocks.push({
      kind: 'text',
      number: index + 1,
      source: line,
      level: 0,
      depth: around.length + Number(number !== undefined),
      marker,
      isQuoted: isQuoted && line.includes('>'),
      emptyLinesAbove: this.emptyLines,
      cells: NO_CELLS,
      ...own,
      words,
      maskedText: blanked(words),
    });
    this.emptyLines = 0;
  }

  private addComment(comment: string): void {
    const number = this.blocks.at(-1)?.number ?? 0;
    const known = this.comments.get(number);
    if (known) known.push(comment);
    else this.comments.set(number, [comment]);
  }

  private addOpenMark(index: number, mark: UnclosedMark['mark']): void {
    this.openMarks.push({ number: index + 1, text: this.lineAt(index), mark });
  }

  private lineAt(index: number): string {
    return this.lines[index]?.trimEnd() ?? '';
  }
}

const NO_CELLS: readonly string[] = [];

/** A block of code may begin right after the label of a side, which the parser must then not see. */
export const LABEL_BEFORE_FENCE = /^[QA]: *(?=```|~~~)/;

const indentOf = (line: string): number => (/^[\s>]*/.exec(line)?.[0] ?? '').replaceAll('\t', '    ').length;

/** A heading in a quotation or deep in a list belongs to an answer. */
const headingOf = ({ level, items, isQuoted, content }: MarkdownLeaf): Partial<MarkdownBlock> =>
  isQuoted || items.length > 1 || content === '' ? {} : { kind: 'heading', level };

const LONGEST_UNDERLINED = 100;

/** Decks also end a side with a rule, and often leave out the empty line above it. */
function isUnderlinedHeading({ content, level }: MarkdownLeaf, above: MarkdownBlock | undefined): boolean {
  if (content.includes('\n')) return false;
  if (level === 1 || looksLikeQuestion(content)) return true;
  const isSide = content.length > LONGEST_UNDERLINED || /[.!:;,]$|::|==|^\W*(?:[QA]|Question|Answer)\W*:/.test(content);
  if (isSide || above === undefined) return !isSide;
  const awaitsAnswer =
    above.level > 1 || looksLikeQuestion(above.words) || /^(?:\?\??|\. \. \.|\S+:\W*)$/.test(above.maskedText);
  return !awaitsAnswer;
}

/** The text keeps its number of lines, and each comment is listed under the index of the line where it begins. */
function withoutComments(content: string): { text: string; comments: ReadonlyMap<number, readonly string[]> } {
  const comments = new Map<number, string[]>();
  if (!content.includes('-->')) return { text: content, comments };
  let line = 0;
  let counted = 0;
  const replace = (whole: string, words: string | undefined, end: string | undefined, index: number): string => {
    if (words === undefined || end === '') return whole;
    line += content.slice(counted, index).split('\n').length - 1;
    counted = index;
    const known = comments.get(line);
    if (known) known.push(words);
    else comments.set(line, [words]);
    return whole.replaceAll(/[^\n]/g, '');
  };
  return { text: content.replaceAll(/`[^`\n]+`|<!--([^]*?)(-->|$)/g, replace), comments };
}

const blanked = (words: string): string =>
  words
    .slice(0, MAX_CARD_CHARACTERS)
    .replaceAll(/``[^`]*(?:`[^`]+)*?``|`[^`]+`|\$[^\s$](?:[^$]*[^\s$])?\$(?!\d)/g, ({ length }) => '\0'.repeat(length));
