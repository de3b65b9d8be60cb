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
  /** Renders a cloze blank, given the text between its braces. By default, the answer is revealed and highlighted. */
  readonly blank?: ((text: string) => ComponentChildren) | undefined;
}

/** Inline text with links, terms and citations. The caller wraps it in a paragraph, heading or label. */
export function Markup({ nodes, blank: renderBlank = renderRevealedBlank }: MarkupProps) {
  const references = useContext(MarkupContext);
  return <>{renderNodes(nodes, { references, blank: renderBlank })}</>;
}

const renderRevealedBlank = (text: string) => <b class={styles.filled}>{preventUnitBreaks(text)}</b>;

/** Renders a cloze blank with its answer hidden. */
export const renderHiddenBlank = () => (
  <span class={styles.gap}>
    <span class="hidden-text">blank</span>
  </span>
);

interface RenderOptions {
  readonly references: MarkupReferences;
  readonly blank: (text: string) => ComponentChildren;
}

function renderNodes(nodes: readonly MarkupNode[], options: RenderOptions): VNode[] {
  const isVisibleCitation = (node: MarkupNode): boolean =>
    node.kind === 'citation' && options.references.numberOf(node.source) !== undefined;
  return nodes
    .map((node, index) => trimBeforeCitation(node, nodes[index - 1], nodes[index + 1], isVisibleCitation))
    .map((node, index) => <Fragment key={index}>{renderNode(node, options)}</Fragment>);
}

/**
 * Removes the space before a citation, so that its number directly follows the text that it supports. Between two
 * citations it leaves a no-break space, because their numbers would otherwise run together.
 */
function trimBeforeCitation(
  node: MarkupNode,
  previous: MarkupNode | undefined,
  next: MarkupNode | undefined,
  isVisibleCitation: (node: MarkupNode) => boolean,
): MarkupNode {
  if (node.kind !== 'text' || next?.kind !== 'citation') return node;
  const text = node.text.trimEnd();
  return { ...node, text: text === '' && previous && isVisibleCitation(previous) ? '\u00a0' : text };
}

function renderNode(node: MarkupNode, options: RenderOptions): ComponentChildren {
  switch (node.kind) {
    case 'text':
      return preventUnitBreaks(node.text);
    case 'code':
      // `data-identifier` marks a single word with a hyphen or a slash, such as `--keys-only`.
      return (
        <code data-identifier={/^\S*$/.test(node.text) && /[-/]/.test(node.text) ? '' : undefined}>{node.text}</code>
      );
    case 'strong':
      return <strong>{renderNodes(node.children, options)}</strong>;
    case 'emphasis':
      return <em>{renderNodes(node.children, options)}</em>;
    case 'link':
      return <a href={node.url}>{renderNodes(node.children, options)}</a>;
    case 'concept':
      return renderConcept(node.concept, renderNodes(node.children, options), options.references);
    case 'section':
      return renderSection(node.section, renderNodes(node.children, options), options.references);
    case 'citation':
      return renderCitation(node.source, options.references);
    case 'blank':
      return options.blank(node.text);
    default:
      return unreachable(node);
  }
}

function renderConcept(conceptId: string, content: VNode[], references: MarkupReferences) {
  return references.concept ? references.concept(conceptId, content) : content;
}

function renderSection(sectionId: string, content: VNode[], { hrefOfSection }: MarkupReferences) {
  return hrefOfSection ? <a href={hrefOfSection(sectionId)}>{content}</a> : content;
}

function renderCitation(sourceId: string, { numberOf, showSource }: MarkupReferences) {
  const number = numberOf(sourceId);
  return (
    number !== undefined && (
      <sup class={styles.citation}>
        <a
          href={`#${sourceAnchor(sourceId)}`}
          aria-label={`Source ${number}`}
          onClick={(event) => showSource?.(sourceId, event)}
        >
          {number}
        </a>
      </sup>
    )
  );
}
