import { useState } from 'preact/hooks';
import {
  assessLabSettings,
  resolveProtocolOptions,
  validateLabSettings,
  resolveClusterSize,
} from '#optional/lab/rules/assessment.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { formatTimeFieldLabel } from '#optional/lab/rules/lab-text.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { LabModel } from './lab-model.ts';
import { LabNumberField } from './lab-number-field.tsx';
import fieldStyles from './lab-fields.module.css';
import styles from './lab-screen.module.css';
import { LabSelect } from './lab-select.tsx';

/** The range of a numeric option that doesn't declare its own. */
const DEFAULT_OPTION_RANGE = [0, 20] as const;

interface ClusterOptionsProps {
  readonly model: LabModel;
  /** The current protocol's entry in the catalogue. */
  readonly protocolEntry: CatalogEntry;
  /** Called when a run has been put on the board for the learner to watch. */
  readonly onRunShown: () => void;
}

/**
 * Fields for the cluster's size and the protocol's options, with an assessment of the result. Rejected values stay in
 * their fields, because changing another field may make them valid, as when the learner raises R first and then N.
 */
export function ClusterOptions({ model, protocolEntry, onRunShown }: ClusterOptionsProps) {
  const [rejectedValues, setRejectedValues] = useState<Pick<LabSettings, 'size' | 'options'> | null>(null);
  const settings = { ...model.settings.value, ...rejectedValues };
  const applyChange = (patch: Pick<LabSettings, 'size' | 'options'>): void => {
    const nextSettings = { ...settings, ...patch };
    const isRejected = validateLabSettings(protocolEntry, nextSettings) !== null;
    setRejectedValues(isRejected ? { size: nextSettings.size, options: nextSettings.options } : null);
    if (!isRejected) model.startRun(nextSettings);
  };
  const setOption = (name: string, value: unknown) => applyChange({ options: { ...settings.options, [name]: value } });
  const optionValues = resolveProtocolOptions(protocolEntry, settings);
  const assessment = assessLabSettings(protocolEntry, settings);
  const { sizes = [], optionFields = {}, sizeLabel = 'Servers' } = protocolEntry;
  return (
    <>
      <div class={fieldStyles.fields}>
        {sizes.length > 1 && (
          <LabSelect
            label={sizeLabel}
            options={sizes.toSorted((a, b) => a - b).map((size) => [String(size), String(size)])}
            value={String(resolveClusterSize(protocolEntry, settings))}
            onChange={(size) => applyChange({ size: Number(size) })}
          />
        )}
        {Object.entries(optionFields).map(([name, { label, range = DEFAULT_OPTION_RANGE, isTime }]) => {
          const value = optionValues[name];
          return typeof value === 'number' ? (
            <LabNumberField
              key={name}
              label={isTime ? formatTimeFieldLabel(label, protocolEntry) : label}
              value={value}
              range={range}
              isInteger
              onChange={(newValue) => setOption(name, newValue)}
            />
          ) : (
            <label key={name} class={fieldStyles.tick}>
              <input type="checkbox" checked={value === true} onChange={() => setOption(name, !value)} />
              <span>{label}</span>
            </label>
          );
        })}
      </div>
      {assessment && (
        <div class={styles.verdict} data-tone={assessment.kind === 'sound' ? 'plain' : 'bad'}>
          <p aria-live="polite">
            {assessment.kind === 'unsafe' && <b>Unsafe: </b>}
            {assessment.text}
            {rejectedValues && ' The lab keeps the last valid configuration.'}
          </p>
          {assessment.kind === 'unsafe' && (
            <Button onClick={() => (model.showUnsafeRun(), onRunShown())}>Show the run that breaks it</Button>
          )}
        </div>
      )}
    </>
  );
}
