/**
 * Keeps the review while the learner reads the paragraph that a card comes from, so that the browser's Back button
 * returns to the same card. After a reload, a new review begins.
 */
import type { Services } from '#services/services.ts';
import { createReviewModel, type ReviewModel } from './review-model.ts';

let openedReview: ReviewModel | undefined;

/** The review that was paused on this page of the browser's history, or a new one. */
export function openReview(services: Services): ReviewModel {
  // The paused review has its cards already, and loading them again would begin a new review.
  if (openedReview && history.state?.isReviewLeft) return { ...openedReview, load: openedReview.followDay };
  return (openedReview = createReviewModel(services));
}

/** Call this before the learner follows a link out of the review. */
export const pauseReview = (): void => history.replaceState({ ...history.state, isReviewLeft: true }, '');
