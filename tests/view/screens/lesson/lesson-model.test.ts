import { expect, test } from 'vitest';
import type { Services } from '#device/services/services.ts';
import { createLessonModel, type LessonModel } from '#view/screens/lesson/lesson-model.ts';
import { removeAllVisits } from '#device/services/device/visits.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { holdWrites } from '#tests/support/held-writes.ts';
import { readReview } from '#tests/support/read-review.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const settle = async () => {
  for (let turn = 0; turn < 8; turn++) await new Promise((resolve) => setImmediate(resolve));
};
const readerOf = async (services: Services) => {
  const content = await services.content.module('9.1');
  const section = content?.sections[0];
  if (!content || !section) throw new Error('The fixture has a section.');
  return { model: createLessonModel(services, content, section), section };
};
const opened = async (services: Services, block = '') => {
  const { model, section } = await readerOf(services);
  await model.load(block);
  await settle();
  return { model, section };
};
const guess = (model: LessonModel, choice: string) =>
  model.answerStep(model.state.value.section.steps[0]!, { choice, isRight: choice === 'two' });
const kinds = async (services: FakeServices) => (await unwrapValue(services.progress.events())).map(({ kind }) => kind);
const place = async (services: FakeServices) =>
  (await unwrapValue(services.progress.row('section', 'two-harbours')))?.screen;

test('if the learner goes on before the log is read, they stay where they are and keep their guess', async () => {
  const services = fakeServices();
  const { model } = await readerOf(services);
  const loading = model.load('');
  guess(model, 'one');
  model.forward();
  await loading;
  await settle();
  expect(model.state.value).toMatchObject({ at: 1, records: { guess: { answer: { choice: 'one' } } } });
  expect(await kinds(services)).toContain('promptAnswered');
  expect(await place(services)).toBe(1);
});

test('answering a recall prompt introduces its card', async () => {
  const services = fakeServices();
  const { model } = await opened(services);
  await model.recall('ferry-needs-two', 1, 'good', 1000);
  await model.recall('reply-is-lost', 1, 'again', 1000);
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
  const { model } = await opened(services);
  void model.recall('ferry-needs-two', 1, 'good', 1000);
  void model.recall('ferry-needs-two', 1, 'good', 1000);
  await settle();
  expect(model.state.value.recalled).toHaveLength(1);
  expect((await kinds(services)).filter((kind) => kind === 'cardGraded')).toHaveLength(1);
});

test('events that could not be saved are kept in order, and are saved once later', async () => {
  const services = fakeServices();
  const { model } = await opened(services);
  services.breakStorage({ kind: 'quota' });
  guess(model, 'two');
  model.forward();
  await model.recall('ferry-needs-two', 1, 'good', 1000);
  model.finish();
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'quota' });
  services.advanceTime({ ms: 9000 });
  services.breakStorage(null);
  expect(await kinds(services)).toEqual([]);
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
  expect(new Set(events.map(({ at }) => at)).size).toBe(1);
});

test('a failed write is not forgotten, and is repeated before the next one', async () => {
  const services = fakeServices();
  const failing = { once: true };
  const append: typeof services.progress.append = async (bodies, time) => {
    const isFirst = failing.once && bodies.some(({ kind }) => kind === 'promptAnswered');
    if (isFirst) failing.once = false;
    return isFirst ? { ok: false, error: { kind: 'lost' } } : services.progress.append(bodies, time);
  };
  const { model } = await opened({ ...services, progress: { ...services.progress, append } });
  guess(model, 'two');
  await settle();
  expect(model.state.value.error).toEqual({ kind: 'lost' });
  model.forward();
  await settle();
  expect(model.state.value.error).toBeNull();
  expect(await kinds(services)).toEqual(['promptAnswered', 'sectionReached', 'sectionReached']);
});

test('if the remembered place could not be read, the learner can try again', async () => {
  const services = fakeServices();
  const before = await opened(services);
  before.model.forward();
  await settle();
  // The place has come from another device, so only the log has it.
  removeAllVisits();
  services.breakStorage({ kind: 'lost' });
  const { model } = await opened(services);
  expect(model.state.value).toMatchObject({ at: 0, error: { kind: 'lost' }, isLoaded: true });
  services.breakStorage(null);
  await model.retry();
  expect(model.state.value).toMatchObject({ at: 1, error: null });
});

test('a section counts as finished when the log has saved that, together with the last grade', async () => {
  const services = fakeServices();
  const held = holdWrites(services);
  const { model } = await opened(held.services);
  await model.recall('ferry-needs-two', 1, 'good', 1000);
  held.hold();
  void model.recall('reply-is-lost', 1, 'again', 1000);
  await settle();
  expect(model.state.value).toMatchObject({ at: 'end', isRead: false });
  expect(await kinds(services)).toEqual(['cardGraded']);
  held.letThrough();
  await expect.poll(() => model.state.value.isRead).toBe(true);
  const [last, read] = (await unwrapValue(services.progress.events())).slice(-2);
  expect([last, read]).toMatchObject([{ kind: 'cardGraded', grade: 'again' }, { kind: 'sectionRead' }]);
  // Events that are saved in one transaction have the same nonce.
  expect(last?.id.split('-')[2]).toBe(read?.id.split('-')[2]);
});

test('reading a finished section again also counts only when it is saved', async () => {
  const services = fakeServices();
  const read = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([read], services.clock.now());
  const held = holdWrites(services);
  const { model } = await opened(held.services);
  held.hold();
  model.finish();
  await settle();
  expect(model.state.value.isRead).toBe(false);
  held.letThrough();
  await expect.poll(() => model.state.value.isRead).toBe(true);
});

test('progress from another device doesn’t move the reader of an article, and stays until they work on it', async () => {
  const services = fakeServices();
  const { model } = await opened(services);
  const stop = model.followLog();
  const elsewhere = [
    { kind: 'promptAnswered', prompt: 'two-harbours#guess', choice: 'one', isRight: false },
    { kind: 'sectionReached', section: 'two-harbours', module: '9.1', screen: 3 },
  ] as const;
  await services.progress.append(elsewhere, services.clock.now());
  await expect.poll(() => model.state.value.savedAt).toBe('cards');
  expect([model.state.value.at, model.state.value.records['guess']?.answer]).toEqual([0, undefined]);
  model.scrollToPart(1);
  await model.retry();
  expect(await kinds(services)).toHaveLength(elsewhere.length);
  // The place follows the reader, but the other device's answer stays the first try.
  guess(model, 'two');
  model.readPart(1);
  await model.retry();
  expect((await kinds(services)).slice(elsewhere.length)).toEqual(['sectionReached']);
  stop();
});
