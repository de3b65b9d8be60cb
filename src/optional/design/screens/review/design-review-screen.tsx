import { useLayoutEffect, useRef } from 'preact/hooks';
import type { QuestionPages } from '#content/compiled.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import type { Hue } from '#view/ui/styles/hue.ts';
import { createDesignReviewModel } from './design-review-model.ts';
import { SavedReviews } from './saved-reviews.tsx';
import { ReviewForm } from './review-form.tsx';
import { WorkedExamples } from './worked-examples.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';

interface DesignReviewData {
  readonly pages: QuestionPages;
  /** The last module's hue, which the other pages about the questions use too. */
  readonly hue: Hue | undefined;
}

export const designReviewScreen: Screen<DesignReviewData> = {
  load: async (_params, content) => {
    const [pages, { modules }] = await Promise.all([content.questions(), content.track()]);
    return pages.questions.length > 0 ? { pages, hue: modules.at(-1)?.hue } : undefined;
  },
  title: () => 'Design review',
  View: DesignReviewView,
};

function DesignReviewView({ data: { pages, hue } }: { readonly data: DesignReviewData }) {
  const { questions } = pages;
  const exampleIds = pages.workedExamples.map(({ id }) => id);
  const model = useScreenModel((services) => createDesignReviewModel(services, exampleIds));
  const { reviews, openReview, error } = model.state.value;
  // The open review's key, 'list' for the list, or `null` while the reviews are loading.
  const viewKey = openReview?.key ?? (reviews === null ? null : 'list');
  useFocusOnChange(viewKey);
  useUrlSync({ onChange: model.syncFromUrl });
  const backLink =
    openReview && reviews?.length
      ? { path: '/questions/review/', name: 'Your design reviews' }
      : { path: '/questions/', name: 'Questions to ask' };
  return (
    <div class="page" data-hue={hue}>
      <PageHeader title="Design review" back={backLink} />
      {!openReview && <StorageNotice error={error} onRetry={() => void model.retry()} />}
      {!openReview && exampleIds.length > 0 && <WorkedExamples pages={pages} onOpen={model.stayOnExample} />}
      {viewKey === null && (
        <p class="read">Pick a system you run or have to approve, and work through the course’s questions.</p>
      )}
      {openReview && <ReviewForm key={openReview.key} initialRow={openReview} model={model} questions={questions} />}
      {reviews !== null && !openReview && <SavedReviews reviews={reviews} model={model} questions={questions} />}
    </div>
  );
}

/** Moves the focus when the learner goes from the list to a review or back, but not when the page opens. */
function useFocusOnChange(viewKey: string | null) {
  const previousViewKey = useRef<string | null>(null);
  useLayoutEffect(() => {
    if (previousViewKey.current !== null && previousViewKey.current !== viewKey) {
      document.querySelector<HTMLElement>('main h2[tabindex]')?.focus({ preventScroll: true });
      window.scrollTo(0, 0);
    }
    previousViewKey.current = viewKey;
  }, [viewKey]);
}
