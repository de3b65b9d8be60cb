import { Dialog } from '#view/ui/controls/dialog.tsx';
import { OpenChoices } from '#view/features/writing/conflict-list.tsx';

/** Lets the learner settle every open choice without leaving the screen. */
export function ChoicesDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title="Choose a version" isOpen onClose={onClose}>
      <p>Quorum keeps every version until you choose.</p>
      <OpenChoices />
    </Dialog>
  );
}
