/**
 * Parses one side of a template as a browser would, to find out which fields are visible, and serialises selected parts
 * of it back to HTML.
 */
import { isInvisible } from '#optional/card-files/rules/html/css-declarations.ts';
import { getSelectorKeys, computeElementStyle, type StyleContext } from '#optional/card-files/rules/html/css-rules.ts';
import { isClosedDetails } from '#optional/card-files/rules/sides/collapsibles.ts';
import { TEMPLATE_ATTRIBUTE, addEmbeddedStylesheet } from '#optional/card-files/rules/html/html-visibility.ts';
import {
  type HtmlElement,
  type HtmlNode,
  parseHtml,
  getTextContent,
} from '#optional/card-files/rules/html/html-tree.ts';
import type { TemplateSegment, FieldReplacement } from './template.ts';

/** An element whose content is initially hidden. A collapsible one (`<details>`) opens without a script. */
export interface HiddenContainer {
  readonly isCollapsible: boolean;
}

/** Text, a field, or an element without children, such as an image or a horizontal rule. */
export interface TemplateLeaf {
  /** The segments that make up the leaf's HTML. */
  readonly segments: readonly TemplateSegment[];
  /** The leaf's first field, if any. In an element such as `<img>`, it's inside an attribute. */
  readonly replacement?: FieldReplacement | undefined;
  /** The outermost element that hides this leaf, if any. */
  readonly hiddenBy?: HiddenContainer | undefined;
  /** True for `<hr id=answer>`, which separates the repeated question from the answer. */
  readonly isAnswerDivider?: boolean;
}

/** A node of the tree: a leaf, or an element with its opening tag, closing tag and children. */
type TemplatePart =
  | TemplateLeaf
  | { readonly open: readonly TemplateSegment[]; readonly close: string; readonly parts: readonly TemplatePart[] };

export interface TemplateParts {
  /** The tree's top-level nodes. */
  readonly parts: readonly TemplatePart[];
  /** All of the tree's leaves, in document order. */
  readonly leaves: readonly TemplateLeaf[];
  readonly styling: StyleContext;
}

/** While the HTML is being parsed, each field is replaced with its index between two of these characters. */
const PLACEHOLDER_DELIMITER = '\x1f';
/** Elements that we treat as having no children. */
const LEAF_TAG_PATTERN = /^(?:img|br|hr|input|link|meta|source|wbr|embed|audio|video|iframe|object|svg)$/;

const escapeHtml = (text: string): string =>
  text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;');

export function parseTemplateParts(segments: readonly TemplateSegment[], outerStyling: StyleContext): TemplateParts {
  const htmlChunks = segments.map((segment, index) =>
    typeof segment === 'string'
      ? segment.replaceAll(PLACEHOLDER_DELIMITER, '')
      : PLACEHOLDER_DELIMITER + index + PLACEHOLDER_DELIMITER,
  );
  const nodes = parseHtml(htmlChunks.join(''));
  const styling = addEmbeddedStylesheet(nodes, outerStyling);
  // The selector keys of the element that's being visited and its ancestors, outermost first.
  const elementPath: ReadonlySet<string>[] = [...styling.outer];
  const leaves: TemplateLeaf[] = [];
  // After splitting at the delimiter, every second chunk is the index of a field's segment.
  const resolvePlaceholders = (text: string): readonly TemplateSegment[] =>
    text
      .split(PLACEHOLDER_DELIMITER)
      .map((chunk, index) => (index % 2 === 0 ? chunk : (segments[Number(chunk)] ?? '')));
  const addLeaf = (
    leafSegments: readonly TemplateSegment[],
    hiddenBy?: HiddenContainer,
    isAnswerDivider = false,
  ): TemplateLeaf => {
    const leaf = {
      segments: leafSegments,
      replacement: leafSegments.find((segment) => typeof segment !== 'string'),
      hiddenBy,
      isAnswerDivider,
    };
    leaves.push(leaf);
    return leaf;
  };
  const visit = (node: HtmlNode, outerHiddenBy?: HiddenContainer): readonly TemplatePart[] => {
    if (typeof node === 'string') {
      return resolvePlaceholders(escapeHtml(node)).flatMap((segment) =>
        segment === '' ? [] : addLeaf([segment], outerHiddenBy),
      );
    }
    const hasField = (): boolean => getTextContent(node).includes(PLACEHOLDER_DELIMITER);
    if (/^(?:script|style|head|title|rp)$/.test(node.name) || (node.name === 'button' && !hasField())) return [];
    elementPath.push(getSelectorKeys(node));
    const isHiddenByStyle =
      node.name === 'template' || isInvisible(computeElementStyle(node, elementPath, styling.sheets));
    const isCollapsed = isClosedDetails(node);
    // A summary that contains a field is part of the question. Any other summary is just a label for its `<details>`.
    const isQuestionSummary = node.name === 'summary' && outerHiddenBy?.isCollapsible === true && hasField();
    const hiddenBy = isQuestionSummary
      ? undefined
      : (outerHiddenBy ?? (isHiddenByStyle || isCollapsed ? { isCollapsible: !isHiddenByStyle } : undefined));
    // These elements only matter for their content, so they become plain `<div>`s.
    const name = /^(?:button|template|textarea)$/.test(node.name) ? 'div' : node.name;
    const open = resolvePlaceholders(buildOpeningTag(name, node));
    const close = `</${name}>`;
    const part = LEAF_TAG_PATTERN.test(name)
      ? addLeaf(name === 'br' ? open : [...open, close], hiddenBy, name === 'hr' && node.attributes['id'] === 'answer')
      : { open, close, parts: node.children.flatMap((child) => visit(child, hiddenBy)) };
    elementPath.pop();
    return [part];
  };
  return { parts: nodes.flatMap((node) => visit(node)), leaves, styling };
}

/** Drops event handlers (`on…`) and the ID of an `<hr>`, and marks the element as coming from the template. */
function buildOpeningTag(name: string, { attributes }: HtmlElement): string {
  const keptAttributes = Object.entries(attributes).filter(
    ([key]) => /^(?!on)[\w-]+$/.test(key) && !(name === 'hr' && key === 'id'),
  );
  const attributeStrings = keptAttributes.map(
    ([key, value]) => ` ${key}="${escapeHtml(value).replaceAll('"', '&quot;')}"`,
  );
  return `<${name} ${TEMPLATE_ATTRIBUTE}=""${attributeStrings.join('')}>`;
}

/** Serialises `keptLeaves` inside their enclosing elements. An element is dropped if none of its leaves are kept. */
export function serialiseTemplateParts(
  parts: readonly TemplatePart[],
  keptLeaves: ReadonlyMap<TemplateLeaf, readonly TemplateSegment[]>,
): readonly TemplateSegment[] {
  return parts.flatMap((part) => {
    if ('segments' in part) return keptLeaves.get(part) ?? [];
    const childSegments = serialiseTemplateParts(part.parts, keptLeaves);
    return childSegments.length === 0 && part.parts.length > 0 ? [] : [...part.open, ...childSegments, part.close];
  });
}
