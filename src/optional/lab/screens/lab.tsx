import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { VNode } from 'preact';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { useServices } from '#device/services/services.ts';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { LabWorkspace } from './workspace.tsx';
import { enterHistoryEntry } from './saved-run.ts';
import { createLabModel, type LabModel } from './lab-model.ts';
import { openEntryRun, useHistoryEntry, type LoadedLab } from './use-history-entry.ts';
import { getLabGuide } from '#optional/lab/rules/guides/guides.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import styles from './lab-screen.module.css';

interface LabProps {
  /** Gives the page the name of the protocol on the board. */
  readonly onProtocolNameChange: (name: string | undefined) => void;
  /** Whether the protocol dialog is open. Its button is in the page's header. */
  readonly isProtocolDialogOpen: boolean;
  /** Called when the protocol dialog closes, whether or not a protocol was chosen. */
  readonly onCloseProtocolDialog: () => void;
}

/** Loads all the protocols, and then renders the lab. */
export function Lab({ onProtocolNameChange, isProtocolDialogOpen, onCloseProtocolDialog }: LabProps) {
  const { content, navigation } = useServices();
  const [loadedLab, setLoadedLab] = useState<LoadedLab | null>(null);
  const [isUnavailable, setUnavailable] = useState(false);
  const hasMotion = !useMediaQuery('(prefers-reduced-motion: reduce)');
  useEffect(() => {
    const load = async () => {
      const [entries, { whatIfs }] = await Promise.all([
        Promise.all(Object.values(protocolCatalog).map((loadEntry) => loadEntry())),
        content.whatIfs(),
      ]);
      const entryRun = enterHistoryEntry(navigation);
      const lab = { model: createLabModel(entries), whatIfs, firstRunId: entryRun.id };
      openEntryRun(lab, entryRun);
      // Only the introduction plays automatically. Someone who follows a link wants to see the moment that it leads to.
      if (entryRun.settings === undefined && hasMotion) lab.model.play();
      setLoadedLab(lab);
    };
    load().catch(() => setUnavailable(true));
  }, []);
  useHistoryEntry(loadedLab);
  const protocolName = loadedLab ? formatProtocolName(loadedLab.model) : undefined;
  useEffect(() => onProtocolNameChange(protocolName), [protocolName]);
  if (isUnavailable) {
    return <p>The protocols haven’t been downloaded to this device yet. Connect to the internet and reload.</p>;
  }
  return (
    loadedLab && (
      <>
        <LabWorkspace model={loadedLab.model} whatIfs={loadedLab.whatIfs} hasMotion={hasMotion} />
        {isProtocolDialogOpen && <ProtocolDialog model={loadedLab.model} onClose={onCloseProtocolDialog} />}
      </>
    )
  );
}

/**
 * Returns the protocol's name with its enabled switches, as in "Raft + Pre-Vote", because the board doesn't show those.
 */
function formatProtocolName({ entries, settings }: LabModel): string {
  const { protocol, options } = settings.value;
  const entry = entries.find(({ id }) => id === protocol);
  const enabledOptions = Object.keys(getLabGuide(protocol).switches ?? {}).filter(
    (option) => options?.[option] === true,
  );
  if (entry === undefined) return 'Choose one';
  return [entry.name, ...enabledOptions.map((option) => entry.optionFields?.[option]?.label)].join(' + ');
}

interface ProtocolDialogProps {
  readonly model: LabModel;
  readonly onClose: () => void;
}

function ProtocolDialog({ model, onClose }: ProtocolDialogProps): VNode {
  useLayoutEffect(model.pause, []);
  const currentProtocol = model.settings.value.protocol;
  const choose = (protocol: string): void => {
    // Choosing the current protocol again only resets it if there's no run, because its settings were invalid.
    if (protocol !== currentProtocol || model.progress.peek() === null) model.chooseProtocol(protocol);
    onClose();
  };
  return (
    <Dialog title="Choose a protocol" isOpen onClose={onClose}>
      <div class={styles.tiles}>
        {model.entries.map(({ id, name }) => (
          <Button key={id} isPressed={id === currentProtocol} onClick={() => choose(id)}>
            {name}
          </Button>
        ))}
      </div>
    </Dialog>
  );
}
