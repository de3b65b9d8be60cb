import { Sheet } from '#ui/layout/sheet.tsx';
import { Part } from '#features/page/you-page.tsx';
import { NumberSetting } from './number-setting.tsx';
import { ReadyBySetting } from './ready-by-setting.tsx';
import { RetentionSetting } from './retention-setting.tsx';
import type { SettingsModel } from './settings-model.ts';
import styles from './settings-screen.module.css';

/** How much the learner wants to remember, by when, and how much time that may take. */
export function PacePart({ model: { settings, plan, field } }: { readonly model: SettingsModel }) {
  return (
    <Part title="Your pace">
      {settings.value && (
        <Sheet>
          <div class={`stack ${styles.settings}`}>
            <RetentionSetting plan={plan.value} {...field('retention')} />
            <NumberSetting
              label="Daily review limit"
              unit="minutes a day"
              least={5}
              most={60}
              {...field('reviewMinutesPerDay')}
            />
            <NumberSetting label="New cards a day" unit="cards" least={0} most={50} {...field('newCardsPerDay')} />
            {plan.value && <ReadyBySetting plan={plan.value} module={field('readyByModule')} {...field('readyBy')} />}
          </div>
        </Sheet>
      )}
    </Part>
  );
}
