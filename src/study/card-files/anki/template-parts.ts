/** Reads one side of a template as a browser would, to learn which of its fields are shown, and writes it again in part. */
import { isInvisible } from '../css-declarations.ts';
import { getSelectorKeys, computeElementStyle, type StyleContext } from '../css-rules.ts';
import { isClosedDetails } from '../collapsibles.ts';
import { TEMPLATE_ATTRIBUTE, addEmbeddedStylesheet } from '../html-visibility.ts';
import { type HtmlElement, type HtmlNode, parseHtml, getTextContent } from '../html-tree.ts';
import type { TemplateSegment, FieldReplacement } from './template.ts';

/** An element whose content is not shown at first. A fold needs no script to open. */
export interface HiddenContainer {
  readonly isCollapsible: boolean;
}

/** Text, a field, or an element without content, such as a picture or a line. */
export interface TemplateLeaf {
  readonly pieces: readonly TemplateSegment[];
  readonly field?: FieldReplacement | undefined;
  readonly cover?: HiddenContainer | undefined;
  readonly isAnswerLine?: boolean;
}

type Part =
  | TemplateLeaf
  | { readonly open: readonly TemplateSegment[]; readonly close: string; readonly parts: readonly Part[] };

export interface TemplateParts {
  readonly parts: readonly Part[];
  readonly leaves: readonly TemplateLeaf[];
  readonly styling: StyleContext;
}

/** While the HTML is parsed, each field is its index between two of these. */
const SIGN = '\x1f';
const VOID = /^(?:img|br|hr|input|link|meta|source|wbr|embed|audio|video|iframe|object|svg)$/;

const escaped = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

export function parseTemplateParts(pieces: readonly TemplateSegment[], outer: StyleContext): TemplateParts {
  const html = pieces.map((piece, at) => (typeof piece === 'string' ? piece.replaceAll(SIGN, '') : SIGN + at + SIGN));
  const nodes = parseHtml(html.join(''));
  const styling = addEmbeddedStylesheet(nodes, outer);
  const path: ReadonlySet<string>[] = [...styling.outer];
  const leaves: TemplateLeaf[] = [];
  const piecesIn = (text: string): readonly TemplateSegment[] =>
    text.split(SIGN).map((part, at) => (at % 2 === 0 ? part : (pieces[Number(part)] ?? '')));
  const leafOf = (own: readonly TemplateSegment[], cover?: HiddenContainer, isAnswerLine = false): TemplateLeaf => {
    const leaf = { pieces: own, field: own.find((piece) => typeof piece !== 'string'), cover, isAnswerLine };
    leaves.push(leaf);
    return leaf;
  };
  const visit = (node: HtmlNode, around?: HiddenContainer): readonly Part[] => {
    if (typeof node === 'string') {
      return piecesIn(escaped(node)).flatMap((piece) => (piece === '' ? [] : leafOf([piece], around)));
    }
    const hasField = (): boolean => getTextContent(node).includes(SIGN);
    if (/^(?:script|style|head|title|rp)$/.test(node.name) || (node.name === 'button' && !hasField())) return [];
    path.push(getSelectorKeys(node));
    const isCovered = node.name === 'template' || isInvisible(computeElementStyle(node, path, styling.sheets));
    const isFold = isClosedDetails(node);
    // A summary with a field asks something, and any other only labels its fold.
    const isAsking = node.name === 'summary' && around?.isCollapsible === true && hasField();
    const cover = isAsking ? undefined : (around ?? (isCovered || isFold ? { isCollapsible: !isCovered } : undefined));
    const name = /^(?:button|template|textarea)$/.test(node.name) ? 'div' : node.name;
    const open = piecesIn(openingTag(name, node));
    const close = `</${name}>`;
    const part = VOID.test(name)
      ? leafOf(name === 'br' ? open : [...open, close], cover, name === 'hr' && node.attributes['id'] === 'answer')
      : { open, close, parts: node.children.flatMap((child) => visit(child, cover)) };
    path.pop();
    return [part];
  };
  return { parts: nodes.flatMap((node) => visit(node)), leaves, styling };
}

function openingTag(name: string, { attributes }: HtmlElement): string {
  const kept = Object.entries(attributes).filter(
    ([key]) => /^(?!on)[\w-]+$/.test(key) && !(name === 'hr' && key === 'id'),
  );
  const written = kept.map(([key, value]) => ` ${key}="${escaped(value).replaceAll('"', '&quot;')}"`);
  return `<${name} ${TEMPLATE_ATTRIBUTE}=""${written.join('')}>`;
}

/** The pieces of these leaves, within the elements around them. An element that has lost all its leaves goes too. */
export function serialiseTemplateParts(
  parts: readonly Part[],
  kept: ReadonlyMap<TemplateLeaf, readonly TemplateSegment[]>,
): readonly TemplateSegment[] {
  return parts.flatMap((part) => {
    if ('pieces' in part) return kept.get(part) ?? [];
    const within = serialiseTemplateParts(part.parts, kept);
    return within.length === 0 && part.parts.length > 0 ? [] : [...part.open, ...within, part.close];
  });
}
