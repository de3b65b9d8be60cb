import { Dialog } from '#view/ui/controls/dialog.tsx';
import { ConflictList } from '#view/features/writing/conflict-list.tsx';

/** Lets the learner resolve every edit conflict without leaving the screen. */
export function ConflictsDialog({ onClose }: { readonly onClose: () => void }) {
  return (
    <Dialog title="Choose a version" isOpen onClose={onClose}>
      <p>Quorum keeps every version until you choose.</p>
      <ConflictList />
    </Dialog>
  );
}
