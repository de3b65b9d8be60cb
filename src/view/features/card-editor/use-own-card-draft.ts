import { computeChecksum } from '#base/checksum.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import type { WritingRow } from '#study/progress/writing/writing.ts';
import { useFormDraft, type FormDraft } from '#view/features/writing/use-form-draft.ts';
import { toEditableText } from './card-draft.ts';

export interface OwnCardDraft {
  /** The form's values. The tags are one space-separated string. */
  readonly fields: Omit<CardText, 'tags'> & { readonly tags: string };
  /**
   * The stored card when the draft was started, or `undefined` for a new card. Saving won't replace a later version,
   * because the learner hasn't seen that one.
   */
  readonly shown: WritingRow | undefined;
}

/** Returns the draft for editing `writing` or, without it, for a new card whose initial text is `start`. */
export function useOwnCardDraft(start: CardText, writing: WritingRow | undefined): FormDraft<OwnCardDraft> {
  const draftKey = writing?.key ?? `new ${computeChecksum(start.prompt + start.answer)}`;
  // Markdown is off until the learner turns it on, because it would swallow the asterisks in `3*5*7`.
  const fields = { ...toEditableText(start), tags: start.tags.join(' ') };
  const isBlank = !writing && start.prompt + start.answer === '';
  // A new card's draft is keyed by its initial text, such as a selection in a lesson, which the learner is unlikely to
  // start from again. So a blank form offers the drafts of all new cards.
  const offerSubjectPrefix = isBlank ? 'ownCard new ' : undefined;
  return useFormDraft<OwnCardDraft>(`ownCard ${draftKey}`, { fields, shown: writing }, { offerSubjectPrefix });
}
