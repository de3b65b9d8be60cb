import { useEffect, useId, useMemo, useRef, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { sharePerVisit } from '#planner/deadline-pace.ts';
import { LONGEST_PLAN_DAYS, reachableDay, shortfall, type StudyPlan } from '#planner/outlook.ts';
import { isWeekly } from '#planner/rhythm.ts';
import { fsrs } from '#scheduling/fsrs.ts';
import { DAY_MS, type StudyDay } from '#scheduling/study-day.ts';
import { queryOfFilter } from '#services/cards/card-filter.ts';
import { href } from '#services/device/navigation-service.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { ChoiceField } from '#features/cards/choice-field.tsx';
import { dateWords } from '#features/words/date-words.ts';
import { cardsVerdict, stepsVerdict } from '#features/day/deadline-words.ts';
import type { Deadline } from '#planner/deadline.ts';
import styles from './settings-screen.module.css';
import { useDraft } from './use-draft.ts';

interface ReadyBySettingProps {
  readonly plan: StudyPlan;
  readonly deadline: Deadline | null;
  /** The module that the date applies to, which is empty for the whole course. */
  readonly module: { readonly value: string; readonly onChange: (value: string) => void };
  /** 0 if no date is chosen. */
  readonly value: StudyDay;
  readonly onChange: (value: StudyDay) => void;
}

/** Sets the date by which the learner wants to have started the cards of the course or of a module, and says whether it can be met. */
export function ReadyBySetting({ plan, deadline, module, value, onChange }: ReadyBySettingProps) {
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
  const missing = useMemo(() => (plan.readyBy >= plan.today ? shortfall(fsrs, plan) : 0), [plan]);
  const laterDay = useMemo(() => (missing > 0 ? reachableDay(fsrs, plan) : null), [plan]);
  const words = deadline ? deadlineWords(deadline, plan, missing) : noDeadlineWords(plan, module.value);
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
      {isValid && laterDay !== null && (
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

/** Today's verdict, followed by what it assumes and what the learner can do about it. */
function deadlineWords(deadline: Deadline, plan: StudyPlan, missing: number): string {
  const { gapDays, today, toLearn, introducedToday } = plan;
  const share = counted(sharePerVisit(plan, today, toLearn + introducedToday), 'new card');
  const advice =
    missing > 0
      ? `To be ready in time, ${gapDays > 1 ? 'study more often, ' : ''}allow more minutes or lower the retention.`
      : `You get up to ${share} per visit instead of the number above, but only from sections you’ve read.`;
  const sentences = [
    stepsVerdict(deadline, today),
    cardsVerdict(deadline, toLearn, missing),
    toLearn > 0 && advice,
    gapDays === 1 && toLearn + deadline.steps.length > 0 && 'The plan assumes that you study every day.',
  ];
  return sentences.filter(Boolean).join(' ');
}

/** `module` is empty for the whole course. */
function noDeadlineWords(plan: StudyPlan, module: string): string {
  const { readyBy, today, toLearn, newCardsPerDay } = plan;
  const remaining = `the remaining ${counted(toLearn, 'card')}${module && ` of ${module}`}`;
  if (toLearn === 0) return `You’ve started every card in ${module || 'the core course'}.`;
  if (readyBy === 0) return `If you have a deadline, set it here to spread ${remaining} over the days until then.`;
  return `Your date was ${dateWords(readyBy, today)}, so you’re back to ${counted(newCardsPerDay, 'new card')} a ${isWeekly(plan, today) ? 'week' : 'day'}. You can choose another date for ${remaining}.`;
}
