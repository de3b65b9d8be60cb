import type { VNode } from 'preact';
import { useId } from 'preact/hooks';
import type { DayOverview } from '#study/planner/day-overview.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { describeUpcomingPlan, describeMoreDueCards } from '#view/features/day/outlook-text.ts';
import { formatWeekday } from '#view/features/formatting/format-date.ts';
import styles from './suggestion-button.module.css';
import type { SuggestionText } from './suggestion-text.ts';

interface SuggestionButtonProps {
  readonly suggestion: SuggestionText | undefined;
  /** `undefined` until the log has been read. */
  readonly day: DayOverview | undefined;
}

/** What to do next, and why. On a finished day or a day off, it says so, and the button isn't the primary one. */
export function SuggestionButton({ suggestion, day }: SuggestionButtonProps): VNode | null {
  const reasonId = useId();
  if (!suggestion && !day?.isDone) return null;
  return (
    <section class={`stack ${styles.suggestion}`} aria-label="What to do next">
      {day?.isDone && day.collection && (
        <p class="quiet">
          <b class={styles.done}>
            <Icon name="check" />
            Done for today.{' '}
          </b>
          {day.remainingCounts.due > 0 && `${describeMoreDueCards(day.remainingCounts.due, day.collection)} `}
          {!suggestion && describeUpcomingPlan(day.collection)}
        </p>
      )}
      {day?.plan.isDayOff && !day.isDone && <p class="quiet">{formatWeekday(day.today)} is a day off.</p>}
      {suggestion && (
        <>
          <Button
            variant={day?.isDone || day?.plan.isDayOff ? 'plain' : 'go'}
            href={href(suggestion.path)}
            describedBy={reasonId}
          >
            <span>
              {suggestion.label} {suggestion.minutes && <span class="unbroken">· {suggestion.minutes} min </span>}
            </span>
          </Button>
          <p class="quiet" id={reasonId}>
            {suggestion.reason}
          </p>
        </>
      )}
    </section>
  );
}
