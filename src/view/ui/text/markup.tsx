import { Fragment, type ComponentChildren, type VNode } from 'preact';
import { useContext } from 'preact/hooks';
import { unreachable } from '#base/assert.ts';
import type { MarkupNode } from '#content/text/markup.ts';
import { MarkupContext, type MarkupReferences } from './markup-context.ts';
import styles from './markup.module.css';
import { sourceAnchor } from './source-anchor.ts';
import { preventUnitBreaks } from './unit-breaks.tsx';

interface MarkupProps {
  readonly nodes: readonly MarkupNode[];
  /**
   * Draws a gap of a cloze, given the text between its braces. By default the hidden words are shown and highlighted.
   */
  readonly blank?: ((text: string) => ComponentChildren) | undefined;
}

/** Inline text with links, terms and citations. The caller wraps it in a paragraph, heading or label. */
export function Markup({ nodes, blank = shown }: MarkupProps) {
  const references = useContext(MarkupContext);
  return <>{renderAll(nodes, { references, blank })}</>;
}

const shown = (text: string) => <b class={styles.filled}>{preventUnitBreaks(text)}</b>;

/** A gap whose words are hidden. */
export const renderHiddenBlank = () => (
  <span class={styles.gap}>
    <span class="hidden-text">blank</span>
  </span>
);

interface RenderOptions {
  readonly references: MarkupReferences;
  readonly blank: (text: string) => ComponentChildren;
}

function renderAll(nodes: readonly MarkupNode[], options: RenderOptions): VNode[] {
  const isShown = (node: MarkupNode): boolean =>
    node.kind === 'citation' && options.references.numberOf(node.source) !== undefined;
  return nodes
    .map((node, index) => closedUp(node, nodes[index - 1], nodes[index + 1], isShown))
    .map((node, index) => <Fragment key={index}>{renderNode(node, options)}</Fragment>);
}

/**
 * Removes the space before a citation, so that its number directly follows the words that it supports. The space
 * between two citations stays, because their numbers would otherwise run together, but no line may end there.
 */
function closedUp(
  node: MarkupNode,
  before: MarkupNode | undefined,
  after: MarkupNode | undefined,
  isShown: (node: MarkupNode) => boolean,
): MarkupNode {
  if (node.kind !== 'text' || after?.kind !== 'citation') return node;
  const text = node.text.trimEnd();
  return { ...node, text: text === '' && before && isShown(before) ? '\u00a0' : text };
}

function renderNode(node: MarkupNode, options: RenderOptions): ComponentChildren {
  switch (node.kind) {
    case 'text':
      return preventUnitBreaks(node.text);
    case 'code':
      return (
        <code data-identifier={/^\S*$/.test(node.text) && /[-/]/.test(node.text) ? '' : undefined}>{node.text}</code>
      );
    case 'strong':
      return <strong>{renderAll(node.children, options)}</strong>;
    case 'emphasis':
      return <em>{renderAll(node.children, options)}</em>;
    case 'link':
      return <a href={node.url}>{renderAll(node.children, options)}</a>;
    case 'concept':
      return renderConcept(node.concept, renderAll(node.children, options), options.references);
    case 'section':
      return renderSection(node.section, renderAll(node.children, options), options.references);
    case 'citation':
      return renderCitation(node.source, options.references);
    case 'blank':
      return options.blank(node.text);
    default:
      return unreachable(node);
  }
}

function renderConcept(concept: string, words: VNode[], references: MarkupReferences) {
  return references.concept ? references.concept(concept, words) : words;
}

function renderSection(section: string, words: VNode[], { hrefOfSection }: MarkupReferences) {
  return hrefOfSection ? <a href={hrefOfSection(section)}>{words}</a> : words;
}

function renderCitation(source: string, { numberOf, showSource }: MarkupReferences) {
  const number = numberOf(source);
  return (
    number !== undefined && (
      <sup class={styles.citation}>
        <a
          href={`#${sourceAnchor(source)}`}
          aria-label={`Source ${number}`}
          onClick={(click) => showSource?.(source, click)}
        >
          {number}
        </a>
      </sup>
    )
  );
}
