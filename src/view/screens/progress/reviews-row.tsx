import { useLayoutEffect, useMemo } from 'preact/hooks';
import { counted } from '#base/plural.ts';
import { plainText } from '#content/text/markup.ts';
import type { Collection } from '#study/planner/collection.ts';
import { reviewHistory } from '#study/progress/memory/review-history.ts';
import { describeDue } from '#study/scheduling/study-day.ts';
import { askedCards } from '#study/planner/day-plan.ts';
import { upcomingReview } from '#study/planner/return-days.ts';
import { upcomingWords } from '#view/features/day/upcoming-review-text.ts';
import { FoldRow } from '#view/features/page/collapsible-row.tsx';
import { findRetiredCards, getRetiredCardAnchor, RETIRED_CARDS_ID } from '#device/services/cards/retired-cards.ts';
import { useServices } from '#device/services/services.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { ReviewChart } from './review-chart.tsx';

/** How the recent reviews went, when the next one is, and which cards an update has taken out of the reviews. */
export function ReviewsRow({ collection }: { readonly collection: Collection }) {
  const next = useMemo(() => upcomingReview(collection), [collection]);
  const retired = findRetiredCards(collection);
  const isLinked = useLinkToRetiredCards();
  const days = useMemo(() => reviewHistory(collection.studyRows.cardRows, collection.today), [collection]);
  const hasAnswers = days.some(({ recalled, missed }) => recalled + missed > 0);
  if (!next && !hasAnswers && retired.length === 0) return null;
  return (
    <FoldRow
      title="Your reviews"
      isOpen={isLinked}
      end={next && `${askedCards(next).length} ${describeDue(next.today, collection.today)}`}
    >
      {hasAnswers && <ReviewChart days={days} today={collection.today} />}
      {next && <p>{upcomingWords(collection, next)}</p>}
      {retired.length > 0 && (
        <h3 id={RETIRED_CARDS_ID}>An update has removed {counted(retired.length, 'card')} from your reviews</h3>
      )}
      {retired.map(({ id, prompt, reason, reworded }) => (
        <div key={id} id={getRetiredCardAnchor(id)} class="stack tight">
          <strong>{prompt === undefined ? id.replaceAll('-', ' ') : plainText(prompt)}</strong>
          <p class="quiet">{reason}</p>
          {reworded && (
            <p>
              Your version: <q>{reworded.prompt}</q> {reworded.answer && <q>{reworded.answer}</q>}
            </p>
          )}
        </div>
      ))}
    </FoldRow>
  );
}

/** Whether the URL names the retired cards or one of them. The router can't scroll there, because they load later. */
function useLinkToRetiredCards(): boolean {
  const { navigation } = useServices();
  const fragment = useMemo(() => navigation.address().fragment, []);
  const isLinked = fragment.startsWith(RETIRED_CARDS_ID);
  useLayoutEffect(() => {
    if (!isLinked) return;
    const target = document.getElementById(fragment) ?? document.getElementById(RETIRED_CARDS_ID);
    moveFocus(target);
    target?.scrollIntoView({ block: 'start' });
  }, []);
  return isLinked;
}
