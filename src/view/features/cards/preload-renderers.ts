import { hasFormatting } from '#content/own-cards/markdown-escapes.ts';
import type { StudyCard } from '#device/services/cards/study-card.ts';
import { loadMarkdownRenderer } from './own-card-side.tsx';

/** Loads what these cards need to be shown, ahead of their turn. For plain cards that is nothing. */
export async function preloadCardRenderers(cards: Iterable<StudyCard>): Promise<void> {
  const formatted = [...cards].flatMap((card) => ('text' in card && hasFormatting(card.text) ? card.text : []));
  const loaded = formatted.length > 0 ? await loadMarkdownRenderer() : null;
  if (typeof loaded === 'object') loaded?.preloadFormulas(formatted);
}
