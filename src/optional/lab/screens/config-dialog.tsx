import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { useServices } from '#device/services/services.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Dialog } from '#view/ui/controls/dialog.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ReferenceLinks } from '#view/features/reading/reference-links.tsx';
import { ClusterOptions } from './cluster-options.tsx';
import type { LabModel } from './lab-model.ts';
import type { RunProgress } from './lab-state.ts';
import { buildLabConfig } from '#optional/lab/rules/lab-config.ts';
import { LabNumberField } from './lab-number-field.tsx';
import styles from './lab-fields.module.css';
import { LabSelect } from './lab-select.tsx';
import {
  getDefaultLabSettings,
  healthyNetwork,
  labLimits,
  type LabSettings,
} from '#optional/lab/rules/lab-settings.ts';
import { SavedLabConfigs } from './saved-configs.tsx';
import { EnvironmentSection } from './environment-section.tsx';

interface LabConfigDialogProps {
  readonly model: LabModel;
  readonly progress: RunProgress;
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** All the settings for a run. A valid change to any of them starts a new run. */
export function LabConfigDialog({ model, progress, isOpen, onClose }: LabConfigDialogProps) {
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
      <ClusterSection model={model} onClose={onClose} />
      <EnvironmentSection model={model} setUp={progress.setUp} />
      <Disclosure summary="Saved configurations">
        <SavedLabConfigs model={model} />
      </Disclosure>
    </Dialog>
  );
}

/** The value of the option in which no rule is broken. */
const NO_BROKEN_RULE = '';

/** Fields for the rule to break, the cluster's size and options, and the seed that determines all randomness. */
function ClusterSection({ model, onClose }: Pick<LabConfigDialogProps, 'model' | 'onClose'>) {
  const { newSeed } = useServices();
  const settings = model.settings.value;
  const protocolEntry = model.entries.find(({ id }) => id === settings.protocol);
  return (
    <>
      {protocolEntry && Object.keys(protocolEntry.brokenRules).length > 0 && (
        <BrokenRuleField model={model} entry={protocolEntry} />
      )}
      {protocolEntry && settings.broken === undefined && (
        <ClusterOptions key={protocolEntry.id} model={model} protocolEntry={protocolEntry} onRunShown={onClose} />
      )}
      <div class={styles.fields}>
        <LabNumberField
          label="Seed"
          value={settings.seed}
          range={labLimits.seed}
          isInteger
          onChange={(seed) => model.startRun({ ...settings, seed })}
        />
        <Button onClick={() => model.startRun({ ...settings, seed: newSeed() % 100_000 })}>New seed</Button>
      </div>
      <p class="quiet">The seed controls all the randomness, so the same seed always gives the same run.</p>
      {protocolEntry && <p class="quiet">Source: {protocolEntry.source}</p>}
      <ReferenceLinks subject={{ protocol: settings.protocol }} />
    </>
  );
}

function BrokenRuleField({ model, entry }: { readonly model: LabModel; readonly entry: CatalogEntry }) {
  const settings = model.settings.value;
  const changedNodeNames = settings.broken === undefined ? null : findChangedNodeNames(entry, settings);
  return (
    <>
      <LabSelect
        label="Rules"
        options={[
          [NO_BROKEN_RULE, 'All rules apply'],
          ...Object.entries(entry.brokenRules).map(([rule, description]) => [rule, `Broken: ${description}`] as const),
        ]}
        value={settings.broken ?? NO_BROKEN_RULE}
        onChange={(rule) => model.startRun(getSettingsForRule(settings, rule))}
      />
      {changedNodeNames !== null && (
        <p>
          <b>The cluster now has {changedNodeNames}, which is enough to show what goes wrong.</b>
        </p>
      )}
    </>
  );
}

/** Keeps only the protocol and the seed, because a broken rule is easiest to see in the protocol's example cluster. */
const getSettingsForRule = ({ protocol, seed }: LabSettings, rule: string): LabSettings =>
  rule === NO_BROKEN_RULE
    ? { ...getDefaultLabSettings(protocol), seed }
    : { protocol, seed, broken: rule, ...healthyNetwork };

/**
 * Breaking a rule can change which nodes the cluster has, which would look like a bug if we didn't point it out.
 * Returns the nodes' names, or `null` if they're the same as when no rule is broken.
 */
function findChangedNodeNames(entry: CatalogEntry, settings: LabSettings): string | null {
  const [currentNames, defaultNames] = [settings, getSettingsForRule(settings, NO_BROKEN_RULE)].map((variant) => {
    const result = buildLabConfig(entry, variant);
    return result.ok ? result.value.order.map((node) => result.value.names[node]).join(', ') : '';
  });
  return currentNames === defaultNames || currentNames === undefined ? null : currentNames;
}
