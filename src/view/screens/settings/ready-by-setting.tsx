import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { sharePerVisit } from '#progress/planning/deadline-pace.ts';
import { LONGEST_PLAN_DAYS, reachableDay, shortfall, type StudyPlan } from '#progress/planning/outlook.ts';
import { isWeekly } from '#progress/planning/weekly-review.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { DAY_MS, type StudyDay } from '#scheduling/study-day.ts';
import { queryOfFilter } from '#services/cards/card-filter.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { ChoiceField } from '#features/cards/choice-field.tsx';
import { dateWords } from '#features/words/date-words.ts';
import { gapWords } from '#features/words/gap-words.ts';
import styles from './settings-screen.module.css';
import { useDraft } from './use-draft.ts';

interface ReadyBySettingProps {
  readonly plan: StudyPlan;
  /** The module that the date applies to, which is empty for the whole course. */
  readonly module: { readonly value: string; readonly onChange: (value: string) => void };
  /** 0 if no date is chosen. */
  readonly value: StudyDay;
  readonly onChange: (value: StudyDay) => void;
}

/** Sets the date by which the learner wants to have started the cards of the course or of a module, and says whether it can be met. */
export function ReadyBySetting({ plan, module, value, onChange }: ReadyBySettingProps) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useDraft(value, textOf);
  const { content } = useServices();
  const [modules, setModules] = useState<readonly ModuleSummary[]>([]);
  useEffect(
    () =>
      void content.track().then(
        (track) => setModules(track.modules),
        () => {},
      ),
    [],
  );
  const { words, laterDay } = useMemo(() => readyByWords(plan, module.value), [plan]);
  const { today } = plan;
  const latest = today + LONGEST_PLAN_DAYS;
  const isAllowed = (day: StudyDay) => day === 0 || day === value || (day >= today && day <= latest);
  const isValid = isAllowed(dayOf(typed));
  const enter = (text: string) => {
    setTyped(text);
    const day = dayOf(text);
    if (day !== value && isAllowed(day)) onChange(day);
  };
  const choose = (day: StudyDay) => {
    enter(textOf(day));
    // The pressed button is about to disappear.
    field.current?.focus();
  };
  return (
    <div class="stack">
      <label class={styles.label} for={id}>
        Ready by
      </label>
      <div class={styles.date}>
        <input
          id={id}
          ref={field}
          class={styles.select}
          type="date"
          min={textOf(today)}
          max={textOf(latest)}
          value={typed}
          aria-invalid={!isValid}
          aria-describedby={`${id}-words`}
          onChange={(event) => enter(event.currentTarget.value)}
        />
        {value > 0 && <Button onClick={() => choose(0)}>Clear</Button>}
      </div>
      <ChoiceField
        label="What to learn by then"
        options={[['', 'The whole course'], ...modules.map(({ id, title }) => [id, `${id} ${title}`] as const)]}
        {...module}
      />
      <p class="quiet" id={`${id}-words`} aria-live="polite">
        {isValid ? words : 'Choose a date between today and a year from now.'}
      </p>
      {isValid && laterDay !== undefined && (
        <Button onClick={() => choose(laterDay)}>Move it to {dateWords(laterDay, today)}</Button>
      )}
      {plan.toLearn > 0 && (
        <Button
          variant="quiet"
          href={href(`/cards/${queryOfFilter({ module: module.value, from: 'course', show: 'new' })}`)}
        >
          See or cram the remaining cards
        </Button>
      )}
    </div>
  );
}

const textOf = (day: StudyDay): string => (day === 0 ? '' : new Date(day * DAY_MS).toISOString().slice(0, 10));
const dayOf = (text: string): StudyDay => (text === '' ? 0 : Date.parse(text) / DAY_MS);

/** Says what the chosen date means. If it cannot be met, `laterDay` is one that can. `module` is empty for the whole course. */
function readyByWords(plan: StudyPlan, module = ''): { readonly words: string; readonly laterDay?: StudyDay } {
  const { readyBy, gapDays, today, toLearn, introducedToday, newCardsPerDay, reviewMinutesPerDay } = plan;
  const remaining = `the remaining ${counted(toLearn, 'card')}${module && ` of ${module}`}`;
  if (toLearn === 0)
    return { words: `You’ve started every card in ${module || 'the core course'}, so only reviews remain.` };
  if (readyBy === 0)
    return {
      words: `If you have a deadline, set it here to spread ${remaining} over the days until then.`,
    };
  const date = dateWords(readyBy, today);
  if (readyBy < today)
    return {
      words: `Your date was ${date}, so you’re back to ${counted(newCardsPerDay, 'new card')} a ${isWeekly(plan, today) ? 'week' : 'day'}. You can choose another date for ${remaining}.`,
    };
  const rhythm = `The plan assumes that you study ${gapWords(gapDays)}${gapDays > 1 ? ', based on your latest visits' : ''}.`;
  const missing = shortfall(fsrs, plan);
  if (missing === 0) {
    const share = counted(sharePerVisit(plan, today, toLearn + introducedToday), 'new card');
    return {
      words: `${rhythm} To start ${remaining} by ${date}, you get ${share} ${gapDays > 1 ? 'per visit' : 'a day'} instead of the number above, which should fit your daily limit. Keep reading, because cards only come from sections you’ve read.`,
    };
  }
  const words = `${rhythm} With ${counted(reviewMinutesPerDay, 'minute')} a day, you probably won’t be ready by ${date}: there’s time for about ${toLearn - missing} of ${remaining}. To get further, ${gapDays > 1 ? 'study more often, ' : ''}allow more minutes or lower the retention.`;
  const laterDay = reachableDay(fsrs, plan);
  return laterDay === null ? { words } : { words, laterDay };
}
