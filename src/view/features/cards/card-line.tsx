import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { listMarkupNodes } from '#content/text/markup.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { type StudyCard, getCardWording } from '#study/cards/study-card.ts';
import { detectTextDirection } from '#view/ui/text/direction.ts';

const MAX_LINE_CHARACTERS = 200;

/** A card's question as one line of plain text. */
export function CardLine({ card, row }: { readonly card: StudyCard; readonly row: CardRow | undefined }) {
  const line = formatPromptLine(card, row);
  return <bdi dir={detectTextDirection(line)}>{line}</bdi>;
}

/**
 * Formats a card's question as plain text for a list, truncated to `MAX_LINE_CHARACTERS`. A cloze shows its hint or
 * "…", and links and citations (`[@id]`) are removed.
 */
export function formatPromptLine(card: StudyCard, row: CardRow | undefined): string {
  const wording = getCardWording(card, row);
  const fragments =
    'text' in wording
      ? buildCardSides(wording, false).prompt.flatMap(({ kind, runs }) => {
          const texts = runs.map(({ text, isCloze }) => (isCloze ? `[${text.trim() || '…'}]` : text));
          if (kind === 'markdown') return cardSideToPlainText(texts.join(''), kind);
          return kind === 'block' ? [' ', ...texts, ' '] : texts;
        })
      : listMarkupNodes(wording.prompt.replaceAll(/ \[@[a-z0-9-]+\]/g, '')).map((node) => {
          if (node.kind === 'blank') return '[…]';
          return 'text' in node ? node.text : '';
        });
  const line = fragments.join('');
  return line.length > MAX_LINE_CHARACTERS ? `${line.slice(0, MAX_LINE_CHARACTERS)}…` : line;
}
