import { useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { LabNumberField, LabRangeField } from './lab-number-field.tsx';
import { LabSelect } from './lab-select.tsx';
import form from './lab-fields.module.css';
import styles from './lab-screen.module.css';
import type { LabModel } from './lab-model.ts';
import { DEFAULT_REQUEST_ROUNDS, type LabConfig } from '#simulation/lab/lab-config.ts';
import {
  labFaultKinds,
  labLimits,
  MAX_LAB_FAULTS,
  type LabFault,
  type LabFaultKind,
} from '#simulation/lab/lab-settings.ts';
import { describeLabFault, labFaultVerbs, formatTimeFieldLabel } from '#simulation/lab/lab-text.ts';

interface SurroundingsPartProps {
  readonly model: LabModel;
  readonly setUp: LabConfig;
}

/** What the cluster lives in: its network, its clients, its clocks, and what goes wrong. */
export function EnvironmentSection({ model, setUp }: SurroundingsPartProps) {
  return (
    <section class={styles.stack} aria-label="Environment">
      <Disclosure summary="Network">
        <Network model={model} setUp={setUp} />
      </Disclosure>
      {setUp.requestingNodes.length > 0 && (
        <Disclosure summary="Clients">
          <Clients model={model} setUp={setUp} />
        </Disclosure>
      )}
      <Disclosure summary="Clocks">
        <Clocks model={model} setUp={setUp} />
      </Disclosure>
      <Disclosure summary={`Scheduled faults (${setUp.faults.length})`}>
        <Faults model={model} setUp={setUp} />
      </Disclosure>
    </section>
  );
}

function Network({ model, setUp }: SurroundingsPartProps) {
  const settings = model.settings.value;
  const { latency, loss, duplication } = setUp.timed.link;
  return (
    <div class={styles.stack}>
      <LabRangeField
        legend={formatTimeFieldLabel('Message latency', setUp.entry)}
        value={latency}
        range={labLimits.latency}
        onChange={(next) => model.change({ ...settings, latency: next })}
      />
      <div class={form.fields}>
        <LabNumberField
          label="Loss rate, 0 to 0.9"
          value={loss}
          range={labLimits.share}
          onChange={(next) => model.change({ ...settings, loss: next })}
        />
        <LabNumberField
          label="Duplication rate, 0 to 0.9"
          value={duplication}
          range={labLimits.share}
          onChange={(next) => model.change({ ...settings, duplication: next })}
        />
      </div>
    </div>
  );
}

function Clients({ model, setUp }: SurroundingsPartProps) {
  const settings = model.settings.value;
  return (
    <div class={styles.stack}>
      <div class={form.fields}>
        <LabNumberField
          label="Active clients"
          value={Math.min(settings.clients ?? setUp.requestingNodes.length, setUp.requestingNodes.length)}
          range={[0, setUp.requestingNodes.length]}
          isInteger
          onChange={(clients) => model.change({ ...settings, clients })}
        />
        <LabNumberField
          label="Rounds of requests"
          value={settings.rounds ?? DEFAULT_REQUEST_ROUNDS}
          range={labLimits.rounds}
          isInteger
          onChange={(rounds) => model.change({ ...settings, rounds })}
        />
      </div>
      <LabRangeField
        legend={formatTimeFieldLabel('How long a client waits before its next request', setUp.entry)}
        value={setUp.timed.thinkTime ?? [0, 0]}
        range={labLimits.thinkTime}
        onChange={(thinkTime) => model.change({ ...settings, thinkTime })}
      />
    </div>
  );
}

function Clocks({ model, setUp }: SurroundingsPartProps) {
  const settings = model.settings.value;
  const rates = setUp.names.map((_, node) => setUp.timed.clockRates?.[node] ?? 1);
  return (
    <div class={styles.stack}>
      <p class="quiet">
        Set how fast each node’s clock runs: 1 is accurate, and 2 is twice as fast. This also affects its timers.
      </p>
      <div class={form.fields}>
        {setUp.names.map((name, node) => (
          <LabNumberField
            key={node}
            label={name}
            value={rates[node] ?? 1}
            range={labLimits.clockRate}
            onChange={(rate) =>
              model.change({ ...settings, clockRates: rates.map((own, each) => (each === node ? rate : own)) })
            }
          />
        ))}
      </div>
    </div>
  );
}

function Faults({ model, setUp }: SurroundingsPartProps) {
  const settings = model.settings.value;
  const [at, setAt] = useState(500);
  const [kind, setKind] = useState<LabFaultKind>('crash');
  const [node, setNode] = useState(0);
  const set = (faults: readonly LabFault[]) => model.change({ ...settings, faults });
  return (
    <div class={styles.stack}>
      {setUp.faults.length === 0 && <p class="quiet">No faults are scheduled.</p>}
      <ul class={form.faults}>
        {setUp.faults
          .toSorted((one, other) => one.at - other.at)
          .map((fault) => (
            <li key={JSON.stringify(fault)}>
              <span>{describeLabFault(fault, setUp)}</span>
              <IconButton
                icon="cross"
                label={`Remove: ${describeLabFault(fault, setUp)}`}
                onClick={() => set(setUp.faults.filter((other) => other !== fault))}
              />
            </li>
          ))}
      </ul>
      <div class={form.fields}>
        <LabNumberField
          label={formatTimeFieldLabel('Time', setUp.entry)}
          value={at}
          range={labLimits.at}
          onChange={setAt}
        />
        <LabSelect
          label="Node"
          options={setUp.names.map((name, each) => [String(each), name])}
          value={String(node)}
          onChange={(each) => setNode(Number(each))}
        />
        <LabSelect
          label="What happens"
          options={labFaultKinds.map((each) => [each, labFaultVerbs[each]])}
          value={kind}
          onChange={(each) => setKind(each as LabFaultKind)}
        />
      </div>
      <div class={form.buttons}>
        <Button
          isDisabled={setUp.faults.length >= MAX_LAB_FAULTS}
          onClick={() => set([...setUp.faults, { at, kind, node }])}
        >
          Add this fault
        </Button>
        <Button isDisabled={setUp.faults.length === 0} onClick={() => set([])}>
          Remove all
        </Button>
      </div>
    </div>
  );
}
