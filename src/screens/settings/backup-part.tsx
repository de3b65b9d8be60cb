import { useEffect } from 'preact/hooks';
import { AddQuestion } from '#features/backup/add-question.tsx';
import type { BackupModel } from '#features/backup/backup-model.ts';
import { BackupOutcome } from '#features/backup/backup-outcome.tsx';
import { EarlierCopies } from '#features/backup/earlier-copies.tsx';
import { FileButton } from '#features/backup/file-button.tsx';
import { OutcomeNotice } from '#features/backup/outcome-notice.tsx';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import type { KeepingModel } from './keeping-model.ts';
import { Part } from '#features/page/you-page.tsx';

interface BackupPartProps {
  readonly model: BackupModel;
  readonly keeping: KeepingModel;
}

/** Lets the learner save progress to a file or send it to another device, and restore it. */
export function BackupPart({ model, keeping }: BackupPartProps) {
  const { copies, isBusy } = model.state.value;
  useEffect(() => {
    void model.loadCopies();
    void model.chooseReceived();
  }, []);
  return (
    <Part title="Backup" id="backup">
      <Sheet>
        <p>
          Your progress is stored on this device only, unless you use <a href={href('/you/sync/')}>sync</a>. Keep a
          backup somewhere safe, or send one to another device and restore it there.
        </p>
        <div class="ways">
          <FileButton isOff={isBusy} onChoose={(file) => void model.choose(file)}>
            Restore a backup
          </FileButton>
          <Button isOff={isBusy} onClick={() => void model.save()}>
            Save a backup
          </Button>
          <Button isOff={isBusy} onClick={() => void model.send()}>
            Send to another device
          </Button>
        </div>
        <BackupOutcome model={model} />
        <p class="quiet">
          Restoring only adds what is missing, so you can switch between devices as often as you like.
        </p>
        {copies.length > 0 && (
          <Disclosure summary="Earlier copies on this device">
            <p class="quiet">
              Quorum makes these copies automatically. Restore one if some of your progress is missing.
            </p>
            <EarlierCopies model={model} />
          </Disclosure>
        )}
        <ForOtherPrograms model={keeping} />
      </Sheet>
      <AddQuestion model={model} />
    </Part>
  );
}

function ForOtherPrograms({ model }: { readonly model: KeepingModel }) {
  const { exported, isBusy } = model.state.value;
  return (
    <Disclosure summary="Export to other apps">
      <div class="ways">
        <Button isOff={isBusy} onClick={() => void model.save('anki')}>
          Cards for Anki
        </Button>
        <Button isOff={isBusy} onClick={() => void model.save('reviews')}>
          Review log (CSV)
        </Button>
        <Button isOff={isBusy} onClick={() => void model.save('design-reviews')}>
          Design reviews (Markdown)
        </Button>
      </div>
      <OutcomeNotice outcome={exported} />
      <p class="quiet">Quorum cannot import these files, so they are not backups.</p>
    </Disclosure>
  );
}
