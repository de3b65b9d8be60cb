/** Writes to the log what a learner has done, without a screen. */
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { cardGraded, previewGrades } from '#device/services/study/grading.ts';
import type { FakeServices } from './fake-services.tsx';
import { valueOf } from './stores.ts';

export const append = (services: FakeServices, ...bodies: readonly EventBody[]): Promise<unknown> =>
  valueOf(services.progress.append(bodies, services.clock.now()));

/** Grades the first revision of a card, as a review does. */
export const grade = async (services: FakeServices, card: string, given: Grade = 'good'): Promise<unknown> =>
  append(services, cardGraded(await valueOf(previewGrades(services, card, 1)), given, 'review', 3000));
