/** Lays out a field's HTML as a browser would: as lines of text between blocks such as lists and tables. */
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { escapeMarkdown } from '#content/own-cards/markdown-escapes.ts';
import { type TextStyle, computeTextStyle } from './html-style.ts';
import { restoreExportedCloze } from './html-text.ts';
import { type HtmlElement, type HtmlNode, isBlockTag, isHiddenElement } from './html-tree.ts';
import { escapeLinkUrl, joinRuns, type LineRun } from './markdown-line.ts';

/** The settings for laying out one field. */
export interface FieldContext {
  /** The ID of each image that was found, by its `src`. */
  readonly images: ReadonlyMap<string, string>;
  /** Whether to treat newlines as line breaks. Set when the HTML has no line-break tags. */
  readonly preservesNewlines: boolean;
  /**
   * `code` inside a code block, which can only hold plain lines. `cell` inside a table cell, which can't hold a code
   * block.
   */
  readonly within?: 'code' | 'cell';
}

/** One line of text, as a sequence of runs that each have uniform formatting. */
export interface InlineLine {
  readonly kind: 'words';
  readonly runs: readonly LineRun[];
  /** The indentation, in spaces. */
  readonly margin: number;
}

/** A list, table, heading or similar element, whose content hasn't been laid out yet. */
export interface BlockLine {
  readonly kind: 'block';
  readonly element: HtmlElement;
  readonly textStyle: TextStyle;
}

/** A `space` line is a paragraph break. */
export type HtmlLine = InlineLine | BlockLine | { readonly kind: 'space' };

/** Elements that become a `BlockLine`, to be converted separately. */
const STRUCTURAL_BLOCK_PATTERN = /^(?:[uo]l|li|table|pre|blockquote|h[1-6]|hr)$/;

export function layOutHtmlLines(
  nodes: readonly HtmlNode[],
  parentStyle: TextStyle,
  context: FieldContext,
): readonly HtmlLine[] {
  const collector = new LineCollector(context.preservesNewlines);
  for (const node of nodes) layOutNode(node, parentStyle, context, collector);
  collector.endLineIfNotEmpty();
  return collector.lines;
}

/** Lays out a block's content, with margins measured from the block's own edge. */
export const layOutBlockLines = ({ element, textStyle }: BlockLine, context: FieldContext): readonly HtmlLine[] =>
  layOutHtmlLines(element.children, { ...textStyle, margin: 0 }, context);

export const isBlankLine = (line: HtmlLine): boolean =>
  line.kind === 'space' || (line.kind === 'words' && line.runs.every(({ text }) => /^[\s\u200b]*$/.test(text)));

/** Collects text into lines, and collapses whitespace according to the rules of CSS. */
class LineCollector {
  readonly lines: HtmlLine[] = [];
  private runs: LineRun[] = [];
  private margin = 0;
  /** Whether the next collapsible space is dropped, as it is at the start of a line or after another such space. */
  private shouldSkipNextSpace = true;
  private readonly preservesNewlines: boolean;

  constructor(preservesNewlines: boolean) {
    this.preservesNewlines = preservesNewlines;
  }

  addRun(run: LineRun, { margin }: TextStyle): void {
    if (run.text === '') return;
    this.runs.push(run);
    this.margin = margin;
    this.shouldSkipNextSpace = false;
  }

  addText(text: string, textStyle: TextStyle): void {
    const { kind, marks, preservedWhitespace } = textStyle;
    const textLines = preservedWhitespace !== 'nothing' || this.preservesNewlines ? text.split(/\r\n?|\n/) : [text];
    for (const [index, textLine] of textLines.entries()) {
      if (index > 0) this.forceLineBreak();
      if (preservedWhitespace === 'spaces') this.addRun({ kind, marks, text: textLine }, textStyle);
      else this.addCollapsed(textLine.replaceAll(/[ \t\r\n]+/g, ' '), textStyle);
    }
  }

  private addCollapsed(text: string, textStyle: TextStyle): void {
    this.addRun(
      { kind: textStyle.kind, marks: textStyle.marks, text: this.shouldSkipNextSpace ? text.replace(/^ /, '') : text },
      textStyle,
    );
    if (text.endsWith(' ')) this.shouldSkipNextSpace = true;
  }

  /** Ends the current line even if it's empty, as `<br>` does. */
  forceLineBreak(): void {
    this.lines.push({ kind: 'words', runs: this.runs, margin: this.margin });
    this.runs = [];
    this.shouldSkipNextSpace = true;
  }

  endLineIfNotEmpty(): void {
    if (this.runs.length > 0) this.forceLineBreak();
  }

  addLine(line: HtmlLine): void {
    this.endLineIfNotEmpty();
    this.lines.push(line);
  }
}

function layOutNode(node: HtmlNode, parentStyle: TextStyle, context: FieldContext, collector: LineCollector): void {
  if (typeof node === 'string') return collector.addText(node, parentStyle);
  if (isHiddenElement(node)) return;
  const { name, attributes, children } = node;
  const textStyle = computeTextStyle(node, parentStyle);
  const atomicRun = buildAtomicRun(node, textStyle, context);
  if (atomicRun) return collector.addRun(atomicRun, textStyle);
  if (name === 'br') return collector.forceLineBreak();
  if (name === 'hr' && attributes['id'] === 'answer') {
    // The back of a card exported from Anki repeats its front above this rule, so discard everything so far.
    collector.endLineIfNotEmpty();
    collector.lines.length = 0;
    return;
  }
  if (context.within !== 'code' && STRUCTURAL_BLOCK_PATTERN.test(name)) {
    return collector.addLine({ kind: 'block', element: node, textStyle });
  }
  // Treat multi-line `<code>` as a block and keep its spaces. Anki's text export omits the CSS that displayed it that
  // way.
  if (name === 'code' && parentStyle.kind !== 'code' && extractVerbatimText(children).trim().includes('\n')) {
    return collector.addLine({
      kind: 'block',
      element: node,
      textStyle: { ...textStyle, preservedWhitespace: 'spaces' },
    });
  }
  const addBoundary = (): void => {
    if (name === 'p') collector.addLine({ kind: 'space' });
    else if (isBlockTag(name)) collector.endLineIfNotEmpty();
  };
  addBoundary();
  // Put ruby annotations, such as furigana, in parentheses.
  for (const child of name === 'rt' ? ['(', ...children, ')'] : children) {
    layOutNode(child, textStyle, context, collector);
  }
  addBoundary();
}

/** Builds the run for an element whose children aren't laid out: an image, a formula or an exported card's cloze. */
function buildAtomicRun(
  { name, attributes, children }: HtmlElement,
  { kind, marks }: TextStyle,
  context: FieldContext,
): LineRun | undefined {
  const clozeText = attributes['data-cloze'];
  if (clozeText !== undefined) {
    return { kind, marks, text: restoreExportedCloze(clozeText, extractVerbatimText(children)) };
  }
  if (name === 'anki-mathjax') {
    const formula = extractVerbatimText(children).replaceAll(/\s+/g, ' ').trim();
    const delimiter = attributes['block'] === 'true' ? '$$' : '$';
    // A final backslash would escape the closing delimiter, so we turn it into `\,` (a thin space).
    return {
      kind: 'markdown',
      marks,
      text: formula && delimiter + formula + (formula.endsWith('\\') ? ',' : '') + delimiter,
    };
  }
  if (name !== 'img') return undefined;
  const { src = '', alt = '' } = attributes;
  const id = context.images.get(src);
  // Braces and colons are removed from the alt text, so that they can't form cloze syntax.
  const webImageMarkdown = isHttpUrl(src)
    ? `![${escapeMarkdown(alt.replaceAll(/[\s{}:]+/g, ' ').trim())}](${escapeLinkUrl(src)})`
    : '';
  return { kind: 'markdown', marks: {}, text: id === undefined ? webImageMarkdown : imageMarkdown(id, alt) };
}

export const isHttpUrl = (source: string): boolean => /^https?:\/\//i.test(source);

/** Returns the text of code or a formula, with its spaces and line breaks but without any formatting. */
export function extractVerbatimText(nodes: readonly HtmlNode[]): string {
  const chunks: { readonly text: string }[] = [];
  const ensureTrailingNewline = (): void => {
    if (chunks.at(-1)?.text.endsWith('\n') === false) chunks.push({ text: '\n' });
  };
  const visit = (node: HtmlNode): void => {
    if (typeof node === 'string') return void chunks.push({ text: node.replaceAll(/\r\n?/g, '\n') });
    if (isHiddenElement(node)) return;
    const clozeText = node.attributes['data-cloze'];
    if (clozeText !== undefined) {
      return void chunks.push({ text: restoreExportedCloze(clozeText, extractVerbatimText(node.children)) });
    }
    if (node.name === 'br') chunks.push({ text: '\n' });
    if (isBlockTag(node.name)) ensureTrailingNewline();
    for (const child of node.children) visit(child);
    if (isBlockTag(node.name)) ensureTrailingNewline();
  };
  for (const node of nodes) visit(node);
  return joinRuns(chunks);
}
