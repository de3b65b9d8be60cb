import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { buildDeleteEdit, buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { takeLegacyDraft } from '#device/services/device/drafts.ts';
import { useServices } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { DiscardButton, DraftNotice } from '#view/features/writing/draft-controls.tsx';
import { useFormDraft, type FormDraft } from '#view/features/writing/use-form-draft.ts';
import { checkRequiredSides, checkWordingLength } from './card-draft.ts';
import { SaveRow } from './save-row.tsx';
import { TextField } from './text-field.tsx';
import { useSaveEvents } from './use-save-events.tsx';

interface RewordDialogProps {
  readonly card: DeckCard;
  readonly row: CardRow | undefined;
  /** `saved` is the sentence that tells the learner what was saved, or `null` if nothing was. */
  readonly onClose: (saved: string | null) => void;
}

/** Lets the learner put a card of the course into their own words, and go back to the original. */
export function RewordDialog({ card, row, onClose }: RewordDialogProps) {
  const services = useServices();
  const { save, isSaving, notice } = useSaveEvents();
  const form = useWordingDraft(card, row);
  const { words, wording } = form.value;
  const [advice, setAdvice] = useState('');
  const question = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => question.current?.focus(), []);
  const edit = (change: Partial<typeof words>) => {
    form.change({ wording, words: { ...words, ...change } });
    setAdvice('');
  };
  const close = (saved: string | null) => {
    form.remove();
    onClose(saved);
  };
  const restore = () =>
    save(buildTextsWrittenEvents('wording', wording ? [buildDeleteEdit(wording)] : [], createVersionId(services)), () =>
      close('Original restored.'),
    );
  const submit = () => {
    const prompt = words.prompt.trim();
    const answer = words.answer.trim();
    const error =
      checkRequiredSides({ prompt, answer }, prompt.includes('{{')) ?? checkWordingLength({ prompt, answer });
    if (error !== null) return setAdvice(error);
    if (prompt === card.prompt && answer === (card.answer ?? '')) return row?.reworded ? restore() : close(null);
    const edited = buildWritingEdit(card.id, wording, { prompt, answer, revision: String(getMajorRevision(card)) });
    save(buildTextsWrittenEvents('wording', [edited], createVersionId(services)), () => close('Changes saved.'));
  };
  return (
    <Dialog title="In your words" isOpen onClose={() => onClose(null)}>
      <DraftNotice draft={form} />
      <TextField label="Question" elementRef={question} value={words.prompt} onInput={(prompt) => edit({ prompt })} />
      <TextField label="Answer" value={words.answer} onInput={(answer) => edit({ answer })} />
      {row?.reworded && (
        <Button isDisabled={isSaving} onClick={restore}>
          Restore original
        </Button>
      )}
      {notice}
      <SaveRow statusMessage={advice}>
        <DiscardButton draft={form} />
        <Button variant="go" isDisabled={isSaving} onClick={submit}>
          Save
        </Button>
      </SaveRow>
    </Dialog>
  );
}

interface WordingDraft {
  readonly words: { readonly prompt: string; readonly answer: string };
  /** The wording as it was when the draft began. A version that has arrived since was not seen, so it is not replaced. */
  readonly wording: CardRow['wording'];
}

function useWordingDraft(card: DeckCard, row: CardRow | undefined): FormDraft<WordingDraft> {
  const { prompt, answer = '' } = row?.reworded ?? card;
  const start = { words: { prompt, answer }, wording: row?.wording };
  const older = (): WordingDraft | undefined => {
    const typed = takeLegacyDraft(card.id);
    return typed && { ...start, words: { ...start.words, ...typed } };
  };
  return useFormDraft<WordingDraft>(`wording ${card.id}`, start, { readLegacyDraft: older });
}
