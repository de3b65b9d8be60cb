import type { VNode } from 'preact';
import { formatCount } from '#base/plural.ts';
import type { DayOverview } from '#study/planner/day-overview.ts';
import type { ModuleSummary } from '#content/compiled.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { describeUpcomingPlan, describeMoreDueCards } from '#view/features/day/outlook-text.ts';
import styles from './suggestion-card.module.css';
import type { Suggestion } from './suggestion.ts';

interface SuggestionCardProps {
  readonly suggestion: Suggestion | null;
  /** `undefined` until the log has been read. */
  readonly day: DayOverview | undefined;
  /** How many concepts are fading. */
  readonly fadingCount: number;
}

/**
 * Suggests what to do next. Once today's tasks are done, the card says so and its button is no longer the primary one.
 */
export function SuggestionCard({ suggestion, day, fadingCount }: SuggestionCardProps): VNode | null {
  if (!suggestion && !day?.isDone) return null;
  return (
    <section
      class={`lines ${styles.card}`}
      aria-label="What to do next"
      data-hue={findSuggestedModule(suggestion, day)?.hue}
    >
      {day?.isDone && (
        <div class={styles.done}>
          <Icon name="check" />
          <b>Done for today </b>
          {day.collection && day.remainingCounts.due > 0 && (
            <p class="quiet">{describeMoreDueCards(day.remainingCounts.due, day.collection)}</p>
          )}
          {!suggestion?.step && day.collection && <p class="quiet">{describeUpcomingPlan(day.collection)}</p>}
        </div>
      )}
      {suggestion && (
        <div class={styles.suggestion}>
          <div>
            {!suggestion.isWarning && <p class="kicker">{suggestion.redoModule ? 'Worth redoing' : 'Up next'} </p>}
            <h2 data-warning={suggestion.isWarning}>{suggestion.title} </h2>
            <p class="quiet">{suggestion.note} </p>
          </div>
          <Button variant={day?.isDone ? 'plain' : 'go'} href={href(suggestion.path)}>
            {suggestion.label}
          </Button>
        </div>
      )}
      {fadingCount > 0 && !suggestion?.isWarning && (
        <p class={`quiet ${styles.fading}`}>
          {formatCount(fadingCount, 'concept is', 'concepts are')} still fading, and will recover as you recall the
          cards.
        </p>
      )}
    </section>
  );
}

/** Returns the module whose hue the card uses: the suggestion's, or else the next step's, or else the last module. */
const findSuggestedModule = (suggestion: Suggestion | null, day: DayOverview | undefined): ModuleSummary | undefined =>
  suggestion?.redoModule ?? (suggestion?.step ?? day?.plan.step)?.module ?? day?.modules.at(-1);
