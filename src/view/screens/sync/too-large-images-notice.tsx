import { useEffect, useState } from 'preact/hooks';
import { collectCardImageIds } from '#study/progress/decks/images-in-use.ts';
import { hasWritingContent, getFieldText, type WritingRow } from '#study/progress/writing/writing.ts';
import { useServices } from '#device/services/services.ts';
import type { TooLargeImage } from '#device/services/sync/sync-service.ts';
import { describeOversizedImages } from '#view/features/sync/sync-error-messages.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import styles from './sync-screen.module.css';

const PICTURES_NAMED = 5;
const LONGEST_NAME = 80;

/** Names the pictures that the storage refuses by their cards, because a picture has no name of its own. */
export function TooLargeImagesNotice({ pictures }: { readonly pictures: readonly TooLargeImage[] }) {
  const { progress } = useServices();
  const [cards, setCards] = useState<readonly WritingRow[]>([]);
  useEffect(() => {
    void progress.rows('ownCard').then((rows) => rows.ok && setCards(rows.value.filter(hasWritingContent)));
  }, [pictures.map(({ id }) => id).join()]);
  return (
    <Notice tone="bad">
      {describeOversizedImages(pictures.length)}
      {pictures.slice(0, PICTURES_NAMED).map(({ id, bytes }) => {
        const card = cards.find((row) => collectCardImageIds([row]).has(id));
        return (
          <p key={id} class={styles.long}>
            An image of {(bytes / 1e6).toFixed(1)} MB{card && ` on the card “${nameOf(card)}”`}
          </p>
        );
      })}
      {pictures.length > PICTURES_NAMED && <p>and {pictures.length - PICTURES_NAMED} more</p>}
    </Notice>
  );
}

/** The beginning of the card's text, in which a picture is replaced by its description. */
function nameOf(card: WritingRow): string {
  const sides = ['prompt', 'answer'].map((side) =>
    getFieldText(card, side)
      .replaceAll(/!\[([^[\]]*)\]\(image:\w+\)/g, '$1')
      .trim(),
  );
  const characters = Array.from(sides.find((side) => side !== '') ?? 'without text');
  return characters.slice(0, LONGEST_NAME).join('') + (characters.length > LONGEST_NAME ? '…' : '');
}
