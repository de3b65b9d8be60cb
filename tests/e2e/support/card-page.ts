/** Runs in the browser. Renders notes as Anki would and cards as Quorum does, each in its own shadow root. */
import { h, render } from 'preact';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { loadMarkdownRenderer, OwnCardSide } from '#view/features/cards/own-card-side.tsx';
import '#view/ui/styles/base.css';

export type NoteOrCard = { readonly html: string; readonly css: string } | { readonly text: CardText };

/**
 * Returns CSS that overrides the styling of both notes and cards. It puts the text on a monospace grid with 10 px
 * columns, in lines that never wrap.
 */
function buildGridStyles(): string {
  const context = Object.assign(document.createElement('canvas').getContext('2d')!, { font: '100px monospace' });
  // Scale the 100 px font so that one character is 10 px wide.
  const fontSizePx = 1000 / context.measureText('x').width;
  return `@layer grid {
    *, ::marker { font: ${fontSizePx}px/20px monospace; letter-spacing: 0; word-spacing: 0; text-transform: none; }
    * { text-align: left; direction: ltr; vertical-align: baseline; position: static; float: none; border: 0; tab-size: 1;
      text-indent: 0; width: auto; min-width: 0; max-width: none; height: auto; margin-block: 0; padding-block: 0; }
    table, thead, tbody, tr, td, th, caption { display: block; }
    .card, li, pre, code, table, td, th, h1, h2, h3, h4, h5, h6, a { margin-inline: 0; padding-inline: 0; }
    ul, ol, blockquote { margin-inline: 0; padding-inline: 40px 0; }
    img, svg { display: none; }
    li { list-style-position: outside; }
  }`.replaceAll(';', ' !important;');
}

/** Replaces the page's content with these notes and cards. `rendered-lines.ts` calls it as the global `show`. */
async function showItems(items: readonly NoteOrCard[], appStyles: string): Promise<void> {
  await loadMarkdownRenderer();
  const gridStyles = buildGridStyles();
  document.body.replaceChildren();
  for (const [index, item] of items.entries()) {
    const host = document.body.appendChild(document.createElement('div'));
    host.dataset['shown'] = String(index);
    host.style.width = '100000px';
    const root = host.attachShadow({ mode: 'open' });
    root.innerHTML = '<style></style><style></style><div class="card card1"><div id="qa"></div></div>';
    root.children[0]!.textContent = gridStyles;
    root.children[1]!.textContent = 'css' in item ? item.css : appStyles;
    const side = root.querySelector('#qa')!;
    if ('html' in item) side.innerHTML = item.html;
    else {
      const { prompt } = buildCardSides({ id: ownCardId('key', 'front'), text: item.text }, true);
      render(h(OwnCardSide, { segments: prompt, isShown: true }), side);
    }
  }
}

Object.assign(globalThis, { show: showItems });
