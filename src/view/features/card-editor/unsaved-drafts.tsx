import { formatCount } from '#base/plural.ts';
import { parseTags } from '#study/progress/decks/own-card-fields.ts';
import type { Draft } from '#device/services/browser/drafts.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './card-forms.module.css';
import type { OwnCardDraft } from './use-own-card-draft.ts';

interface UnsavedDraftsProps {
  /** Newest first. */
  readonly drafts: readonly Draft<OwnCardDraft>[];
  readonly onChoose: (draft: Draft<OwnCardDraft>) => void;
}

const MAX_PREVIEW_CHARACTERS = 50;

/**
 * Offers to resume cards that were started but not saved. Each offer lists its tags, because the form keeps them in a
 * collapsed section.
 */
export function UnsavedDrafts({ drafts, onChoose }: UnsavedDraftsProps) {
  const [latestOffer, ...earlierOffers] = drafts.map((draft) => {
    const description = describeDraft(draft.restored?.fields);
    return (
      <div class={styles.offer}>
        <p class="quiet">Unsaved draft: {description}</p>
        <Button onClick={() => onChoose(draft)}>
          Continue<span class="hidden-text"> the draft {description}</span>
        </Button>
      </div>
    );
  });
  return (
    <>
      {latestOffer}
      {earlierOffers.length > 0 && (
        <Disclosure summary={formatCount(earlierOffers.length, 'earlier draft')}>
          <div class="stack tight">{earlierOffers}</div>
        </Disclosure>
      )}
    </>
  );
}

/**
 * Quotes the start of a draft's question, or else its answer, and lists its tags. Image Markdown becomes "(picture)".
 */
function describeDraft({ prompt = '', answer = '', tags = '' }: Partial<OwnCardDraft['fields']> = {}): string {
  const text = (prompt.trim() || answer.trim()).replaceAll(/!\[[^[\]\n]*\]\(image:\w+\)/g, '(picture)');
  const description = text === '' ? 'a card without text' : `“${truncate(text)}”`;
  return tags.trim() === '' ? description : `${description}, tagged ${truncate(parseTags(tags).join(', '))}`;
}

function truncate(text: string): string {
  const characters = Array.from(text);
  return characters.length > MAX_PREVIEW_CHARACTERS ? `${characters.slice(0, MAX_PREVIEW_CHARACTERS).join('')}…` : text;
}
