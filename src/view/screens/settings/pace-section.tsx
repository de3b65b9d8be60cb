import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { type Settings, settingRules } from '#study/progress/log/settings.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { Sheet } from '#view/ui/layout/sheet.tsx';
import { PageSection } from '#view/features/page/settings-page.tsx';
import { formatDate } from '#view/features/formatting/format-date.ts';
import { useServices } from '#device/services/services.ts';
import { NumberSetting } from './number-setting.tsx';
import { ReadyBySetting } from './ready-by-setting.tsx';
import { ReminderSetting } from './reminder-setting.tsx';
import { RetentionSetting } from './retention-setting.tsx';
import type { SettingsModel } from './settings-model.ts';
import { formatReviewSchedule, WeeklySetting } from './weekly-setting.tsx';

/** The pace settings: the daily limits, desired retention, deadline, weekly review and reminder. */
export function PaceSection({ model, settings }: { readonly model: SettingsModel; readonly settings: Settings }) {
  const { field } = model;
  const collection = model.collection.value;
  return (
    <PageSection title="Your pace">
      <Sheet tone="list">
        <NumberSetting
          label="Minutes a day"
          unit="minutes"
          min={settingRules.minutesPerDay.least}
          max={settingRules.minutesPerDay.most}
          note="That covers your review, sections and practice."
          {...field('minutesPerDay')}
        />
        <NumberSetting
          label="New cards per day"
          unit="cards"
          min={0}
          max={50}
          note={
            collection?.settings.hasSetNewCards
              ? 'That limits the course’s cards and your own.'
              : 'Until you change it, that only limits your own cards.'
          }
          {...field('newCardsPerDay')}
        />
        <RetentionSetting collection={collection} {...field('retention')} />
        {collection && <DeadlineDisclosure collection={collection} model={model} />}
        {collection && <WeeklyReviewDisclosure collection={collection} model={model} />}
        <ReminderSetting settings={settings} onHourChange={model.field('reminderHour').onChange} />
      </Sheet>
    </PageSection>
  );
}

interface DisclosureProps {
  readonly collection: Collection;
  readonly model: SettingsModel;
}

/** The deadline settings. The summary shows the date even when collapsed. */
function DeadlineDisclosure({ collection, model }: DisclosureProps) {
  const { field } = model;
  const readyBy = field('readyBy');
  const summary = readyBy.value > 0 ? `Deadline: ${formatDate(readyBy.value, collection.today)}` : 'Deadline';
  return (
    <LinkableDisclosure id="deadline" summary={summary}>
      <ReadyBySetting
        collection={collection}
        module={field('readyByModule')}
        weekdays={field('readyByWeekdays')}
        {...readyBy}
      />
    </LinkableDisclosure>
  );
}

/** Only offered once the course is finished, but a learner who has turned on weekly review can always turn it off. */
function WeeklyReviewDisclosure({ collection, model }: DisclosureProps) {
  const reviewOn = model.field('reviewOn');
  const isEnabled = reviewOn.value !== 'everyDay';
  // Stay visible after weekly review is turned off, so that the control doesn't vanish while it's being used.
  const [wasEnabled] = useState(isEnabled);
  if (!collection.studyRows.isCoursePassed && !isEnabled && !wasEnabled) return null;
  return (
    <LinkableDisclosure
      id="weekly"
      summary={isEnabled ? `Weekly review: ${formatReviewSchedule(reviewOn.value)}` : 'Weekly review'}
    >
      <WeeklySetting collection={collection} {...reviewOn} />
    </LinkableDisclosure>
  );
}

interface LinkableDisclosureProps {
  readonly id: string;
  readonly summary: string;
  readonly children: ComponentChildren;
}

/**
 * A disclosure that expands if the URL's fragment is `id`. It renders after the page has opened, which is too late for
 * the router to expand it.
 */
function LinkableDisclosure({ id, summary, children }: LinkableDisclosureProps) {
  const isLinked = useServices().navigation.currentUrl().fragment === id;
  return (
    <Disclosure summary={summary} isOpen={isLinked}>
      <div id={id}>{children}</div>
    </Disclosure>
  );
}
