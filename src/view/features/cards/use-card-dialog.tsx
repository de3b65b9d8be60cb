import { useState } from 'preact/hooks';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { CardDialogRequest } from './card-dialog.tsx';

const load = async () => (await import('./card-dialog.tsx')).CardDialog;

/** Lets a screen write, edit or report a card. It calls `open` and renders `dialog`, whose code is loaded only then. */
export function useCardDialog(onSaved: (words: string) => void = announce) {
  const [task, open] = useState<CardDialogRequest | null>(null);
  const onClose = (saved: string | null) => {
    open(null);
    if (saved !== null) onSaved(saved);
  };
  return { open, dialog: task && <Deferred load={load} props={{ task, onClose }} /> };
}
