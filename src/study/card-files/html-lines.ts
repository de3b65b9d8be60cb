/** Lays the nodes of a field out as a browser would: as lines of words, between blocks such as lists and tables. */
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { escapeMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { type TextStyle, computeTextStyle } from './html-style.ts';
import { restoreExportedCloze } from './html-text.ts';
import { type HtmlElement, type HtmlNode, isBlockTag, isHiddenElement } from './html-tree.ts';
import { escapeLinkUrl, joinRuns, type LineRun } from './markdown-line.ts';

export interface FieldContext {
  /** The id of each picture that was found, by its `src`. */
  readonly images: ReadonlyMap<string, string>;
  /** Without tags for line breaks, those of the text are meant. */
  readonly preservesNewlines: boolean;
  /** A block of code holds nothing but lines, and a cell of a table cannot hold a block of code. */
  readonly within?: 'code' | 'cell';
}

export interface InlineLine {
  readonly kind: 'words';
  readonly runs: readonly LineRun[];
  readonly margin: number;
}

export interface BlockLine {
  readonly kind: 'block';
  readonly element: HtmlElement;
  readonly look: TextStyle;
}

/** `space` separates two paragraphs. */
export type HtmlLine = InlineLine | BlockLine | { readonly kind: 'space' };

const OWN_BLOCK = /^(?:[uo]l|li|table|pre|blockquote|h[1-6]|hr)$/;

export function layOutHtmlLines(
  nodes: readonly HtmlNode[],
  outer: TextStyle,
  field: FieldContext,
): readonly HtmlLine[] {
  const page = new Page(field.preservesNewlines);
  for (const node of nodes) layOut(node, outer, field, page);
  page.endLine();
  return page.lines;
}

/** The lines within a block, whose margins count from its own edge. */
export const layOutBlockLines = ({ element, look }: BlockLine, field: FieldContext): readonly HtmlLine[] =>
  layOutHtmlLines(element.children, { ...look, margin: 0 }, field);

export const isBlankLine = (line: HtmlLine): boolean =>
  line.kind === 'space' || (line.kind === 'words' && line.runs.every(({ text }) => /^[\s\u200b]*$/.test(text)));

/** Collects words into lines, and collapses their white space by the rules of CSS. */
class Page {
  readonly lines: HtmlLine[] = [];
  private runs: LineRun[] = [];
  private margin = 0;
  /** A space that can collapse is dropped at the start of a line, and after another such space. */
  private dropsSpace = true;
  private readonly preservesNewlines: boolean;

  constructor(preservesNewlines: boolean) {
    this.preservesNewlines = preservesNewlines;
  }

  addRun(run: LineRun, { margin }: TextStyle): void {
    if (run.text === '') return;
    this.runs.push(run);
    this.margin = margin;
    this.dropsSpace = false;
  }

  addText(text: string, look: TextStyle): void {
    const { kind, marks, preservedWhitespace } = look;
    const parts = preservedWhitespace !== 'nothing' || this.preservesNewlines ? text.split(/\r\n?|\n/) : [text];
    for (const [index, part] of parts.entries()) {
      if (index > 0) this.breakLine();
      if (preservedWhitespace === 'spaces') this.addRun({ kind, marks, text: part }, look);
      else this.addCollapsed(part.replaceAll(/[ \t\r\n]+/g, ' '), look);
    }
  }

  private addCollapsed(words: string, look: TextStyle): void {
    this.addRun({ kind: look.kind, marks: look.marks, text: this.dropsSpace ? words.replace(/^ /, '') : words }, look);
    if (words.endsWith(' ')) this.dropsSpace = true;
  }

  breakLine(): void {
    this.lines.push({ kind: 'words', runs: this.runs, margin: this.margin });
    this.runs = [];
    this.dropsSpace = true;
  }

  endLine(): void {
    if (this.runs.length > 0) this.breakLine();
  }

  addLine(line: HtmlLine): void {
    this.endLine();
    this.lines.push(line);
  }
}

function layOut(node: HtmlNode, outer: TextStyle, field: FieldContext, page: Page): void {
  if (typeof node === 'string') return page.addText(node, outer);
  if (isHiddenElement(node)) return;
  const { name, attributes, children } = node;
  const look = computeTextStyle(node, outer);
  const whole = wholeRunOf(node, look, field);
  if (whole) return page.addRun(whole, look);
  if (name === 'br') return page.breakLine();
  if (name === 'hr' && attributes['id'] === 'answer') {
    // The back of an exported card repeats its front above this line.
    page.endLine();
    page.lines.length = 0;
    return;
  }
  if (field.within !== 'code' && OWN_BLOCK.test(name)) return page.addLine({ kind: 'block', element: node, look });
  // A text export comes without the rule that kept the spaces of such code.
  if (name === 'code' && outer.kind !== 'code' && extractVerbatimText(children).trim().includes('\n')) {
    return page.addLine({ kind: 'block', element: node, look: { ...look, preservedWhitespace: 'spaces' } });
  }
  const edge = (): void => {
    if (name === 'p') page.addLine({ kind: 'space' });
    else if (isBlockTag(name)) page.endLine();
  };
  edge();
  for (const child of name === 'rt' ? ['(', ...children, ')'] : children) layOut(child, look, field, page);
  edge();
}

/** The run of an element whose children are not laid out: a picture, a formula or the gap of an exported card. */
function wholeRunOf(
  { name, attributes, children }: HtmlElement,
  { kind, marks }: TextStyle,
  field: FieldContext,
): LineRun | undefined {
  const gap = attributes['data-cloze'];
  if (gap !== undefined) return { kind, marks, text: restoreExportedCloze(gap, extractVerbatimText(children)) };
  if (name === 'anki-mathjax') {
    const formula = extractVerbatimText(children).replaceAll(/\s+/g, ' ').trim();
    const sign = attributes['block'] === 'true' ? '$$' : '$';
    return { kind: 'markdown', marks, text: formula && sign + formula + (formula.endsWith('\\') ? ',' : '') + sign };
  }
  if (name !== 'img') return undefined;
  const { src = '', alt = '' } = attributes;
  const id = field.images.get(src);
  const link = isHttpUrl(src)
    ? `![${escapeMarkdown(alt.replaceAll(/[\s{}:]+/g, ' ').trim())}](${escapeLinkUrl(src)})`
    : '';
  return { kind: 'markdown', marks: {}, text: id === undefined ? link : imageMarkdown(id, alt) };
}

export const isHttpUrl = (source: string): boolean => /^https?:\/\//i.test(source);

/** The text of code or of a formula, with its spaces and line breaks but without any marks. */
export function extractVerbatimText(nodes: readonly HtmlNode[]): string {
  const pieces: { readonly text: string }[] = [];
  const breakLine = (): void => void (pieces.at(-1)?.text.endsWith('\n') === false && pieces.push({ text: '\n' }));
  const visit = (node: HtmlNode): void => {
    if (typeof node === 'string') return void pieces.push({ text: node.replaceAll(/\r\n?/g, '\n') });
    if (isHiddenElement(node)) return;
    const gap = node.attributes['data-cloze'];
    if (gap !== undefined)
      return void pieces.push({ text: restoreExportedCloze(gap, extractVerbatimText(node.children)) });
    if (node.name === 'br') pieces.push({ text: '\n' });
    if (isBlockTag(node.name)) breakLine();
    for (const child of node.children) visit(child);
    if (isBlockTag(node.name)) breakLine();
  };
  for (const node of nodes) visit(node);
  return joinRuns(pieces);
}
