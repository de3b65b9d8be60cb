import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { FormDraft } from './use-form-draft.ts';

/** Tells the learner that the form opened with an unsaved draft, or that the device can't store the draft. */
export function DraftNotice<Value>({ draft }: { readonly draft: FormDraft<Value> }) {
  if (!draft.isStored) {
    return <Notice tone="bad">This device can’t save your draft, so it will be lost if you close the app.</Notice>;
  }
  if (!draft.wasRestored) return null;
  return (
    <p class="quiet">
      {draft.isChanged ? 'This is your unsaved draft from earlier.' : 'Your draft from earlier is gone.'}
    </p>
  );
}

/** Discards the draft, and then turns into an Undo button until the form is closed or edited. */
export function DiscardButton<Value>({ draft }: { readonly draft: FormDraft<Value> }) {
  const { discarded } = draft;
  const toggle = (): void => {
    if (discarded === undefined) draft.discard();
    else draft.change(discarded);
    announce(discarded === undefined ? 'Draft discarded.' : 'Draft restored.');
  };
  return (
    <Button isDisabled={!draft.isChanged && discarded === undefined} onClick={toggle}>
      {discarded === undefined ? 'Discard' : 'Undo'}
    </Button>
  );
}
