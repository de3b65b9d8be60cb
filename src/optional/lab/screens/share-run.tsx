import type { VNode } from 'preact';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { ShareDialog } from '#view/features/page/share-dialog.tsx';
import type { LabModel } from './lab-model.ts';

interface ShareRunDialogProps {
  readonly model: LabModel;
  readonly onClose: () => void;
}

export function ShareRunDialog({ model, onClose }: ShareRunDialogProps): VNode {
  const settings = model.getSettingsForMoment();
  return (
    <ShareDialog
      heading={settings.ask ? 'Share this question' : 'Share this moment'}
      title="Lab"
      path={`/lab/#${serialiseLabSettings(settings)}`}
      isOpen
      onClose={onClose}
    >
      {settings.ask
        ? 'Anyone who opens the link is asked the same question.'
        : 'Anyone who opens the link sees the same run, with your moves, at this moment.'}
    </ShareDialog>
  );
}
