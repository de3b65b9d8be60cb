import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { DeckCard } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { CardRow } from '#study/progress/projections/rows.ts';
import { buildDeleteEdit, buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { getFieldTexts, isWritingDeleted } from '#study/progress/writing/writing.ts';
import { useServices } from '#device/services/services.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { DiscardButton, DraftNotice } from '#view/features/writing/draft-controls.tsx';
import { useFormDraft, type FormDraft } from '#view/features/writing/use-form-draft.ts';
import { checkRequiredSides, checkWordingLength } from './card-draft.ts';
import { SaveRow } from './save-row.tsx';
import { TextField } from '#view/ui/fields/text-field.tsx';
import { useSaveEvents } from './use-save-events.tsx';

interface RewordDialogProps {
  readonly card: DeckCard;
  readonly row: CardRow | undefined;
  /** `savedMessage` tells the learner what was saved. It's `null` if nothing was. */
  readonly onClose: (savedMessage: string | null) => void;
}

/** Lets the learner rewrite a course card in their own words, or restore the original. */
export function RewordDialog({ card, row, onClose }: RewordDialogProps) {
  const services = useServices();
  const { save, isSaving, notice } = useSaveEvents();
  const form = useWordingDraft(card, row);
  const { words: sides, wording: storedWording } = form.value;
  const earlierSides = findDeletedWording(row);
  const [statusMessage, setStatusMessage] = useState('');
  const questionRef = useRef<HTMLTextAreaElement>(null);
  useLayoutEffect(() => questionRef.current?.focus(), []);
  const edit = (change: Partial<typeof sides>) => {
    form.change({ wording: storedWording, words: { ...sides, ...change } });
    setStatusMessage('');
  };
  const close = (savedMessage: string | null) => {
    form.remove();
    onClose(savedMessage);
  };
  const restore = () =>
    save(
      buildTextsWrittenEvents(
        'wording',
        storedWording ? [buildDeleteEdit(storedWording)] : [],
        createVersionId(services),
      ),
      () => close('Original restored.'),
    );
  const submit = () => {
    const prompt = sides.prompt.trim();
    const answer = sides.answer.trim();
    const error =
      checkRequiredSides({ prompt, answer }, prompt.includes('{{')) ?? checkWordingLength({ prompt, answer });
    if (error !== null) return setStatusMessage(error);
    // Saving the course's own text removes the rewording, if there is one.
    if (prompt === card.prompt && answer === (card.answer ?? '')) return row?.reworded ? restore() : close(null);
    const writingEdit = buildWritingEdit(card.id, storedWording, {
      prompt,
      answer,
      revision: String(getMajorRevision(card)),
    });
    save(buildTextsWrittenEvents('wording', [writingEdit], createVersionId(services)), () => close('Changes saved.'));
  };
  return (
    <Dialog title="In your words" isOpen onClose={() => onClose(null)}>
      <DraftNotice draft={form} />
      <TextField
        label="Question"
        elementRef={questionRef}
        value={sides.prompt}
        onInput={(prompt) => edit({ prompt })}
      />
      <TextField label="Answer" value={sides.answer} onInput={(answer) => edit({ answer })} />
      {row?.reworded && (
        <Button isDisabled={isSaving} onClick={restore}>
          Restore original
        </Button>
      )}
      {earlierSides && <Button onClick={() => edit(earlierSides)}>Use your earlier wording</Button>}
      {notice}
      <SaveRow statusMessage={statusMessage}>
        <DiscardButton draft={form} />
        <Button variant="go" isDisabled={isSaving} onClick={submit}>
          Save
        </Button>
      </SaveRow>
    </Dialog>
  );
}

/** Returns the wording that "Restore original" removed, so that the learner can go back to it. */
function findDeletedWording(row: CardRow | undefined): WordingDraft['words'] | undefined {
  if (!row?.wording || !isWritingDeleted(row.wording)) return undefined;
  const { prompt = '', answer = '' } = getFieldTexts({ ...row.wording, deletions: [] });
  return prompt === '' ? undefined : { prompt, answer };
}

interface WordingDraft {
  /** The text in the form. */
  readonly words: { readonly prompt: string; readonly answer: string };
  /**
   * The stored wording when the draft was started. Saving won't replace a later version, because the learner hasn't
   * seen it.
   */
  readonly wording: CardRow['wording'];
}

function useWordingDraft(card: DeckCard, row: CardRow | undefined): FormDraft<WordingDraft> {
  const { prompt, answer = '' } = row?.reworded ?? card;
  const initialDraft = { words: { prompt, answer }, wording: row?.wording };
  return useFormDraft<WordingDraft>(`wording ${card.id}`, initialDraft);
}
