import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import { faultKinds, faultNames, type FaultKind } from '#simulation/design/faults.ts';
import type { DesignSetting, DesignConfig } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './design-screen.module.css';
import type { LoadedDesign } from './load-design.ts';

interface SetUpFormProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly onChange: (setUp: DesignConfig) => void;
}

/** The settings under the product's own names, and the kinds of fault that the search may use. */
export function DesignConfigForm({ design: { model, page }, setUp, onChange }: SetUpFormProps) {
  const { settings, ruledOut } = setUp;
  const form = useRef<HTMLFormElement>(null);
  const read = (): void => {
    const values = new FormData(form.current ?? undefined);
    const wanted = Object.fromEntries(Object.keys(settings).map((id) => [id, values.get(id) as string]));
    const without = model.faults.filter((kind) => !values.has(`fault-${kind}`));
    const next = { ...setUp, settings: completeSettings(model, wanted), ruledOut: inOrder(without) };
    if (JSON.stringify(next) !== JSON.stringify(setUp)) onChange(next);
  };
  // The page is painted before the app runs, and what the learner has chosen in between counts.
  useLayoutEffect(read, []);
  const [showsLookUp, setShowsLookUp] = useState(false);
  const allowed = model.faults.filter((kind) => !ruledOut.includes(kind));
  return (
    <form class={`box lines ${styles.form}`} ref={form} onChange={read} autocomplete="off">
      {page.lookUp && (
        <label class={styles.tick}>
          <input
            type="checkbox"
            checked={showsLookUp}
            onChange={(event) => setShowsLookUp(event.currentTarget.checked)}
          />
          Show how to look up each value
        </label>
      )}
      {model.settings
        .filter(({ id }) => id in settings)
        .map((setting) => (
          <SettingRow
            key={setting.id}
            setting={setting}
            setUp={setUp}
            lookUp={showsLookUp ? page.lookUp?.[setting.id] : undefined}
          />
        ))}
      <Disclosure summary={`Faults: ${allowed.length} of ${model.faults.length} kinds`}>
        <fieldset>
          <legend class="quiet">Untick a fault to exclude it from the search and see what else can go wrong.</legend>
          {model.faults.map((kind) => (
            <label key={kind} class={styles.tick}>
              <input type="checkbox" name={`fault-${kind}`} checked={allowed.includes(kind)} />
              {capitalise(faultNames[kind])}
            </label>
          ))}
        </fieldset>
      </Disclosure>
    </form>
  );
}

const inOrder = (kinds: readonly FaultKind[]): readonly FaultKind[] =>
  faultKinds.filter((kind) => kinds.includes(kind));

interface SettingRowProps {
  readonly setting: DesignSetting;
  readonly setUp: DesignConfig;
  readonly lookUp: string | undefined;
}

function SettingRow({ setting, setUp: { settings }, lookUp }: SettingRowProps) {
  const { id, label, isCode, help, choices } = setting;
  const field = useId();
  return (
    <div class={styles.setting}>
      <label for={field}>{isCode ? <code>{label}</code> : label}</label>
      <select id={field} name={id} value={settings[id]} aria-describedby={`${field}-help`}>
        {choices(settings).map((choice) => (
          <option key={choice.value} value={choice.value}>
            {choice.label}
          </option>
        ))}
      </select>
      <div class="quiet" id={`${field}-help`}>
        {help && (
          <p>
            <TextWithCode text={help} />
          </p>
        )}
        {lookUp && <Prose as="p" class={styles.lookUp} text={lookUp} />}
      </div>
    </div>
  );
}
