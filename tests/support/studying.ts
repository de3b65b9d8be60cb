/** Helpers that write a learner's actions straight to the log, without going through a screen. */
import type { EventBody } from '#study/progress/log/event.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { createCardGradedEvent, previewGrades } from '#device/services/study/grading.ts';
import type { FakeServices } from './fake-services.tsx';
import { unwrapValue } from './stores.ts';

export const appendTestEvents = (services: FakeServices, ...bodies: readonly EventBody[]): Promise<unknown> =>
  unwrapValue(services.progress.append(bodies, services.clock.now()));

/** Grades major revision 1 of a card, as a review would. */
export const appendGrade = async (services: FakeServices, card: string, grade: Grade = 'good'): Promise<unknown> =>
  appendTestEvents(
    services,
    createCardGradedEvent(await unwrapValue(previewGrades(services, card, 1)), grade, 'review', 3000),
  );
