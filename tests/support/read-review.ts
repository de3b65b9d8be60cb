/** The day's whole review, as the review screen would load it. */
import type { Collection } from '#study/planner/collection.ts';
import { cardsToStart } from '#study/planner/new-cards.ts';
import { readFilteredReview } from '#device/services/cards/read-filtered-review.ts';
import type { Services } from '#device/services/services.ts';
import { valueOf } from './stores.ts';

export const readReview = (services: Pick<Services, 'content' | 'progress' | 'clock'>) =>
  valueOf(readFilteredReview(services, ''));

export const idsToStart = (collection: Collection) => cardsToStart(collection).map(({ id }) => id);
