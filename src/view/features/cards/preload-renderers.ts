import { hasFormatting } from '#content/own-cards/markdown-syntax.ts';
import type { StudyCard } from '#study/cards/study-card.ts';
import { loadMarkdownRenderer } from './own-card-side.tsx';

/** Preloads the Markdown and formula renderers if any of these cards need them. */
export async function preloadCardRenderers(cards: Iterable<StudyCard>): Promise<void> {
  const formattedTexts = [...cards].flatMap((card) => ('text' in card && hasFormatting(card.text) ? card.text : []));
  const renderer = formattedTexts.length > 0 ? await loadMarkdownRenderer() : null;
  if (typeof renderer === 'object') renderer?.preloadFormulas(formattedTexts);
}
