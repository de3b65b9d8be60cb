import { computeChecksum } from '#base/checksum.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import { takeLegacyDraft } from '#device/services/device/drafts.ts';
import { useFormDraft, type FormDraft } from '#view/features/writing/use-form-draft.ts';
import { toEditableText } from './card-draft.ts';

export interface OwnCardDraft {
  readonly fields: Omit<CardText, 'tags'> & { readonly tags: string };
  /** The card as it was when the draft began. A version that has arrived since was not seen, so it is not replaced. */
  readonly shown: WritingRow | undefined;
}

/** The draft of a change to `writing`, or else of a new card that begins as `start`. */
export function useOwnCardDraft(start: CardText, writing: WritingRow | undefined): FormDraft<OwnCardDraft> {
  const name = writing?.key ?? `new ${computeChecksum(start.prompt + start.answer)}`;
  // Nothing is formatted until the learner asks for it, because Markdown would swallow the signs of `3*5*7`.
  const fields = { ...toEditableText(start), tags: start.tags.join(' ') };
  const isBlank = !writing && start.prompt + start.answer === '';
  const older = (): OwnCardDraft | undefined => {
    const typed = takeLegacyDraft(name);
    return typed && { fields: { ...fields, ...typed }, shown: writing };
  };
  // Nobody finds the words again that a card was begun from, so a blank card offers the draft of every new card.
  const offersFrom = isBlank ? 'ownCard new ' : undefined;
  return useFormDraft<OwnCardDraft>(
    `ownCard ${name}`,
    { fields, shown: writing },
    { offerSubjectPrefix: offersFrom, readLegacyDraft: older },
  );
}
