/** Helpers that load the day's full review, as the review screen would. */
import type { Collection } from '#study/planner/collection.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import type { Services } from '#device/services/services.ts';
import { unwrapValue } from './stores.ts';

export const readReview = (services: Pick<Services, 'content' | 'progress' | 'clock'>) =>
  unwrapValue(readFilteredReview(services, ''));

export const listCardIdsToStart = (collection: Collection) => listUnstartedCourseCards(collection).map(({ id }) => id);
