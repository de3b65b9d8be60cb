import { useId, useMemo, useRef } from 'preact/hooks';
import { LONGEST_PLAN_DAYS, type StudyPlan } from '#scheduling/outlook.ts';
import { DAY_MS, type StudyDay } from '#scheduling/study-day.ts';
import { Button } from '#ui/controls/button.tsx';
import { dateWords } from '#features/words/date-words.ts';
import { readyByWords } from './ready-by-words.ts';
import styles from './settings-screen.module.css';
import { useDraft } from './use-draft.ts';

interface ReadyBySettingProps {
  readonly plan: StudyPlan;
  /** 0 if no date is chosen. */
  readonly value: StudyDay;
  readonly onChange: (value: StudyDay) => void;
}

/** Sets the date by which the learner wants to have started every card, and says whether it can be met. */
export function ReadyBySetting({ plan, value, onChange }: ReadyBySettingProps) {
  const id = useId();
  const field = useRef<HTMLInputElement>(null);
  const [typed, setTyped] = useDraft(value, textOf);
  const { words, laterDay } = useMemo(() => readyByWords(plan), [plan]);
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
      <p class="quiet" id={`${id}-words`} aria-live="polite">
        {isValid ? words : 'Choose a date between today and a year from now.'}
      </p>
      {isValid && laterDay !== undefined && (
        <Button onClick={() => choose(laterDay)}>Move it to {dateWords(laterDay, today)}</Button>
      )}
    </div>
  );
}

const textOf = (day: StudyDay): string => (day === 0 ? '' : new Date(day * DAY_MS).toISOString().slice(0, 10));
const dayOf = (text: string): StudyDay => (text === '' ? 0 : Date.parse(text) / DAY_MS);
