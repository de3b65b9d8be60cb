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

const flushTasks = () => new Promise((resolve) => setTimeout(resolve, 0));

/** Opens the note with the key "here" in a writing model, and waits for it to load. */
async function openNote(services: FakeServices = fakeServices()) {
  const model = createWritingModel(services, 'note', 'here');
  const stop = model.watch();
  await flushTasks();
  return { services, model, stop };
}
const readEvents = (services: FakeServices) => unwrapValue(services.progress.events());
const readStoredNote = async (services: FakeServices) => (await unwrapValue(services.progress.row('note', 'here')))!;

test('three hundred keystrokes make one entry in the journal and one small event', async () => {
  const { services, model } = await openNote();
  for (let length = 1; length <= 300; length++) model.type('text', 'a'.repeat(length));
  expect(services.journal.entries()).toHaveLength(1);
  expect(model.isSaved.value).toBe(false);
  await Promise.all([model.save(), model.save()]);
  expect(model.isSaved.value).toBe(true);
  expect(await readEvents(services)).toHaveLength(1);
  expect(JSON.stringify(await readEvents(services)).length).toBeLessThan(700);
});

test('text that’s typed and then deleted is never saved', async () => {
  const { services, model } = await openNote();
  model.type('text', 'a');
  model.type('text', '');
  expect(await model.save()).toBe(true);
  expect([await readEvents(services), services.journal.entries()]).toEqual([[], []]);
});

test('text typed during a save replaces the saved version', async () => {
  const { services, model } = await openNote();
  model.type('text', 'One');
  const pendingSave = model.save();
  model.type('text', 'Two');
  await pendingSave;
  expect(model.isSaved.value).toBe(false);
  await model.save();
  expect((await readStoredNote(services)).versions).toMatchObject([{ text: 'Two' }]);
});

test('typing after another tab has emptied the journal doesn’t create a false conflict', async () => {
  const { services, model, stop } = await openNote();
  model.type('text', 'One');
  await moveJournalToLog(services);
  model.type('text', 'Two');
  model.type('text', 'Three');
  stop();
  await flushTasks();
  expect((await readStoredNote(services)).versions).toMatchObject([{ text: 'Three' }]);
});

test('a version that arrives while the learner is typing is kept alongside theirs', async () => {
  const { services, model } = await openNote();
  model.type('text', 'Mine');
  const remoteEvents = buildTextsWrittenEvents(
    'note',
    [buildWritingEdit('here', undefined, { text: 'Theirs' })],
    'elsewhere',
  );
  await services.progress.append(remoteEvents, services.clock.now());
  await flushTasks();
  expect(model.text('text')).toBe('Mine');
  model.type('text', 'Mine too');
  await model.save();
  expect(listConflictingVersions(await readStoredNote(services), 'text').map(({ text }) => text)).toEqual([
    'Mine too',
    'Theirs',
  ]);
});

test('text that couldn’t be saved because storage was full survives a reload, and is saved later', async () => {
  const { services, model } = await openNote();
  services.breakStorage({ kind: 'quota' });
  model.type('text', 'One');
  expect(await model.save()).toBe(false);
  model.type('text', 'Two');
  const afterReload = await openNote(services.reloaded());
  expect(afterReload.model.text('text')).toBe('Two');
  expect(afterReload.model.state.value.error).toEqual({ kind: 'quota' });
  services.breakStorage(null);
  await afterReload.model.retry();
  expect(afterReload.model.isSaved.value).toBe(true);
  expect(getFieldTexts(await readStoredNote(services))).toEqual({ text: 'Two' });
  expect(hasWritingConflict(await readStoredNote(services))).toBe(false);
});

test('deleting a writing clears it, and a new one with the same key starts afresh', async () => {
  const { services, model } = await openNote();
  model.type('title', 'Old');
  expect(await model.remove()).toBe(true);
  expect(hasWritingContent(await readStoredNote(services))).toBe(false);
  model.type('text', 'New');
  await model.save();
  expect(getFieldTexts(await readStoredNote(services))).toEqual({ title: '', text: 'New' });
  expect(hasWritingConflict(await readStoredNote(services))).toBe(false);
});

test.each(['a', '"', 'é'])(
  'text of the maximum length is saved in full, even if it consists of %j',
  async (character) => {
    const { services, model } = await openNote();
    model.type('text', character.repeat(40_000));
    expect(await model.save()).toBe(true);
    expect(getFieldTexts(await readStoredNote(services))).toEqual({ text: character.repeat(40_000) });
  },
);

test.each([
  ['letters', 'a'.repeat(40_001)],
  ['the control characters of a terminal', '\u001b'.repeat(20_000)],
])('text with too many %s stays in its field and is never reported as saved', async (_, text) => {
  const { services, model } = await openNote();
  model.type('text', 'Short');
  model.type('text', text);
  expect([await model.save(), model.isSaved.value, model.text('text')]).toEqual([false, false, text]);
  expect(getFieldTexts(await readStoredNote(services))).toEqual({ text: 'Short' });
  model.type('text', 'Shortened');
  expect([await model.save(), model.isSaved.value]).toEqual([true, true]);
  expect(getFieldTexts(await readStoredNote(services))).toEqual({ text: 'Shortened' });
});
