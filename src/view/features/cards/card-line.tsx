import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { listMarkupNodes } from '#content/text/markup.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { type StudyCard, getCardWording } from '#device/services/cards/study-card.ts';
import { detectTextDirection } from '#view/ui/text/direction.ts';

const LONGEST_LINE = 200;

export function CardLine({ card, row }: { readonly card: StudyCard; readonly row: CardRow | undefined }) {
  const line = formatPromptLine(card, row);
  return <bdi dir={detectTextDirection(line)}>{line}</bdi>;
}

/** The question of a card as plain words for a list, with its hint or "…" in its gap and without links. */
export function formatPromptLine(card: StudyCard, row: CardRow | undefined): string {
  const shown = getCardWording(card, row);
  const pieces =
    'text' in shown
      ? buildCardSides(shown, false).prompt.flatMap(({ kind, runs }) => {
          const words = runs.map(({ text, isCloze }) => (isCloze ? `[${text.trim() || '…'}]` : text));
          if (kind === 'markdown') return cardSideToPlainText(words.join(''), kind);
          return kind === 'block' ? [' ', ...words, ' '] : words;
        })
      : listMarkupNodes(shown.prompt.replaceAll(/ \[@[a-z0-9-]+\]/g, '')).map((node) => {
          if (node.kind === 'blank') return '[…]';
          return 'text' in node ? node.text : '';
        });
  const line = pieces.join('');
  return line.length > LONGEST_LINE ? `${line.slice(0, LONGEST_LINE)}…` : line;
}
