import { formatCount } from '#base/plural.ts';
import { parseTags } from '#study/progress/decks/own-card-fields.ts';
import type { Draft } from '#device/services/device/drafts.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './card-forms.module.css';
import type { OwnCardDraft } from './use-own-card-draft.ts';

interface DraftOffersProps {
  /** The latest comes first. */
  readonly drafts: readonly Draft<OwnCardDraft>[];
  readonly onChoose: (draft: Draft<OwnCardDraft>) => void;
}

const SHOWN_CHARACTERS = 50;

/** Offers the cards that were begun and not saved. Each names its tags, because the form has them in a fold. */
export function UnsavedDrafts({ drafts, onChoose }: DraftOffersProps) {
  const [latest, ...earlier] = drafts.map((draft) => {
    const words = draftWords(draft.restored?.fields);
    return (
      <div class={styles.offer}>
        <p class="quiet">Unsaved draft: {words}</p>
        <Button onClick={() => onChoose(draft)}>
          Continue<span class="hidden-text"> the draft {words}</span>
        </Button>
      </div>
    );
  });
  return (
    <>
      {latest}
      {earlier.length > 0 && (
        <Disclosure summary={formatCount(earlier.length, 'earlier draft')}>
          <div class="stack tight">{earlier}</div>
        </Disclosure>
      )}
    </>
  );
}

function draftWords({ prompt = '', answer = '', tags = '' }: Partial<OwnCardDraft['fields']> = {}): string {
  const text = (prompt.trim() || answer.trim()).replaceAll(/!\[[^[\]\n]*\]\(image:\w+\)/g, '(picture)');
  const words = text === '' ? 'a card without text' : `“${shortened(text)}”`;
  return tags.trim() === '' ? words : `${words}, tagged ${shortened(parseTags(tags).join(', '))}`;
}

function shortened(text: string): string {
  const characters = Array.from(text);
  return characters.length > SHOWN_CHARACTERS ? `${characters.slice(0, SHOWN_CHARACTERS).join('')}…` : text;
}
