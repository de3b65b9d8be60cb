import { expect, test } from 'vitest';
import { createWritingModel } from '#view/features/writing/writing-model.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import {
  hasWritingContent,
  hasWritingConflict,
  listConflictingVersions,
  getFieldTexts,
} from '#study/progress/writing/writing.ts';
import { moveJournalToLog } from '#device/services/journal/journal-to-log.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { unwrapValue } from '#tests/support/stores.ts';

const settle = () => new Promise((done) => setTimeout(done, 0));

async function open(services: FakeServices = fakeServices()) {
  const model = createWritingModel(services, 'note', 'here');
  const stop = model.watch();
  await settle();
  return { services, model, stop };
}
const events = (services: FakeServices) => unwrapValue(services.progress.events());
const stored = async (services: FakeServices) => (await unwrapValue(services.progress.row('note', 'here')))!;

test('three hundred keystrokes make one entry in the journal and one small event', async () => {
  const { services, model } = await open();
  for (let length = 1; length <= 300; length++) model.type('text', 'a'.repeat(length));
  expect(services.journal.entries()).toHaveLength(1);
  expect(model.isSaved.value).toBe(false);
  await Promise.all([model.save(), model.save()]);
  expect(model.isSaved.value).toBe(true);
  expect(await events(services)).toHaveLength(1);
  expect(JSON.stringify(await events(services)).length).toBeLessThan(700);
});

test('a text that was typed and taken back again is never saved', async () => {
  const { services, model } = await open();
  model.type('text', 'a');
  model.type('text', '');
  expect(await model.save()).toBe(true);
  expect([await events(services), services.journal.entries()]).toEqual([[], []]);
});

test('text that is typed while a save is running replaces that save', async () => {
  const { services, model } = await open();
  model.type('text', 'One');
  const saving = model.save();
  model.type('text', 'Two');
  await saving;
  expect(model.isSaved.value).toBe(false);
  await model.save();
  expect((await stored(services)).versions).toMatchObject([{ text: 'Two' }]);
});

test('typing goes on without a false choice after another tab has emptied the journal', async () => {
  const { services, model, stop } = await open();
  model.type('text', 'One');
  await moveJournalToLog(services);
  model.type('text', 'Two');
  model.type('text', 'Three');
  stop();
  await settle();
  expect((await stored(services)).versions).toMatchObject([{ text: 'Three' }]);
});

test('a version that arrives while the learner types is kept beside theirs', async () => {
  const { services, model } = await open();
  model.type('text', 'Mine');
  const theirs = buildTextsWrittenEvents(
    'note',
    [buildWritingEdit('here', undefined, { text: 'Theirs' })],
    'elsewhere',
  );
  await services.progress.append(theirs, services.clock.now());
  await settle();
  expect(model.text('text')).toBe('Mine');
  model.type('text', 'Mine too');
  await model.save();
  expect(listConflictingVersions(await stored(services), 'text').map(({ text }) => text)).toEqual([
    'Mine too',
    'Theirs',
  ]);
});

test('text that a full device could not save survives a reload, and is saved later', async () => {
  const { services, model } = await open();
  services.breakStorage({ kind: 'quota' });
  model.type('text', 'One');
  expect(await model.save()).toBe(false);
  model.type('text', 'Two');
  const later = await open(services.reloaded());
  expect(later.model.text('text')).toBe('Two');
  expect(later.model.state.value.error).toEqual({ kind: 'quota' });
  services.breakStorage(null);
  await later.model.retry();
  expect(later.model.isSaved.value).toBe(true);
  expect(getFieldTexts(await stored(services))).toEqual({ text: 'Two' });
  expect(hasWritingConflict(await stored(services))).toBe(false);
});

test('a deleted writing is gone, and a new one in its place starts afresh', async () => {
  const { services, model } = await open();
  model.type('title', 'Old');
  expect(await model.remove()).toBe(true);
  expect(hasWritingContent(await stored(services))).toBe(false);
  model.type('text', 'New');
  await model.save();
  expect(getFieldTexts(await stored(services))).toEqual({ title: '', text: 'New' });
  expect(hasWritingConflict(await stored(services))).toBe(false);
});

test.each(['a', '"', 'é'])('the longest text is saved whole, even if it consists of %j', async (character) => {
  const { services, model } = await open();
  model.type('text', character.repeat(40_000));
  expect(await model.save()).toBe(true);
  expect(getFieldTexts(await stored(services))).toEqual({ text: character.repeat(40_000) });
});

test.each([
  ['letters', 'a'.repeat(40_001)],
  ['the control characters of a terminal', '\u001b'.repeat(20_000)],
])('a text with too many %s stays in its field and is never called saved', async (_, text) => {
  const { services, model } = await open();
  model.type('text', 'Short');
  model.type('text', text);
  expect([await model.save(), model.isSaved.value, model.text('text')]).toEqual([false, false, text]);
  expect(getFieldTexts(await stored(services))).toEqual({ text: 'Short' });
  model.type('text', 'Shortened');
  expect([await model.save(), model.isSaved.value]).toEqual([true, true]);
  expect(getFieldTexts(await stored(services))).toEqual({ text: 'Shortened' });
});
