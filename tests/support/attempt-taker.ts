/** Takes checks, quizzes, the exam and cases through the model that their screens use. */
import { setImmediate } from 'node:timers/promises';
import type { Assessment, AttemptItem } from '#study/assessment/assessment.ts';
import type { DatedAttempt } from '#study/assessment/attempt.ts';
import type { Services } from '#device/services/services.ts';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import { createAttemptModel, type AttemptModel } from '#view/screens/attempt/attempt-model.ts';
import { buildItemResponse } from './responses.ts';

/** Waits for the model's writes, and for the reads that they cause. The memory store only ever waits for promises. */
export async function settle(model: AttemptModel): Promise<void> {
  if (model.state.value.unsavedCount > 0) await model.retry();
  await setImmediate();
}

/** Submits an answer to the open question, and waits until it's saved. */
export async function answerOpenItem(model: AttemptModel, isRight: boolean): Promise<void> {
  model.updateDraft(responseToDraft(buildItemResponse(model.state.value.open!.item, isRight)));
  model.answer('think');
  await settle(model);
}

/** Opens the assessment's page, starts a new attempt and answers every question. */
export async function takeAttempt(
  services: Services,
  assessment: Assessment,
  isRight: (item: AttemptItem, index: number) => boolean,
): Promise<DatedAttempt> {
  const model = createAttemptModel(services, assessment);
  await model.load('');
  model.begin();
  for (let index = 0; model.state.value.open; index++) {
    await answerOpenItem(model, isRight(model.state.value.open.item, index));
    model.next();
  }
  const { attempt } = model.state.value;
  if (!attempt?.result) throw new Error(`The attempt at ${assessment.topic} didn't finish.`);
  return attempt;
}
