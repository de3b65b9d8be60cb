import type { VNode } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { formatList } from '#base/format-list.ts';
import type { Collection } from '#study/planner/collection.ts';
import { findCaseToRetry, listWeakIdeas } from '#study/planner/weak-ideas.ts';
import { getFirstGrades } from '#study/scheduling/session.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { getCaseRetryPath } from '#view/features/cases/case-links.ts';
import { describeEarlyStop } from './describe-early-stop.ts';
import { describeMasteryChanges } from './describe-mastery-changes.ts';
import { MissedCards } from './missed-cards.tsx';
import { buildReviewDots } from './review-dots.ts';
import { type ReviewEndProps, describeReviewScore } from './review-end.tsx';
import { ReviewScore } from './review-score.tsx';
import styles from './review-end.module.css';

/** The summary of a picked review, which says what has become of the ideas that it practised. */
export function PickedEnd({ model, modules, review: { collection, filter } }: ReviewEndProps): VNode {
  const { session, rememberedConcepts, ownCards } = model.state.value;
  const headingRef = useFocus<HTMLHeadingElement>(session.past !== null);
  useLayoutEffect(() => scrollTo(0, 0), []);
  const grades = getFirstGrades(session);
  const missedIds = [...grades].flatMap(([card, grade]) => (grade === 'again' ? card : []));
  const ideaIds = filter?.ideas ?? [];
  const missedCase = findCaseToRetry(collection, ideaIds);
  return (
    <>
      <div class={styles.listed}>
        <ReviewScore
          nodes={buildReviewDots([...grades.keys()], (card) => !missedIds.includes(card), model.getModuleId, modules)}
          kicker="Practice done"
          title={grades.size > 0 ? describeReviewScore([...grades.values()]) : 'No cards to practise'}
          headingRef={headingRef}
        >
          {[
            describeEarlyStop(session),
            describeIdeas(collection, ideaIds),
            describeMasteryChanges(collection, rememberedConcepts),
          ]
            .filter(Boolean)
            .join(' ')}
        </ReviewScore>
        {missedIds.length > 0 && <MissedCards {...{ missedIds, collection, ownCards, modules }} />}
      </div>
      <StudyFooter isCentred={!missedCase}>
        {missedCase && <Button href={href(getCaseRetryPath(missedCase.id))}>Retry the case</Button>}
        <Button variant="go" href={href(filter?.origin.path ?? '/')} returns>
          Done
        </Button>
      </StudyFooter>
    </>
  );
}

function describeIdeas(collection: Collection, ideaIds: readonly string[]): string {
  const weakIds = listWeakIdeas(collection).map(({ section }) => section.id);
  const ideas = collection.studyRows.modules
    .flatMap(({ sections }) => sections)
    .filter(({ id }) => ideaIds.includes(id));
  const listTitles = (isWeak: boolean): string =>
    formatList(ideas.filter(({ id }) => weakIds.includes(id) === isWeak).map(({ title }) => `“${title}”`));
  const [cleared, weak] = [listTitles(false), listTitles(true)];
  return [
    cleared && `You have no misses left in ${cleared}.`,
    weak && `You still have misses in ${weak}. A miss is cleared when you get it right on a later day.`,
  ]
    .filter(Boolean)
    .join(' ');
}
