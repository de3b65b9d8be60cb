import { useState } from 'preact/hooks';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { CardDialogRequest } from './card-dialog.tsx';

const loadCardDialog = async () => (await import('./card-dialog.tsx')).CardDialog;

/**
 * Lets a screen create, edit or report a card. The screen renders `dialog` and calls `open`, which loads the dialog's
 * code on demand. `onSaved` gets a message that says what was saved.
 */
export function useCardDialog(onSaved: (message: string) => void = announce) {
  const [request, setRequest] = useState<CardDialogRequest | null>(null);
  const onClose = (savedMessage: string | null) => {
    setRequest(null);
    if (savedMessage !== null) onSaved(savedMessage);
  };
  return { open: setRequest, dialog: request && <Deferred load={loadCardDialog} props={{ request, onClose }} /> };
}
