import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { TooLargeImage } from '#optional/sync/worker/sync-types.ts';
import { describeOversizedImages } from './sync-error-messages.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './sync-screen.module.css';

const MAX_LISTED_IMAGES = 5;
const MAX_CARD_LABEL_CHARACTERS = 80;

/** Lists the images that the storage rejected as too large. Images have no names, so each is identified by its card. */
export function TooLargeImagesNotice({ images }: { readonly images: readonly TooLargeImage[] }) {
  const { value: rows = [] } = useProgress(({ progress }) => progress.rows('ownCard'), { kinds: ['ownCard'] });
  const cards = rows.filter(hasWritingContent);
  return (
    <Notice tone="bad">
      {describeOversizedImages(images.length)}
      {images.slice(0, MAX_LISTED_IMAGES).map(({ id, bytes }) => {
        const card = cards.find((row) => collectCardImageIds([row]).has(id));
        return (
          <p key={id} class={styles.long}>
            An image of {(bytes / 1e6).toFixed(1)} MB{card && ` on the card “${getCardLabel(card)}”`}
          </p>
        );
      })}
      {images.length > MAX_LISTED_IMAGES && <p>and {images.length - MAX_LISTED_IMAGES} more</p>}
    </Notice>
  );
}

/**
 * Returns the start of the card's prompt, or of its answer if the prompt is empty. Each image is replaced by its alt
 * text.
 */
function getCardLabel(card: WritingRow): string {
  const sides = ['prompt', 'answer'].map((side) =>
    getFieldText(card, side)
      .replaceAll(/!\[([^[\]]*)\]\(image:\w+\)/g, '$1')
      .trim(),
  );
  const characters = Array.from(sides.find((side) => side !== '') ?? 'without text');
  return (
    characters.slice(0, MAX_CARD_LABEL_CHARACTERS).join('') + (characters.length > MAX_CARD_LABEL_CHARACTERS ? '…' : '')
  );
}
