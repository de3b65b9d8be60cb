import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ReferenceLinks } from '#view/features/reading/reference-links.tsx';
import { ClusterOptions } from './cluster-options.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import { buildLabConfig } from '#simulation/lab/lab-config.ts';
import { LabNumberField } from './lab-number-field.tsx';
import styles from './lab-fields.module.css';
import { LabSelect } from './lab-select.tsx';
import { getDefaultLabSettings, healthyNetwork, labLimits, type LabSettings } from '#simulation/lab/lab-settings.ts';
import { SavedLabConfigs } from './saved-configs.tsx';
import { EnvironmentSection } from './environment-section.tsx';

interface SetUpDialogProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** Everything that one can choose before a run. Each change starts a new one. */
export function LabConfigDialog({ model, progress, isOpen, onClose }: SetUpDialogProps) {
  return (
    <Dialog
      title="Configuration"
      isOpen={isOpen}
      onClose={onClose}
      actions={
        <Button variant="go" onClick={onClose}>
          Done
        </Button>
      }
    >
      <Cluster model={model} onClose={onClose} />
      <EnvironmentSection model={model} setUp={progress.setUp} />
      <Disclosure summary="Saved configurations">
        <SavedLabConfigs model={model} />
      </Disclosure>
    </Dialog>
  );
}

const SOUND = '';

/** The rule that the protocol lacks, how many nodes it has, and the seed that decides all chance. */
function Cluster({ model, onClose }: Pick<SetUpDialogProps, 'model' | 'onClose'>) {
  const { newSeed } = useServices();
  const settings = model.settings.value;
  const entry = model.entries.find(({ id }) => id === settings.protocol);
  return (
    <>
      {entry && Object.keys(entry.brokenRules).length > 0 && <Rules model={model} entry={entry} />}
      {entry && settings.broken === undefined && (
        <ClusterOptions key={entry.id} model={model} entry={entry} onRunShown={onClose} />
      )}
      <div class={styles.fields}>
        <LabNumberField
          label="Seed"
          value={settings.seed}
          range={labLimits.seed}
          isInteger
          onChange={(seed) => model.change({ ...settings, seed })}
        />
        <Button onClick={() => model.change({ ...settings, seed: newSeed() % 100_000 })}>New seed</Button>
      </div>
      <p class="quiet">The seed controls all the randomness, so the same seed always gives the same run.</p>
      {entry && <p class="quiet">Source: {entry.source}</p>}
      <ReferenceLinks of={{ protocol: settings.protocol }} />
    </>
  );
}

function Rules({ model, entry }: { readonly model: LabModel; readonly entry: CatalogEntry }) {
  const settings = model.settings.value;
  const others = settings.broken === undefined ? null : otherNodes(entry, settings);
  return (
    <>
      <LabSelect
        label="Rules"
        options={[
          [SOUND, 'All rules apply'],
          ...Object.entries(entry.brokenRules).map(([rule, words]) => [rule, `Broken: ${words}`] as const),
        ]}
        value={settings.broken ?? SOUND}
        onChange={(rule) => model.change(withRule(settings, rule))}
      />
      {others !== null && (
        <p>
          <b>The cluster now has {others}, which is enough to show what goes wrong.</b>
        </p>
      )}
    </>
  );
}

/** A rule that is missing shows best in the cluster of the example, so that is the one to begin with. */
const withRule = ({ protocol, seed }: LabSettings, rule: string): LabSettings =>
  rule === SOUND ? { ...getDefaultLabSettings(protocol), seed } : { protocol, seed, broken: rule, ...healthyNetwork };

/**
 * Switching a rule off can change which nodes the cluster has, and that would look like a mistake if we did not say so.
 * Returns the names of the nodes, or `null` if they are the same as with every rule switched on.
 */
function otherNodes(entry: CatalogEntry, settings: LabSettings): string | null {
  const [now, usual] = [settings, withRule(settings, SOUND)].map((each) => {
    const made = buildLabConfig(entry, each);
    return made.ok ? made.value.order.map((node) => made.value.names[node]).join(', ') : '';
  });
  return now === usual || now === undefined ? null : now;
}
