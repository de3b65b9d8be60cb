/** Runs in the browser, where it shows notes as Anki would and cards as Quorum does, each in a shadow root of its own. */
import { h, render } from 'preact';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { loadMarkdownRenderer, OwnCardSide } from '#view/features/cards/own-card-side.tsx';
import '#view/ui/styles/base.css';

export type NoteOrCard = { readonly html: string; readonly css: string } | { readonly text: CardText };

/** Takes away the design of both, and leaves a grid whose columns are 10 pixels wide, in lines that never wrap. */
function gridStyles(): string {
  const context = Object.assign(document.createElement('canvas').getContext('2d')!, { font: '100px monospace' });
  const size = 1000 / context.measureText('x').width;
  return `@layer grid {
    *, ::marker { font: ${size}px/20px monospace; letter-spacing: 0; word-spacing: 0; text-transform: none; }
    * { text-align: left; direction: ltr; vertical-align: baseline; position: static; float: none; border: 0; tab-size: 1;
      text-indent: 0; width: auto; min-width: 0; max-width: none; height: auto; margin-block: 0; padding-block: 0; }
    table, thead, tbody, tr, td, th, caption { display: block; }
    .card, li, pre, code, table, td, th, h1, h2, h3, h4, h5, h6, a { margin-inline: 0; padding-inline: 0; }
    ul, ol, blockquote { margin-inline: 0; padding-inline: 40px 0; }
    img, svg { display: none; }
    li { list-style-position: outside; }
  }`.replaceAll(';', ' !important;');
}

async function show(all: readonly NoteOrCard[], ownStyles: string): Promise<void> {
  await loadMarkdownRenderer();
  const grid = gridStyles();
  document.body.replaceChildren();
  for (const [index, shown] of all.entries()) {
    const host = document.body.appendChild(document.createElement('div'));
    host.dataset['shown'] = String(index);
    host.style.width = '100000px';
    const root = host.attachShadow({ mode: 'open' });
    root.innerHTML = '<style></style><style></style><div class="card card1"><div id="qa"></div></div>';
    root.children[0]!.textContent = grid;
    root.children[1]!.textContent = 'css' in shown ? shown.css : ownStyles;
    const side = root.querySelector('#qa')!;
    if ('html' in shown) side.innerHTML = shown.html;
    else {
      const { prompt } = buildCardSides({ id: ownCardId('key', 'front'), text: shown.text }, true);
      render(h(OwnCardSide, { segments: prompt, isShown: true }), side);
    }
  }
}

Object.assign(globalThis, { show });
