/** Reads a Markdown file piece by piece, because the parser's tokens take far more room than the text. */
import { BlockCollector, LABEL_BEFORE_FENCE } from './file-blocks.ts';
import { parseMarkdownLeaves } from './leaves.ts';

export interface MarkdownFile extends Pick<BlockCollector, 'blocks' | 'comments' | 'openMarks'> {
  readonly frontMatter: string;
  /** Reads some more lines into the fields above, and returns the fraction of the file that has been read. */
  readonly parseNextChunk: () => number;
}

const LINES_AT_ONCE = 2000;

export function openMarkdownFile(text: string): MarkdownFile {
  const lines = linesOf(text);
  const { frontMatter, end } = frontMatterOf(lines);
  const found = new BlockCollector(lines, end);
  const lastCommentEnd = lines.findLastIndex((line) => line.includes('-->'));
  let from = end;
  const readOn = (): number => {
    for (let count = LINES_AT_ONCE; from < lines.length; count *= 2) {
      const to = endOfPiece(lines, from + count);
      const piece = lines
        .slice(from, to)
        .map((line) => line.replace(LABEL_BEFORE_FENCE, ''))
        .join('\n');
      const leaves = parseMarkdownLeaves(`${piece}\n`);
      const endsInComment = to <= lastCommentEnd && piece.lastIndexOf('<!--') > piece.lastIndexOf('-->');
      if (to < lines.length && (leaves.at(-1)?.isOpen || endsInComment)) continue;
      found.addLeaves(leaves, from, to);
      from = to;
      break;
    }
    return Math.min(1, from / lines.length);
  };
  return {
    frontMatter,
    blocks: found.blocks,
    comments: found.comments,
    openMarks: found.openMarks,
    parseNextChunk: readOn,
  };
}

/** A piece ends before a line that begins a block, or at least before one that is in no list and no table. */
function endOfPiece(lines: readonly string[], least: number): number {
  for (let at = least; at < lines.length; at++) {
    const line = lines[at] ?? '';
    const beginsBlock = lines[at - 1]?.trim() === '' || /^#{1,6} /.test(line);
    const isOverdue = at > least + LINES_AT_ONCE && !/\||^[-=]{3}/.test(line);
    if (/^\S/.test(line) && (beginsBlock || isOverdue)) return at;
  }
  return lines.length;
}

const linesOf = (text: string): readonly string[] =>
  text
    // oxlint-disable-next-line no-control-regex -- text that was copied from a terminal may still have its colours
    .replaceAll(/\x1b\[[\d;]*m/g, '')
    .replace(/^\uFEFF+/, '')
    .replaceAll('\0', '')
    .split(/\r?\r?\n|\r/)
    .map(withSpaces);

/** Some web pages give a line with nothing but non-breaking spaces, after which no bullet or label would count. */
function withSpaces(line: string): string {
  if (!line.includes('\u00a0')) return line;
  if (line.trim() === '') return '';
  return line.includes(' ') ? line.replace(/^(\s*(?:[-*+]|#+))\u00a0/, '$1 ') : line.replaceAll(/(\S)\u00a0/g, '$1 ');
}

const MOST_FRONT_MATTER_LINES = 200;

/** `end` is the index of the line after it. A file of cards may begin with a rule too, so every line must look like YAML. */
function frontMatterOf(lines: readonly string[]): { readonly frontMatter: string; readonly end: number } {
  const top = lines.slice(0, MOST_FRONT_MATTER_LINES).map((line) => line.trimEnd());
  const start = top.findIndex((line) => line !== '');
  const last = top.findIndex((line, at) => at > start && /^(?:---|\.\.\.|\+\+\+)$/.test(line));
  const matter = top.slice(start + 1, Math.max(0, last));
  const first = matter.find((line) => line !== '') ?? '';
  const isMatter =
    /^(?:---|\+\+\+)$/.test(top[start] ?? '') &&
    /^(?!(?:Q|Question|Front) ?:)[\p{L}\d_"-]+ ?(?::(?!:)|=)/iu.test(first) &&
    matter.every((line) => /^(?:[\p{L}\d_" -]+[:=]|[\s#[\]-]|$)/u.test(line));
  return isMatter ? { frontMatter: matter.join('\n'), end: last + 1 } : { frontMatter: '', end: 0 };
}
