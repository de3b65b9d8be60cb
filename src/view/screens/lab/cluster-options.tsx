import { useState } from 'preact/hooks';
import {
  assessLabSettings,
  resolveProtocolOptions,
  validateLabSettings,
  resolveClusterSize,
} from '#simulation/lab/assessment.ts';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { formatTimeFieldLabel } from '#simulation/lab/lab-text.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import { Button } from '#view/ui/controls/button.tsx';
import type { LabModel } from './lab-model.ts';
import { LabNumberField } from './lab-number-field.tsx';
import form from './lab-fields.module.css';
import styles from './lab-screen.module.css';
import { LabSelect } from './lab-select.tsx';

const USUAL_RANGE = [0, 20] as const;

interface ClusterOptionsProps {
  readonly model: LabModel;
  readonly entry: CatalogEntry;
  /** Called when a run has been put on the board for the reader to watch. */
  readonly onRunShown: () => void;
}

/**
 * The size of the cluster and the protocol's own options, with what they lead to. Values that are refused stay in their
 * fields, because a change of another field may make them right, as when the reader raises R first and N second.
 */
export function ClusterOptions({ model, entry, onRunShown }: ClusterOptionsProps) {
  const [refused, setRefused] = useState<Pick<LabSettings, 'size' | 'options'> | null>(null);
  const settings = { ...model.settings.value, ...refused };
  const change = (part: Pick<LabSettings, 'size' | 'options'>): void => {
    const next = { ...settings, ...part };
    const isRefused = validateLabSettings(entry, next) !== null;
    setRefused(isRefused ? { size: next.size, options: next.options } : null);
    if (!isRefused) model.change(next);
  };
  const set = (name: string, value: unknown) => change({ options: { ...settings.options, [name]: value } });
  const values = resolveProtocolOptions(entry, settings);
  const assessment = assessLabSettings(entry, settings);
  const { sizes = [], optionFields = {}, sizeLabel = 'Servers' } = entry;
  return (
    <>
      <div class={form.fields}>
        {sizes.length > 1 && (
          <LabSelect
            label={sizeLabel}
            options={sizes.toSorted((one, other) => one - other).map((size) => [String(size), String(size)])}
            value={String(resolveClusterSize(entry, settings))}
            onChange={(size) => change({ size: Number(size) })}
          />
        )}
        {Object.entries(optionFields).map(([name, { label, range = USUAL_RANGE, isTime }]) => {
          const value = values[name];
          return typeof value === 'number' ? (
            <LabNumberField
              key={name}
              label={isTime ? formatTimeFieldLabel(label, entry) : label}
              value={value}
              range={range}
              isInteger
              onChange={(to) => set(name, to)}
            />
          ) : (
            <label key={name} class={form.tick}>
              <input type="checkbox" checked={value === true} onChange={() => set(name, !value)} />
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
            {refused && ' The lab keeps the last valid configuration.'}
          </p>
          {assessment.kind === 'unsafe' && (
            <Button onClick={() => (model.showUnsafeRun(), onRunShown())}>Show the run that breaks it</Button>
          )}
        </div>
      )}
    </>
  );
}
