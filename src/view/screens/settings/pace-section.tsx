import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { OutlookInput } from '#study/planner/outlook.ts';
import type { Settings } from '#study/progress/log/settings.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { PageSection } from '#view/features/page/progress-tab-page.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { useServices } from '#device/services/services.ts';
import { NumberSetting } from './number-setting.tsx';
import { ReadyBySetting } from './ready-by-setting.tsx';
import { ReminderSetting } from './reminder-setting.tsx';
import { RetentionSetting } from './retention-setting.tsx';
import type { SettingsModel } from './settings-model.ts';
import { formatReviewSchedule, WeeklySetting } from './weekly-setting.tsx';

/** How much time the learner has, how much they want to remember, and by when. */
export function PaceSection({ model, settings }: { readonly model: SettingsModel; readonly settings: Settings }) {
  const { plan, field } = model;
  return (
    <PageSection title="Your pace">
      <Sheet tone="list">
        <NumberSetting label="Daily review limit" unit="minutes" min={5} max={60} {...field('reviewMinutesPerDay')} />
        <NumberSetting label="New cards per day" unit="cards" min={0} max={50} {...field('newCardsPerDay')} />
        <RetentionSetting plan={plan.value} {...field('retention')} />
        {plan.value && <Deadline plan={plan.value} model={model} />}
        {plan.value && <Weekly plan={plan.value} model={model} />}
        <ReminderSetting settings={settings} />
      </Sheet>
    </PageSection>
  );
}

/** The closed fold shows the date, so that it never hides why the days are fuller. */
function Deadline({ plan, model }: { readonly plan: OutlookInput; readonly model: SettingsModel }) {
  const { field, deadline, hasMissedDays } = model;
  const readyBy = field('readyBy');
  const summary = readyBy.value > 0 ? `Deadline: ${formatDate(readyBy.value, plan.today)}` : 'Deadline';
  return (
    <LinkedFold id="deadline" summary={summary}>
      <ReadyBySetting
        plan={plan}
        deadline={deadline.value}
        module={field('readyByModule')}
        weekdays={{ ...field('readyByWeekdays'), hasMissedDays: hasMissedDays.value }}
        {...readyBy}
      />
    </LinkedFold>
  );
}

/** Only offered after the course, but whoever has chosen it can always take it back. */
function Weekly({ plan, model }: { readonly plan: OutlookInput; readonly model: SettingsModel }) {
  const reviewOn = model.field('reviewOn');
  const isChosen = reviewOn.value !== 'everyDay';
  const [wasChosen] = useState(isChosen);
  if (!model.hasFinished.value && !isChosen && !wasChosen) return null;
  return (
    <LinkedFold
      id="weekly"
      summary={isChosen ? `Weekly review: ${formatReviewSchedule(reviewOn.value)}` : 'Weekly review'}
    >
      <WeeklySetting plan={plan} {...reviewOn} />
    </LinkedFold>
  );
}

interface LinkedFoldProps {
  readonly id: string;
  readonly summary: string;
  readonly children: ComponentChildren;
}

/** These folds appear after the page has opened, so the router cannot unfold them for a link. */
function LinkedFold({ id, summary, children }: LinkedFoldProps) {
  const isLinked = useServices().navigation.currentUrl().fragment === id;
  return (
    <Disclosure summary={summary} isOpen={isLinked}>
      <div id={id}>{children}</div>
    </Disclosure>
  );
}
