/** Renders a card side that's written in Markdown. This file and the parser load with the first such card. */
import { type ComponentChildren, h } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { containsFormula, hasFormula } from '#content/own-cards/card-formulas.ts';
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';
import { type CardElement, type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { detectTextDirection } from '#view/ui/text/direction.ts';
import faceStyles from './card-face.module.css';
import { CardImageView } from './card-image.tsx';
import styles from './formatted-text.module.css';
import { Formula, loadFormulas, MissingRendererNote } from '#view/features/formulas/formula.tsx';

interface FormattedTextProps {
  readonly runs: readonly TextRun[];
  /** Whether the clozes are revealed. */
  readonly isShown: boolean;
  /** The CSS class that sets the font size. */
  readonly size: string | undefined;
  /** Renders one run of text, which may be a cloze. */
  readonly renderRun: (run: TextRun) => ComponentChildren;
}

export function FormattedText({ runs, isShown, renderRun, size }: FormattedTextProps) {
  // The runs may be a new array on each render, so compare them by value.
  const contentKey = JSON.stringify([isShown, runs]);
  const containerRef = useRef<HTMLDivElement>(null);
  const content = useMemo(() => {
    const nodes = parseCardMarkdown(runs, isShown);
    const renderNode = (node: CardNode): ComponentChildren => {
      if (node.kind === 'words') return renderRun(node);
      if (node.kind === 'image') return <CardImageView key={node.id} id={node.id} description={node.description} />;
      if (node.kind === 'formula') return <Formula runs={node.runs} isBlock={node.isBlock} isShown={isShown} />;
      return renderElement(node, node.children.map(renderNode));
    };
    return [...nodes.map(renderNode), nodes.some(containsFormula) && <MissingRendererNote />];
  }, [contentKey]);
  useLayoutEffect(() => {
    // If this file loaded after the side was focused, the screen reader found the side empty, so announce its text.
    if (containerRef.current?.parentElement === document.activeElement) announce(getSpokenText(containerRef.current));
  }, []);
  useLayoutEffect(() => trackOverflow(containerRef.current), [contentKey]);
  return (
    <div ref={containerRef} class={classNames(styles.formatted, size)}>
      {content}
    </div>
  );
}

/** Preloads the formula renderer if any of these cards need it, so that it's ready in time. */
export function preloadFormulas(texts: readonly CardText[]): void {
  if (texts.some(hasFormula)) void loadFormulas();
}

/** Returns the text for a screen reader, without the rendered formulas, which each have a spoken version too. */
function getSpokenText(container: HTMLElement | null): string {
  const clone = container?.cloneNode(true) as HTMLElement | undefined;
  for (const formula of clone?.querySelectorAll('[data-formula]') ?? []) formula.remove();
  return clone?.textContent ?? '';
}

/**
 * Returns the text that's used to detect the writing direction. Code and formulas don't indicate the language, so
 * they're skipped.
 */
function getProseText(node: CardNode): string {
  if (node.kind === 'words') return node.text;
  return node.kind === 'element' && !['code', 'pre'].includes(node.tag)
    ? node.children.map(getProseText).join(' ')
    : '';
}

/**
 * Returns a paragraph's text with its line breaks, replacing code, links, formulas and images with "…". It's used to
 * decide whether the paragraph looks like code.
 */
function getTextWithoutCodeOrLinks(node: CardNode): string {
  if (node.kind === 'words') return node.text;
  if (node.kind !== 'element' || ['code', 'a'].includes(node.tag)) return '…';
  return node.tag === 'br' ? '\n' : node.children.map(getTextWithoutCodeOrLinks).join('');
}

function renderElement(node: CardElement, children: ComponentChildren): ComponentChildren {
  const { tag, href = '', start = 1, align, marker } = node;
  const getDirection = (): 'ltr' | 'rtl' => detectTextDirection(getProseText(node));
  switch (tag) {
    case 'br':
    case 'hr':
      return h(tag, null);
    case 'a':
      return (
        <a href={href} target="_blank" rel="noopener noreferrer" dir="auto">
          {children}
        </a>
      );
    // A card's headings shouldn't be part of the page's outline.
    case 'heading':
      return (
        <p dir={getDirection()}>
          <strong class={styles.heading}>{children}</strong>
        </p>
      );
    case 'pre':
      return (
        <pre dir="ltr" translate={false} data-scrolls>
          {children}
        </pre>
      );
    case 'table':
      return (
        <div class={styles.table} dir={getDirection()} data-scrolls>
          <table>{children}</table>
        </div>
      );
    case 'p':
      return h(
        tag,
        { dir: getDirection(), class: looksLikeCode(getTextWithoutCodeOrLinks(node)) ? faceStyles.typed : undefined },
        children,
      );
    case 'li':
      return <li style={marker && { listStyleType: `"${marker} "` }}>{children}</li>;
    case 'ol':
      // `--digits` is the length of the last item's number, which the CSS leaves room for.
      return (
        <ol dir={getDirection()} start={start} style={{ '--digits': String(start + node.children.length - 1).length }}>
          {children}
        </ol>
      );
    case 'ul':
    case 'blockquote':
      return h(tag, { dir: getDirection() }, children);
    case 'code':
      return <code dir="ltr">{children}</code>;
    case 'th':
    case 'td':
      return h(tag, { 'data-align': align }, <span dir={getDirection()}>{children}</span>);
    default:
      return h(tag, null, children);
  }
}

/**
 * Adds a tab stop to each `data-scrolls` element that overflows, so that the arrow keys can scroll it. Also sets that
 * attribute to "more" while there's more to scroll to. Returns a cleanup function.
 */
function trackOverflow(container: HTMLElement | null): () => void {
  const updateAttributes = (element: Element): void => {
    const overflowPx = element.scrollWidth - element.clientWidth;
    if (overflowPx > 1) element.setAttribute('tabindex', '0');
    element.setAttribute('data-scrolls', overflowPx - Math.abs(element.scrollLeft) > 1 ? 'more' : '');
  };
  const observer = new ResizeObserver((entries) => entries.forEach(({ target }) => updateAttributes(target)));
  const onScroll = ({ target }: Event): void => updateAttributes(target as Element);
  for (const element of container?.querySelectorAll('[data-scrolls]') ?? []) observer.observe(element);
  container?.addEventListener('scroll', onScroll, true);
  return () => {
    observer.disconnect();
    container?.removeEventListener('scroll', onScroll, true);
  };
}
