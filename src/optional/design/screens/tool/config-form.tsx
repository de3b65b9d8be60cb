import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { isDeepEqual } from '#base/deep-equal.ts';
import { capitalise } from '#base/capitalise.ts';
import { faultKinds, faultNames, type FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignSetting, DesignConfig } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { TextWithCode } from '#view/ui/text/text-with-code.tsx';
import { Prose } from '#view/figures/prose.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './design-screen.module.css';
import type { LoadedDesign } from './load-design.ts';

interface DesignConfigFormProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly onChange: (setUp: DesignConfig) => void;
}

/** A form with the settings, named as the product names them, and the kinds of fault that the search may use. */
export function DesignConfigForm({ design: { model, page }, setUp, onChange }: DesignConfigFormProps) {
  const { settings, ruledOut } = setUp;
  const formRef = useRef<HTMLFormElement>(null);
  /** Reads the settings and the ticked faults from the DOM, and calls `onChange` if they differ from `setUp`. */
  const reportFormChanges = (): void => {
    const values = new FormData(formRef.current ?? undefined);
    const chosenSettings = Object.fromEntries(Object.keys(settings).map((id) => [id, values.get(id) as string]));
    const excludedFaults = model.faults.filter((kind) => !values.has(`fault-${kind}`));
    const nextConfig = {
      ...setUp,
      settings: completeSettings(model, chosenSettings),
      ruledOut: sortFaultKinds(excludedFaults),
    };
    if (!isDeepEqual(nextConfig, setUp)) onChange(nextConfig);
  };
  // The prerendered page is usable before the app starts, so pick up anything that the learner has already chosen.
  useLayoutEffect(reportFormChanges, []);
  const [showsLookUpHints, setShowsLookUpHints] = useState(false);
  const allowedFaults = model.faults.filter((kind) => !ruledOut.includes(kind));
  return (
    <form class={`box lines ${styles.form}`} ref={formRef} onChange={reportFormChanges} autocomplete="off">
      {page.lookUp && (
        <label class={styles.tick}>
          <input
            type="checkbox"
            checked={showsLookUpHints}
            onChange={(event) => setShowsLookUpHints(event.currentTarget.checked)}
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
            lookUp={showsLookUpHints ? page.lookUp?.[setting.id] : undefined}
          />
        ))}
      <Disclosure summary={`Faults: ${model.faults.length - allowedFaults.length || 'none'} excluded`}>
        <fieldset>
          <legend class="quiet">
            Each result lists which of these its search tried. Untick a fault to exclude it and see what else can go
            wrong.
          </legend>
          {model.faults.map((kind) => (
            <label key={kind} class={styles.tick}>
              <input type="checkbox" name={`fault-${kind}`} checked={allowedFaults.includes(kind)} />
              {capitalise(faultNames[kind])}
            </label>
          ))}
        </fieldset>
      </Disclosure>
    </form>
  );
}

const sortFaultKinds = (kinds: readonly FaultKind[]): readonly FaultKind[] =>
  faultKinds.filter((kind) => kinds.includes(kind));

interface SettingRowProps {
  readonly setting: DesignSetting;
  readonly setUp: DesignConfig;
  /** Markup that explains how to look up the value on a live system, if that hint is shown. */
  readonly lookUp: string | undefined;
}

function SettingRow({ setting, setUp: { settings }, lookUp }: SettingRowProps) {
  const { id, label, isCode, help, choices } = setting;
  const fieldId = useId();
  return (
    <div class={styles.setting}>
      <label for={fieldId}>{isCode ? <code>{label}</code> : label}</label>
      <select id={fieldId} name={id} value={settings[id]} aria-describedby={`${fieldId}-help`}>
        {choices(settings).map((choice) => (
          <option key={choice.value} value={choice.value}>
            {choice.label}
          </option>
        ))}
      </select>
      <div class="quiet" id={`${fieldId}-help`}>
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
