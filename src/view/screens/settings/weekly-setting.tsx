import { useMemo } from 'preact/hooks';
import { capitalized } from '#base/capitalized.ts';
import { counted } from '#base/counted.ts';
import { weekdays, type Settings } from '#progress/log/settings.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { rhythmOutlook, type StudyPlan } from '#progress/planning/outlook.ts';
import { openReview, planOfQueue } from '#services/study/planned-day.ts';
import { nextReview } from '#services/study/returns.ts';
import type { TodaysQueue } from '#services/study/todays-queue.ts';
import { useQueue } from '#features/memory/use-queue.ts';
import { dayWords } from '#features/words/date-words.ts';
import { ChoiceField } from '#features/cards/choice-field.tsx';

interface WeeklySettingProps {
  readonly plan: StudyPlan;
  readonly value: Settings['reviewOn'];
  readonly onChange: (value: Settings['reviewOn']) => void;
}

export const rhythmWords = (value: Settings['reviewOn']): string =>
  value === 'everyDay' ? 'Every day' : `On ${capitalized(value)}s`;

const options = (['everyDay', ...weekdays] as const).map((value) => [value, rhythmWords(value)] as const);

/** Lets a finished learner review on one weekday only, after saying what that costs. */
export function WeeklySetting({ plan, value, onChange }: WeeklySettingProps) {
  const cost = useMemo(() => costWords(plan), [plan]);
  const queue = useQueue();
  const next = useMemo(() => queue && nextWords(queue), [queue]);
  return (
    <div class="stack">
      <p>{cost}</p>
      <ChoiceField
        label="When to review"
        {...{ value, options }}
        onChange={(chosen) => onChange(weekdays.find((day) => day === chosen) ?? 'everyDay')}
      />
      <p aria-live="polite">{next}</p>
      <p class="quiet">
        New cards also come only on that day, and if you miss it, the review waits for you.
        {plan.readyBy >= plan.today && ' Until your deadline has passed, you still review every day.'} After a change,
        create your reminder’s calendar file again.
      </p>
    </div>
  );
}

/** An average says little about the first weekly review, which can be several times as long. */
function nextWords(queue: TodaysQueue): string {
  if (!openReview(queue) && planOfQueue(queue).laterMinutes > 0)
    return 'Your next review is today, after the next section.';
  const next = openReview(queue) ? queue : nextReview(queue);
  const review = next && openReview(next);
  if (!next || !review) return '';
  const day = next === queue ? 'today' : `on ${dayWords(next.today)}`;
  const cards = counted(review.cards + review.retries, 'card');
  return `Your next review is ${day}, with ${cards} in about ${counted(review.minutes, 'minute')}.`;
}

function costWords(plan: StudyPlan): string {
  if (plan.cards.length === 0) return 'Once you’ve started some cards, you’ll see here what a weekly review costs.';
  const outlook = rhythmOutlook(fsrs, plan);
  const [ifDaily, ifWeekly] = [Math.round(outlook.ifDaily), Math.round(outlook.ifWeekly)];
  const comparison = ifWeekly < ifDaily ? `instead of ${ifDaily}` : 'which is no fewer than';
  const minutes = counted(Math.ceil(outlook.minutesPerWeek), 'minute');
  return `Just before a weekly review, you would recall about ${ifWeekly} of your ${counted(plan.cards.length, 'card')}, ${comparison} with daily reviews. Over the next three months, that review would take ${minutes} on average, including its new cards.`;
}
