/** The day's whole review, as the review screen would load it. */
import type { Collection } from '#planner/collection.ts';
import { cardsToStart } from '#planner/new-cards.ts';
import { readFilteredReview } from '#services/cards/read-filtered-review.ts';
import type { Services } from '#services/services.ts';
import { valueOf } from './stores.ts';

export const readReview = (services: Pick<Services, 'content' | 'progress' | 'clock'>) =>
  valueOf(readFilteredReview(services, ''));

export const idsToStart = (collection: Collection) => cardsToStart(collection).map(({ id }) => id);
