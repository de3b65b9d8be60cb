import { expect, test } from 'vitest';
import type { Services } from '#device/services/services.ts';
import { createLessonModel, type LessonModel } from '#view/screens/lesson/lesson-model.ts';
import { clearWebStorage } from '#device/services/browser/web-storage.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { holdWrites } from '#tests/support/held-writes.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/** Lets pending reads and writes finish. */
const settle = async () => {
  for (let tick = 0; tick < 8; tick++) await new Promise((resolve) => setImmediate(resolve));
};
const createModel = async (services: Services) => {
  const content = await services.content.module('9.1');
  const section = content?.sections[0];
  if (!content || !section) throw new Error('The fixture has a section.');
  return { model: createLessonModel(services, content, section), section };
};
const loadModel = async (services: Services, fragment = '') => {
  const { model, section } = await createModel(services);
  await model.load(fragment);
  await settle();
  return { model, section };
};
/** Answers the section's opening question, whose correct option is 'two'. */
const answerGuess = (model: LessonModel, choice: string) =>
  model.answerStep(model.state.value.section.steps[0]!, { choice, isRight: choice === 'two' });
const readEventKinds = async (services: FakeServices) =>
  (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const readSavedScreen = async (services: FakeServices) =>
  (await unwrapValue(services.progress.row('section', 'two-harbours')))?.screen;

test('a learner who moves on before the log is read stays where they are and keeps their guess', async () => {
  const services = fakeServices();
  const { model } = await createModel(services);
  const loading = model.load('');
  answerGuess(model, 'one');
  model.forward();
  await loading;
  await settle();
  expect(model.state.value).toMatchObject({ at: 1, records: { guess: { answer: { choice: 'one' } } } });
  expect(await readEventKinds(services)).toContain('promptAnswered');
  expect(await readSavedScreen(services)).toBe(1);
});

test('answering a recall prompt introduces its card', async () => {
  const services = fakeServices();
  const { model } = await loadModel(services);
  // The numbers are the card's major revision and the time taken to answer, in ms.
  await model.gradeRecall('ferry-needs-two', 1, 'good', 1000);
  await model.gradeRecall('reply-is-lost', 1, 'again', 1000);
  model.finish();
  await settle();
  const { collection, entries } = await readReview(services);
  const { rows, today } = collection;
  expect(rows.get('ferry-needs-two')).toMatchObject({ reps: 1, introducedDay: today });
  expect(rows.get('reply-is-lost')).toMatchObject({ reps: 1, dueDay: today + 1 });
  expect(entries).toEqual([{ card: 'water-is-between', isNew: true }]);
});

test('a recall prompt is graded only once, however often its button is tapped', async () => {
  const services = fakeServices();
  const { model } = await loadModel(services);
  void model.gradeRecall('ferry-needs-two', 1, 'good', 1000);
  void model.gradeRecall('ferry-needs-two', 1, 'good', 1000);
  await settle();
  expect(model.state.value.recalled).toHaveLength(1);
  expect((await readEventKinds(services)).filter((kind) => kind === 'cardGraded')).toHaveLength(1);
});

test('events that couldn’t be saved are kept in order, and later saved exactly once', async () => {
  const services = fakeServices();
  const { model } = await loadModel(services);
  services.breakStorage({ kind: 'quota' });
  answerGuess(model, 'two');
  model.forward();
  await model.gradeRecall('ferry-needs-two', 1, 'good', 1000);
  model.finish();
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  services.advanceTime({ ms: 9000 });
  services.breakStorage(null);
  expect(await readEventKinds(services)).toEqual([]);
  void model.retry();
  void model.retry();
  await settle();
  expect(model.state.value.error).toBeNull();
  const events = await unwrapValue(services.progress.events());
  expect(events.map(({ kind }) => kind)).toEqual([
    'promptAnswered',
    'sectionReached',
    'sectionReached',
    'cardGraded',
    'sectionRead',
  ]);
  // Every event keeps the time at which it happened, although the retry came 9 seconds later.
  expect(new Set(events.map(({ at }) => at)).size).toBe(1);
});

test('a failed write is retried before the next one', async () => {
  const services = fakeServices();
  const shouldFail = { once: true };
  const append: typeof services.progress.append = async (bodies, time) => {
    const isFirstAnswer = shouldFail.once && bodies.some(({ kind }) => kind === 'promptAnswered');
    if (isFirstAnswer) shouldFail.once = false;
    return isFirstAnswer ? { ok: false, error: { kind: 'lost' } } : services.progress.append(bodies, time);
  };
  const { model } = await loadModel({ ...services, progress: { ...services.progress, append } });
  answerGuess(model, 'two');
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'lost' });
  model.forward();
  await settle();
  expect(model.state.value.error).toBeNull();
  expect(await readEventKinds(services)).toEqual(['promptAnswered', 'sectionReached', 'sectionReached']);
});

test('if the saved position couldn’t be read, the learner can try again', async () => {
  const services = fakeServices();
  const firstVisit = await loadModel(services);
  firstVisit.model.forward();
  await settle();
  // Pretend that the position came from another device, so that only the log has it.
  clearWebStorage('localStorage');
  services.breakStorage({ kind: 'lost' });
  const { model } = await loadModel(services);
  expect(model.state.value).toMatchObject({ at: 0, error: { kind: 'lost' }, isLoaded: true });
  services.breakStorage(null);
  await model.retry();
  expect(model.state.value).toMatchObject({ at: 1, error: null });
});

test('a section counts as finished only once that’s in the log, saved together with the last grade', async () => {
  const services = fakeServices();
  const writeGate = holdWrites(services);
  const { model } = await loadModel(writeGate.services);
  await model.gradeRecall('ferry-needs-two', 1, 'good', 1000);
  writeGate.hold();
  void model.gradeRecall('reply-is-lost', 1, 'again', 1000);
  await settle();
  expect(model.state.value).toMatchObject({ at: 'end', isRead: false });
  expect(await readEventKinds(services)).toEqual(['cardGraded']);
  writeGate.letThrough();
  await expect.poll(() => model.state.value.isRead).toBe(true);
  const [gradeEvent, sectionReadEvent] = (await unwrapValue(services.progress.events())).slice(-2);
  expect([gradeEvent, sectionReadEvent]).toMatchObject([
    { kind: 'cardGraded', grade: 'again' },
    { kind: 'sectionRead' },
  ]);
  // Events that are saved in one transaction have the same nonce, which is the third part of their IDs.
  expect(gradeEvent?.id.split('-')[2]).toBe(sectionReadEvent?.id.split('-')[2]);
});

test('rereading a finished section also counts only once it’s saved', async () => {
  const services = fakeServices();
  const sectionReadEvent = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([sectionReadEvent], services.clock.now());
  const writeGate = holdWrites(services);
  const { model } = await loadModel(writeGate.services);
  writeGate.hold();
  model.finish();
  await settle();
  expect(model.state.value.isRead).toBe(false);
  writeGate.letThrough();
  await expect.poll(() => model.state.value.isRead).toBe(true);
});

test('progress from another device doesn’t move the learner in an article, and is kept until they work on it', async () => {
  const services = fakeServices();
  const { model } = await loadModel(services);
  const unsubscribe = model.watchLog();
  const remoteEvents = [
    { kind: 'promptAnswered', prompt: 'two-harbours#guess', choice: 'one', isRight: false },
    { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 3 },
  ] as const;
  await services.progress.append(remoteEvents, services.clock.now());
  await expect.poll(() => model.state.value.savedAt).toBe('cards');
  expect([model.state.value.at, model.state.value.records['guess']?.answer]).toEqual([0, undefined]);
  model.setVisiblePart(1);
  await model.retry();
  expect(await readEventKinds(services)).toHaveLength(remoteEvents.length);
  // The saved position follows the learner, but the other device's answer still counts as the first try.
  answerGuess(model, 'two');
  model.saveReadingPart(1);
  await model.retry();
  expect((await readEventKinds(services)).slice(remoteEvents.length)).toEqual(['sectionReached']);
  unsubscribe();
});
