import { useId, useMemo } from 'preact/hooks';
import { counted, nounFor } from '#base/counted.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { outlook, OUTLOOK_DAYS, type StudyPlan } from '#progress/planning/outlook.ts';
import { isWeekly, reviewMinutesOn, WEEK_DAYS } from '#progress/planning/weekly-review.ts';
import { SECONDS_PER_CARD } from '#scheduling/review-time.ts';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { useDraft } from './use-draft.ts';
import styles from './settings-screen.module.css';

interface RetentionSettingProps {
  readonly plan: StudyPlan | null;
  /** From 0.8 to 0.97. */
  readonly value: number;
  readonly onChange: (value: number) => void;
}

/**
 * Sets how likely the learner wants to recall a card when it is asked, and says how many reviews that takes. The value
 * is saved when the learner lets go of the slider.
 */
export function RetentionSetting({ plan, value, onChange }: RetentionSettingProps) {
  const id = useId();
  const [percent, setPercent] = useDraft(value, percentOf);
  return (
    <>
      <div class={`stack tight ${styles.retention}`}>
        <label class={styles.label} for={id}>
          Desired retention <output class="unbroken">{percent} %</output>
        </label>
        <input
          id={id}
          type="range"
          min={80}
          max={97}
          step={1}
          value={percent}
          aria-valuetext={`${percent} percent`}
          aria-describedby={`${id}-cost`}
          onInput={(event) => setPercent(Number(event.currentTarget.value))}
          onChange={(event) => onChange(Number(event.currentTarget.value) / 100)}
        />
        <p class="quiet" id={`${id}-cost`}>
          A card returns when your chance of recalling it drops this low.
        </p>
      </div>
      <Disclosure summary="How many reviews that takes">
        <div class="stack tight quiet">{plan && <Estimate plan={plan} retention={percent / 100} />}</div>
      </Disclosure>
    </>
  );
}

/** The reviews that a retention takes, beside the cards that the learner would remember for it. */
function Estimate({ plan, retention }: { readonly plan: StudyPlan; readonly retention: number }) {
  const { reviewsPerDay, remembered, started, fullDays } = useMemo(
    () => outlook(fsrs, { ...plan, retention, gapDays: 1 }),
    [plan, retention],
  );
  const { cards, today } = plan;
  const [days, period, limit] = isWeekly(plan, today) ? [WEEK_DAYS, 'week', 'weekly'] : [1, 'day', 'daily'];
  const mostMinutes = reviewMinutesOn(plan, today);
  const reviews = Math.ceil(days * reviewsPerDay);
  const minutes = (days * reviewsPerDay * SECONDS_PER_CARD) / 60;
  return (
    <>
      <p>
        A change applies from each card’s next review. If you study {limit} for the next {OUTLOOK_DAYS} days:
      </p>
      <div class={styles.outlook} aria-live="polite" aria-atomic="true">
        <p>
          <b>{reviews}</b> <Bar share={minutes / mostMinutes} />
          {nounFor(reviews, 'review')} a {period} on average, in {Math.ceil(minutes)} of your{' '}
          {counted(mostMinutes, 'minute')}
        </p>
        <p>
          <b>{Math.round(remembered)}</b> <Bar share={remembered / Math.max(1, started)} />
          of {counted(started, 'card')} remembered by then
        </p>
      </div>
      <p>
        Based on {counted(cards.length, 'card')} you’ve started and {started - cards.length} still to come.{' '}
        {fullDays > 0
          ? `On ${counted(fullDays, 'day')}, you would reach your ${limit} limit.`
          : `You would stay within your ${limit} limit.`}
      </p>
    </>
  );
}

function Bar({ share }: { readonly share: number }) {
  return (
    <svg aria-hidden="true">
      <rect width={`${share * 100}%`} height="100%" />
    </svg>
  );
}

const percentOf = (share: number): number => Math.round(share * 100);
