import { useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { LabNumberField, LabRangeField } from './lab-number-field.tsx';
import { LabSelect } from './lab-select.tsx';
import fieldStyles from './lab-fields.module.css';
import styles from './lab-screen.module.css';
import type { LabModel } from './lab-model.ts';
import { DEFAULT_REQUEST_ROUNDS, type LabConfig } from '#optional/lab/rules/lab-config.ts';
import {
  labFaultKinds,
  labLimits,
  MAX_LAB_FAULTS,
  type LabFault,
  type LabFaultKind,
} from '#optional/lab/rules/lab-settings.ts';
import { describeLabFault, labFaultVerbs, formatTimeFieldLabel } from '#optional/lab/rules/lab-text.ts';

interface EnvironmentSectionProps {
  readonly model: LabModel;
  readonly setUp: LabConfig;
}

/** The settings for the cluster's environment: its network, clients, clocks and scheduled faults. */
export function EnvironmentSection({ model, setUp }: EnvironmentSectionProps) {
  return (
    <section class={styles.stack} aria-label="Environment">
      <Disclosure summary="Network">
        <NetworkFields model={model} setUp={setUp} />
      </Disclosure>
      {setUp.requestingNodes.length > 0 && (
        <Disclosure summary="Clients">
          <ClientFields model={model} setUp={setUp} />
        </Disclosure>
      )}
      <Disclosure summary="Clocks">
        <ClockFields model={model} setUp={setUp} />
      </Disclosure>
      <Disclosure summary={`Scheduled faults (${setUp.faults.length})`}>
        <ScheduledFaults model={model} setUp={setUp} />
      </Disclosure>
    </section>
  );
}

function NetworkFields({ model, setUp }: EnvironmentSectionProps) {
  const settings = model.settings.value;
  const { latency, loss, duplication } = setUp.timed.link;
  return (
    <div class={styles.stack}>
      <LabRangeField
        legend={formatTimeFieldLabel('Message latency', setUp.entry)}
        value={latency}
        range={labLimits.latency}
        onChange={(newLatency) => model.startRun({ ...settings, latency: newLatency })}
      />
      <div class={fieldStyles.fields}>
        <LabNumberField
          label="Loss rate, 0 to 0.9"
          value={loss}
          range={labLimits.share}
          onChange={(newLoss) => model.startRun({ ...settings, loss: newLoss })}
        />
        <LabNumberField
          label="Duplication rate, 0 to 0.9"
          value={duplication}
          range={labLimits.share}
          onChange={(newDuplication) => model.startRun({ ...settings, duplication: newDuplication })}
        />
      </div>
    </div>
  );
}

function ClientFields({ model, setUp }: EnvironmentSectionProps) {
  const settings = model.settings.value;
  return (
    <div class={styles.stack}>
      <div class={fieldStyles.fields}>
        <LabNumberField
          label="Active clients"
          value={Math.min(settings.clients ?? setUp.requestingNodes.length, setUp.requestingNodes.length)}
          range={[0, setUp.requestingNodes.length]}
          isInteger
          onChange={(clients) => model.startRun({ ...settings, clients })}
        />
        <LabNumberField
          label="Rounds of requests"
          value={settings.rounds ?? DEFAULT_REQUEST_ROUNDS}
          range={labLimits.rounds}
          isInteger
          onChange={(rounds) => model.startRun({ ...settings, rounds })}
        />
      </div>
      <LabRangeField
        legend={formatTimeFieldLabel('How long a client waits before its next request', setUp.entry)}
        value={setUp.timed.thinkTime ?? [0, 0]}
        range={labLimits.thinkTime}
        onChange={(thinkTime) => model.startRun({ ...settings, thinkTime })}
      />
    </div>
  );
}

function ClockFields({ model, setUp }: EnvironmentSectionProps) {
  const settings = model.settings.value;
  const rates = setUp.names.map((_, node) => setUp.timed.clockRates?.[node] ?? 1);
  return (
    <div class={styles.stack}>
      <p class="quiet">
        Set how fast each node’s clock runs: 1 is accurate, and 2 is twice as fast. This also affects its timers.
      </p>
      <div class={fieldStyles.fields}>
        {setUp.names.map((name, node) => (
          <LabNumberField
            key={node}
            label={name}
            value={rates[node] ?? 1}
            range={labLimits.clockRate}
            onChange={(rate) =>
              model.startRun({
                ...settings,
                clockRates: rates.map((oldRate, index) => (index === node ? rate : oldRate)),
              })
            }
          />
        ))}
      </div>
    </div>
  );
}

function ScheduledFaults({ model, setUp }: EnvironmentSectionProps) {
  const settings = model.settings.value;
  const [time, setTime] = useState(500);
  const [kind, setKind] = useState<LabFaultKind>('crash');
  const [node, setNode] = useState(0);
  const setFaults = (faults: readonly LabFault[]) => model.startRun({ ...settings, faults });
  return (
    <div class={styles.stack}>
      {setUp.faults.length === 0 && <p class="quiet">No faults are scheduled.</p>}
      <ul class={fieldStyles.faults}>
        {setUp.faults
          .toSorted((a, b) => a.at - b.at)
          .map((fault) => (
            <li key={JSON.stringify(fault)}>
              <span>{describeLabFault(fault, setUp)}</span>
              <IconButton
                icon="cross"
                label={`Remove: ${describeLabFault(fault, setUp)}`}
                onClick={() => setFaults(setUp.faults.filter((otherFault) => otherFault !== fault))}
              />
            </li>
          ))}
      </ul>
      <div class={fieldStyles.fields}>
        <LabNumberField
          label={formatTimeFieldLabel('Time', setUp.entry)}
          value={time}
          range={labLimits.at}
          onChange={setTime}
        />
        <LabSelect
          label="Node"
          options={setUp.names.map((name, index) => [String(index), name])}
          value={String(node)}
          onChange={(value) => setNode(Number(value))}
        />
        <LabSelect
          label="What happens"
          options={labFaultKinds.map((faultKind) => [faultKind, labFaultVerbs[faultKind]])}
          value={kind}
          onChange={(value) => setKind(value as LabFaultKind)}
        />
      </div>
      <div class={fieldStyles.buttons}>
        <Button
          isDisabled={setUp.faults.length >= MAX_LAB_FAULTS}
          onClick={() => setFaults([...setUp.faults, { at: time, kind, node }])}
        >
          Add this fault
        </Button>
        <Button isDisabled={setUp.faults.length === 0} onClick={() => setFaults([])}>
          Remove all
        </Button>
      </div>
    </div>
  );
}
