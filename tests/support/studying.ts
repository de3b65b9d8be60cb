/** Writes to the log what a learner has done, without a screen. */
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import type { FakeServices } from './fake-services.tsx';
import { unwrapValue } from './stores.ts';

export const appendTestEvents = (services: FakeServices, ...bodies: readonly EventBody[]): Promise<unknown> =>
  unwrapValue(services.progress.append(bodies, services.clock.now()));

/** Grades the first revision of a card, as a review does. */
export const appendGrade = async (services: FakeServices, card: string, given: Grade = 'good'): Promise<unknown> =>
  appendTestEvents(
    services,
    createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), given, 'review', 3000),
  );
