import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import type { WhatIf } from '#content/simulations/what-if.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { useServices } from '#device/services/services.ts';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { LabWorkspace } from './workspace.tsx';
import { readInitialLabSettings, useSaveRunOnLeave } from './saved-run.ts';
import { createLabModel, type LabModel } from './lab-model.ts';
import { ProtocolDialog } from './protocol-dialog.tsx';
import { parseLabFragment } from './settings-link.ts';
import { getLabGuide } from '#simulation/lab/guides/guides.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';

interface LabProps {
  /** Tells the page which protocol is on the board, by its name. */
  readonly onProtocol: (name: string | undefined) => void;
  /** Whether the list of protocols is open. Its button is in the page's header. */
  readonly isChoosing: boolean;
  readonly onChosen: () => void;
}

/** The lab itself, once all protocols have been loaded. */
export function Lab({ onProtocol, isChoosing, onChosen }: LabProps) {
  const { content, navigation } = useServices();
  const [loaded, setLoaded] = useState<{ readonly model: LabModel; readonly whatIfs: readonly WhatIf[] } | null>(null);
  const [isUnavailable, setUnavailable] = useState(false);
  const hasMotion = !useMediaQuery('(prefers-reduced-motion: reduce)');
  useEffect(() => {
    const load = async () => {
      const [entries, { whatIfs }] = await Promise.all([
        Promise.all(Object.values(protocolCatalog).map((entry) => entry())),
        content.whatIfs(),
      ]);
      const given = readInitialLabSettings(navigation);
      const model = createLabModel(entries, given);
      const question = whatIfs.find(({ id }) => id === given?.ask);
      if (question) model.ask(question);
      // Whoever follows a link wants to see the moment that it leads to.
      if (given === undefined && hasMotion) model.play();
      setLoaded({ model, whatIfs });
    };
    load().catch(() => setUnavailable(true));
  }, []);
  useSettingsInAddress(loaded?.model);
  useSaveRunOnLeave(loaded?.model);
  const name = loaded ? nameOf(loaded.model) : undefined;
  useEffect(() => onProtocol(name), [name]);
  if (isUnavailable) {
    return <p>The protocols haven’t been downloaded to this device yet. Connect to the internet and reload.</p>;
  }
  return (
    loaded && (
      <>
        <LabWorkspace {...loaded} hasMotion={hasMotion} />
        {isChoosing && <ProtocolDialog model={loaded.model} onClose={onChosen} />}
      </>
    )
  );
}

/** With the options that the reader has switched on, such as "Raft + Pre-Vote", because the board does not show them. */
function nameOf({ entries, settings }: LabModel): string {
  const { protocol, options } = settings.value;
  const entry = entries.find(({ id }) => id === protocol);
  const switched = Object.keys(getLabGuide(protocol).switches ?? {}).filter((option) => options?.[option] === true);
  if (entry === undefined) return 'Choose one';
  return [entry.name, ...switched.map((option) => entry.optionFields?.[option]?.label)].join(' + ');
}

/** The address names the set-up, so that going back and bookmarks lead to it again. The introduction has none. */
function useSettingsInAddress(model: LabModel | undefined): void {
  const settings = model?.isIntro.value ? undefined : model?.settings.value;
  useUrlSync({
    fragment: settings && serialiseLabSettings(settings),
    onChange: ({ fragment }) => {
      const named = parseLabFragment(fragment);
      if (!model || !named) return;
      if (model.isIntro.peek() || serialiseLabSettings(named) !== serialiseLabSettings(model.settings.peek()))
        model.change(named);
    },
  });
  useLayoutEffect(() => () => model?.pause(), [model]);
}
