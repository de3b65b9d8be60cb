import type { Ref, VNode } from 'preact';
import type { SetUp } from '#simulation/design/model.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './design-screen.module.css';
import { settingLines } from './finding-text.ts';
import type { Design } from './load-design.ts';
import { SetUpForm } from './config-form.tsx';
import { Topology } from './topology.tsx';
import { firstVisit } from './design-visit.ts';

interface SettingsPartProps {
  readonly design: Design;
  readonly setUp: SetUp;
  readonly headingRef: Ref<HTMLHeadingElement>;
  readonly onChange: (setUp: SetUp) => void;
}

/** The learner's system, as a drawing and a form. */
export function SettingsPart({ design, setUp, headingRef, onChange }: SettingsPartProps): VNode {
  const defaults = firstVisit(design.model).setUp;
  const reset = (): void => {
    onChange(defaults);
    announce('Settings reset to the defaults.');
  };
  return (
    <div class={styles.settings} data-diagram="board">
      <Topology design={design} settings={setUp.settings} />
      <div class={styles.settingsHead}>
        <h2 ref={headingRef}>
          Your settings <span class="quiet">({settingLines(design.model, setUp).length})</span>
        </h2>
        <Button variant="quiet" isOff={JSON.stringify(setUp) === JSON.stringify(defaults)} onClick={reset}>
          Reset
        </Button>
      </div>
      <SetUpForm {...{ design, setUp, onChange }} />
    </div>
  );
}
