/** Shows a side that is written in Markdown. This file and the parser are loaded with the first such card. */
import { type ComponentChildren, h } from 'preact';
import { useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { looksLikeCode } from '#content/own-cards/looks-like-code.ts';
import { type CardElement, type CardNode, parseCardMarkdown } from '#content/own-cards/markdown-nodes.ts';
import type { TextRun } from '#content/own-cards/own-card-sides.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { classNames } from '#view/ui/styles/class-names.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { detectTextDirection } from '#view/ui/text/direction.ts';
import face from './card-face.module.css';
import { CardImageView } from './card-image.tsx';
import styles from './formatted-text.module.css';
import { Formula, loadFormulas } from './formula.tsx';

interface FormattedTextProps {
  readonly runs: readonly TextRun[];
  readonly isShown: boolean;
  /** The class that sets the size of the type. */
  readonly size: string | undefined;
  readonly renderRun: (run: TextRun) => ComponentChildren;
}

export function FormattedText({ runs, isShown, renderRun, size }: FormattedTextProps) {
  const source = JSON.stringify([isShown, runs]);
  const box = useRef<HTMLDivElement>(null);
  const content = useMemo(() => {
    const nodes = parseCardMarkdown(runs, isShown);
    const show = (node: CardNode): ComponentChildren => {
      if (node.kind === 'words') return renderRun(node);
      if (node.kind === 'image') return <CardImageView key={node.id} id={node.id} description={node.description} />;
      if (node.kind === 'formula') return <Formula runs={node.runs} isBlock={node.isBlock} isShown={isShown} />;
      return elementOf(node, node.children.map(show));
    };
    return nodes.map(show);
  }, [source]);
  useLayoutEffect(() => {
    // If this file arrived after the side had taken the focus, a screen reader has found it empty.
    if (box.current?.parentElement === document.activeElement) announce(spokenText(box.current));
  }, []);
  useLayoutEffect(() => markScrolling(box.current), [source]);
  return (
    <div ref={box} class={classNames(styles.formatted, size)}>
      {content}
    </div>
  );
}

/** Fetches what these cards need, so that a formula is there when its card comes up, even without a network by then. */
export function preloadFormulas(texts: readonly CardText[]): void {
  const hasFormula = (node: CardNode): boolean =>
    node.kind === 'formula' || (node.kind === 'element' && node.children.some(hasFormula));
  const sides = texts.flatMap(({ prompt, answer }) => [prompt, answer]).filter((side) => side.includes('$'));
  if (sides.some((text) => parseCardMarkdown([{ text, isCloze: false }], true).some(hasFormula))) void loadFormulas();
}

/** A formula has its words beside it. */
function spokenText(box: HTMLElement | null): string {
  const copy = box?.cloneNode(true) as HTMLElement | undefined;
  for (const formula of copy?.querySelectorAll('[data-formula]') ?? []) formula.remove();
  return copy?.textContent ?? '';
}

/** Code and formulas say nothing about the language of the sentence around them. */
function proseOf(node: CardNode): string {
  if (node.kind === 'words') return node.text;
  return node.kind === 'element' && !['code', 'pre'].includes(node.tag) ? node.children.map(proseOf).join(' ') : '';
}

/** The lines of a paragraph, without what is marked as code or as a link. */
function unmarkedText(node: CardNode): string {
  if (node.kind === 'words') return node.text;
  if (node.kind !== 'element' || ['code', 'a'].includes(node.tag)) return '…';
  return node.tag === 'br' ? '\n' : node.children.map(unmarkedText).join('');
}

function elementOf(node: CardElement, children: ComponentChildren): ComponentChildren {
  const { tag, href = '', start = 1, align, marker } = node;
  const dir = (): 'ltr' | 'rtl' => detectTextDirection(proseOf(node));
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
    // A heading of a card is no part of the page's outline.
    case 'heading':
      return (
        <p dir={dir()}>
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
        <div class={styles.table} dir={dir()} data-scrolls>
          <table>{children}</table>
        </div>
      );
    case 'p':
      return h(tag, { dir: dir(), class: looksLikeCode(unmarkedText(node)) ? face.typed : undefined }, children);
    case 'li':
      return <li style={marker && { listStyleType: `"${marker} "` }}>{children}</li>;
    case 'ol':
      return (
        <ol dir={dir()} start={start} style={{ '--digits': String(start + node.children.length - 1).length }}>
          {children}
        </ol>
      );
    case 'ul':
    case 'blockquote':
      return h(tag, { dir: dir() }, children);
    case 'code':
      return <code dir="ltr">{children}</code>;
    case 'th':
    case 'td':
      return h(tag, { 'data-align': align }, <span dir={dir()}>{children}</span>);
    default:
      return h(tag, null, children);
  }
}

/** Whatever is wider than the card shows that, and becomes a tab stop, so that the arrow keys can scroll it. */
function markScrolling(box: HTMLElement | null): () => void {
  const mark = (part: Element): void => {
    const hidden = part.scrollWidth - part.clientWidth;
    if (hidden > 1) part.setAttribute('tabindex', '0');
    part.setAttribute('data-scrolls', hidden - Math.abs(part.scrollLeft) > 1 ? 'more' : '');
  };
  const observer = new ResizeObserver((entries) => entries.forEach(({ target }) => mark(target)));
  const onScroll = ({ target }: Event): void => mark(target as Element);
  for (const part of box?.querySelectorAll('[data-scrolls]') ?? []) observer.observe(part);
  box?.addEventListener('scroll', onScroll, true);
  return () => {
    observer.disconnect();
    box?.removeEventListener('scroll', onScroll, true);
  };
}
