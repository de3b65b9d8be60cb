import { useMemo } from 'preact/hooks';
import { capitalise } from '#base/capitalise.ts';
import { weekdays, type Settings } from '#study/progress/log/settings.ts';
import type { Collection } from '#study/planner/collection.ts';
import { findUpcomingReview } from '#study/planner/return-days.ts';
import { describeUpcomingReview } from '#view/features/day/upcoming-review-text.ts';
import { SelectField } from '#view/ui/fields/select-field.tsx';

interface WeeklySettingProps {
  readonly collection: Collection;
  readonly value: Settings['reviewOn'];
  readonly onChange: (value: Settings['reviewOn']) => void;
}

export const formatReviewSchedule = (value: Settings['reviewOn']): string =>
  value === 'everyDay' ? 'Every day' : `On ${capitalise(value)}s`;

const options = (['everyDay', ...weekdays] as const).map((value) => [value, formatReviewSchedule(value)] as const);

/** Lets a learner who has finished the course review on just one day a week, and explains the trade-off. */
export function WeeklySetting({ collection, value, onChange }: WeeklySettingProps) {
  const nextReviewText = useMemo(
    () => describeUpcomingReview(collection, findUpcomingReview(collection)),
    [collection],
  );
  return (
    <div class="stack">
      <p>
        You’ll forget more than with daily reviews, especially the cards you’ve learned recently. Each review is also
        longer, and can take up to a week’s minutes.
      </p>
      <SelectField
        label="When to review"
        {...{ value, options }}
        onChange={(selectedValue) => onChange(weekdays.find((day) => day === selectedValue) ?? 'everyDay')}
      />
      <p aria-live="polite">{nextReviewText}</p>
      <p class="quiet">
        The week’s new cards and practice also come on that day, and if you miss it, the review waits for you.
        {collection.settings.readyBy >= collection.today &&
          ' Until your deadline has passed, you still review every day.'}{' '}
        After a change, create your reminder’s calendar file again.
      </p>
    </div>
  );
}
