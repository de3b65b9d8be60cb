import { useId, useMemo, useRef } from 'preact/hooks';
import type { Collection } from '#study/planner/collection.ts';
import { DAY_MS, type StudyDay } from '#study/scheduling/study-day.ts';
import { serialiseCardFilter } from '#device/services/cards/card-filter-url.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { SelectField } from '#view/ui/fields/select-field.tsx';
import { countCardsToStart, describeDeadline } from './deadline-summary.ts';
import styles from './settings-screen.module.css';
import { useDraftValue } from './use-draft-value.ts';
import { WeekdaysSetting, type WeekdaysSettingProps } from './weekdays-setting.tsx';

const MAX_DAYS_TO_DEADLINE = 365;

interface ReadyBySettingProps {
  readonly collection: Collection;
  /**
   * The state of the module picker. `value` is the ID of the module that the deadline applies to, or '' for the whole
   * course.
   */
  readonly module: { readonly value: string; readonly onChange: (value: string) => void };
  readonly weekdays: WeekdaysSettingProps;
  /** The deadline's date, or 0 if none is set. */
  readonly value: StudyDay;
  readonly onChange: (value: StudyDay) => void;
}

/** The deadline picker, for the whole course or one module. It also shows the remaining work. */
export function ReadyBySetting({
  collection,
  module: moduleField,
  weekdays,
  value: deadlineDay,
  onChange,
}: ReadyBySettingProps) {
  const id = useId();
  const inputRef = useRef<HTMLInputElement>(null);
  const [draftText, setDraftText] = useDraftValue(deadlineDay, toDateInputValue);
  const { studyRows, today } = collection;
  const paragraphs = useMemo(() => describeDeadline(collection), [collection]);
  const maxDay = today + MAX_DAYS_TO_DEADLINE;
  // 0 clears the deadline. The saved date is allowed even if it has passed, so that it isn't flagged as invalid.
  const isAllowed = (day: StudyDay) => day === 0 || day === deadlineDay || (day >= today && day <= maxDay);
  const isValid = isAllowed(parseDateInputValue(draftText));
  const updateDate = (text: string) => {
    setDraftText(text);
    const day = parseDateInputValue(text);
    if (day !== deadlineDay && isAllowed(day)) onChange(day);
  };
  const clear = () => {
    updateDate('');
    // The Clear button is about to disappear, so move the focus to the date field.
    inputRef.current?.focus();
  };
  return (
    <div class="stack">
      <label class={styles.label} for={id}>
        Ready by
      </label>
      <div class={styles.date}>
        <input
          id={id}
          ref={inputRef}
          class={styles.select}
          type="date"
          min={toDateInputValue(today)}
          max={toDateInputValue(maxDay)}
          value={draftText}
          aria-invalid={!isValid}
          aria-describedby={`${id}-words`}
          onChange={(event) => updateDate(event.currentTarget.value)}
        />
        {deadlineDay > 0 && <Button onClick={clear}>Clear</Button>}
      </div>
      {deadlineDay >= today && <WeekdaysSetting {...weekdays} />}
      <SelectField
        label="What to learn by then"
        options={[
          ['', 'The whole course'],
          ...studyRows.modules.map(({ id: moduleId, title }) => [moduleId, `${moduleId} ${title}`] as const),
        ]}
        {...moduleField}
      />
      <div class="stack tight quiet" id={`${id}-words`} aria-live="polite">
        {(isValid ? paragraphs : ['Choose a date between today and a year from now.']).map((text) => (
          <p key={text}>{text} </p>
        ))}
      </div>
      {countCardsToStart(collection) > 0 && (
        <Button
          variant="quiet"
          href={href(`/cards/${serialiseCardFilter({ module: moduleField.value, from: 'course', show: 'new' })}`)}
        >
          See or cram the remaining cards
        </Button>
      )}
    </div>
  );
}

/**
 * A `StudyDay` counts days since 1 January 1970, so it converts to "YYYY-MM-DD" in UTC. 0 (no date) becomes an empty
 * string.
 */
const toDateInputValue = (day: StudyDay): string =>
  day === 0 ? '' : new Date(day * DAY_MS).toISOString().slice(0, 10);
const parseDateInputValue = (text: string): StudyDay => (text === '' ? 0 : Date.parse(text) / DAY_MS);
