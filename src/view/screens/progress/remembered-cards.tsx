import { Fragment, type VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { Collection } from '#study/planner/collection.ts';
import {
  type RememberedCards,
  countRememberedCourseCards,
  countRememberedOwnCards,
} from '#study/cards/remembered-cards.ts';
import { DAYS_PER_WEEK } from '#study/planner/rhythm.ts';
import type { StudyDay } from '#study/scheduling/study-day.ts';
import { Panel } from './panel.tsx';
import { RememberedChart } from './remembered-chart.tsx';

interface CollectionProps {
  readonly collection: Collection;
}

const NOT_SEEN_LABEL = 'not seen yet';

/** It's left out until the learner has answered one of the course's cards. */
export function RememberedCourseCards({ collection }: CollectionProps): VNode | null {
  const cards = useMemo(() => countRememberedCourseCards(collection), [collection]);
  if (cards.unseenCount === cards.cardCount) return null;
  const title = `You remember ${cards.rememberedCount} of ${formatCount(cards.cardCount, 'card')}`;
  return <RememberedPanel title={title} cards={cards} today={collection.today} unseenLabel={NOT_SEEN_LABEL} />;
}

export function RememberedOwnCards({ collection }: CollectionProps): VNode {
  const cards = useMemo(() => countRememberedOwnCards(collection), [collection]);
  const total = formatCount(cards.cardCount, 'card');
  if (cards.unseenCount === cards.cardCount) {
    return (
      <Panel title={`You have ${total} of your own`}>
        <p class="quiet">After your first review here, you’ll see how many you remember.</p>
      </Panel>
    );
  }
  // The learner has seen a card that came with a schedule, but in another app.
  const hasImportedSchedules = Boolean(collection.studyRows.ownDeck?.imported?.dueDays.size);
  return (
    <RememberedPanel
      title={`You remember ${cards.rememberedCount} of your ${total}`}
      cards={cards}
      today={collection.today}
      unseenLabel={hasImportedSchedules ? 'not reviewed here yet' : NOT_SEEN_LABEL}
    />
  );
}

interface RememberedPanelProps {
  readonly title: string;
  readonly cards: RememberedCards;
  readonly today: StudyDay;
  readonly unseenLabel: string;
}

function RememberedPanel({ title, cards, today, unseenLabel }: RememberedPanelProps): VNode {
  const { cardCount, rememberedCount, forgottenCount, unseenCount, history } = cards;
  const weekAgoCount = history.at(-1 - DAYS_PER_WEEK);
  const figures = [
    `${rememberedCount} remembered`,
    ...(forgottenCount > 0 ? [`${forgottenCount} to refresh`] : []),
    ...(unseenCount > 0 ? [`${unseenCount} ${unseenLabel}`] : []),
  ];
  return (
    <Panel title={title}>
      {weekAgoCount !== undefined && <p class="quiet">{describeChange(rememberedCount - weekAgoCount)}</p>}
      {history.length > 0 && <RememberedChart history={history} cardCount={cardCount} today={today} />}
      <p class="quiet">
        {figures.map((figure, index) => (
          <Fragment key={figure}>
            {index > 0 && ' · '}
            <span class="unbroken">{figure}</span>
          </Fragment>
        ))}
      </p>
    </Panel>
  );
}

function describeChange(change: number): string {
  if (change === 0) return 'The same as a week ago';
  return `${Math.abs(change)} ${change > 0 ? 'more' : 'fewer'} than a week ago`;
}
