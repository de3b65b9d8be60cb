import type { Ref, VNode } from 'preact';
import { useState } from 'preact/hooks';
import { isDeepEqual } from '#base/deep-equal.ts';
import type { DesignConfig } from '#optional/design/rules/model.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './design-screen.module.css';
import { formatSettingLines } from './finding-text.ts';
import type { LoadedDesign } from './load-design.ts';
import { DesignConfigForm } from './config-form.tsx';
import { Topology } from './topology.tsx';
import { createDesignVisit } from './design-visit.ts';

interface DesignSettingsPanelProps {
  readonly design: LoadedDesign;
  readonly setUp: DesignConfig;
  readonly headingRef: Ref<HTMLHeadingElement>;
  readonly onChange: (setUp: DesignConfig) => void;
}

/** Shows the learner's configuration as a diagram and a form. */
export function DesignSettingsPanel({ design, setUp, headingRef, onChange }: DesignSettingsPanelProps): VNode {
  const defaults = createDesignVisit(design.model).setUp;
  const isDefault = isDeepEqual(setUp, defaults);
  const [configBeforeReset, setConfigBeforeReset] = useState<DesignConfig | null>(null);
  const change = (config: DesignConfig): void => {
    setConfigBeforeReset(null);
    onChange(config);
  };
  const undoReset = (config: DesignConfig): void => {
    change(config);
    announce('Your settings are back.');
  };
  const reset = (): void => {
    setConfigBeforeReset(setUp);
    onChange(defaults);
    announce('Settings reset to the defaults.');
  };
  return (
    <div class={styles.settings} data-diagram="board">
      <Topology design={design} settings={setUp.settings} />
      <div class={styles.settingsHead}>
        <h2 ref={headingRef}>
          Your settings <span class="quiet">({formatSettingLines(design.model, setUp).length})</span>
        </h2>
        {isDefault && configBeforeReset ? (
          <Button variant="quiet" onClick={() => undoReset(configBeforeReset)}>
            Undo reset
          </Button>
        ) : (
          <Button variant="quiet" isDisabled={isDefault} onClick={reset}>
            Reset
          </Button>
        )}
      </div>
      <DesignConfigForm {...{ design, setUp }} onChange={change} />
    </div>
  );
}
