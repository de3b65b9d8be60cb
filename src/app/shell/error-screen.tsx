import { useEffect, useMemo } from 'preact/hooks';
import { createBackupModel } from '#view/features/backup/backup-model.ts';
import { BackupOutcome } from '#view/features/backup/backup-outcome.tsx';
import { SnapshotList } from '#view/features/backup/snapshot-list.tsx';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ScreenHeader } from '#view/ui/layout/screen-header.tsx';

/**
 * Shown when a bug crashes a page. The learner's progress is still in the log, so they can save a backup here before
 * doing anything else.
 */
export function ErrorScreen({ error }: { readonly error: Error }) {
  const services = useServices();
  const model = useMemo(() => createBackupModel(services), []);
  useEffect(() => void model.loadSnapshots(), []);
  const { snapshots, isBusy } = model.state.value;
  return (
    <>
      <ScreenHeader title="Something went wrong" />
      <p>It’s our fault, not yours, and your progress is safe. You can save a backup, then reload the app.</p>
      <pre>{error.message}</pre>
      <Button variant="go" onClick={() => location.assign(href('/'))}>
        Reload
      </Button>
      <Button isDisabled={isBusy} onClick={() => void model.save()}>
        Save a backup
      </Button>
      <BackupOutcome model={model} />
      {snapshots.length > 0 && (
        <Disclosure summary="Is something missing?">
          <p>Quorum copies your progress from time to time. Restoring a copy only adds what’s missing.</p>
          <SnapshotList model={model} />
        </Disclosure>
      )}
    </>
  );
}
