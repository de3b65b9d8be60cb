/** The day's whole review, as the review screen would load it. */
import type { Collection } from '#study/planner/collection.ts';
import { listUnstartedCourseCards } from '#study/planner/new-cards.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import type { Services } from '#device/services/services.ts';
import { unwrapValue } from './stores.ts';

export const readReview = (services: Pick<Services, 'content' | 'progress' | 'clock'>) =>
  unwrapValue(readFilteredReview(services, ''));

export const listCardIdsToStart = (collection: Collection) => listUnstartedCourseCards(collection).map(({ id }) => id);
