import { expect, onTestFinished, test, vi } from 'vitest';
import { createWritingModel } from '#view/features/writing/writing-model.ts';
import { updateNoteFields } from '#view/features/notes/note-field.tsx';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import {
  hasWritingContent,
  hasWritingConflict,
  listConflictingFields,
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

/** Types one character after each gap, and reports how old the oldest text that was missing from the log ever got. */
async function typeWithGaps(gapsMs: readonly number[], startText = '') {
  const { services, model } = await openNote();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const typedAtMs: number[] = [];
  let longestUnsavedMs = 0;
  const wait = async (ms: number) => {
    for (let waitedMs = 0; waitedMs < ms; waitedMs += 250) {
      services.advanceTime({ ms: 250 });
      await vi.advanceTimersByTimeAsync(250);
      const savedText = getFieldTexts(await readStoredNote(services))['text'] ?? startText;
      const unsavedSinceMs = typedAtMs[savedText.length - startText.length] ?? services.pageAgeMs();
      longestUnsavedMs = Math.max(longestUnsavedMs, services.pageAgeMs() - unsavedSinceMs);
    }
  };
  for (const gapMs of gapsMs) {
    typedAtMs.push(services.pageAgeMs());
    model.type('text', startText + 'a'.repeat(typedAtMs.length));
    await wait(gapMs);
  }
  return { services, longestUnsavedMs };
}

test('text reaches the log after a second’s pause, without leaving the field', async () => {
  const { services } = await typeWithGaps([250, 250, 1000]);
  expect(await readEvents(services)).toMatchObject([{ edits: [{ texts: { text: 'aaa' } }] }]);
});

test.each([
  ['never pauses', 250],
  ['pauses after every key', 1250],
])('a kill loses at most 15 seconds of a 300-character answer from someone who %s', async (_, gapMs) => {
  const { services, longestUnsavedMs } = await typeWithGaps(Array.from({ length: 300 }, () => gapMs));
  expect(longestUnsavedMs).toBeLessThanOrEqual(15_000);
  expect((await readStoredNote(services)).versions).toHaveLength(1);
});

test('even a long text that was just saved is saved again ten seconds after the last key', async () => {
  const { services } = await typeWithGaps([1000, 10_000], 'b'.repeat(30_000));
  expect(await readEvents(services)).toHaveLength(2);
});

test.each([0, 30_000])('autosaving a text of %i characters adds at most 3,000 a minute to the log', async (length) => {
  const minutes = 20;
  const gapsMs = Array.from({ length: minutes * 20 }, () => 3000);
  const { services } = await typeWithGaps(gapsMs, 'b'.repeat(length));
  const [, ...laterEvents] = await readEvents(services);
  expect(laterEvents).not.toEqual([]);
  expect(JSON.stringify(laterEvents).length).toBeLessThan(minutes * 3000);
});

test('an early keystroke that a killed browser left in the journal doesn’t displace the saved text', async () => {
  const { services, model } = await openNote();
  model.type('text', 'The leader');
  const [earlyEntry] = services.journal.entries();
  model.type('text', 'The leader appends');
  model.type('text', 'The leader appends the entry');
  await model.save();
  services.journal.add(earlyEntry!.events, services.clock.now());
  await openNote(services.reloaded());
  expect((await readStoredNote(services)).versions).toMatchObject([{ text: 'The leader appends the entry' }]);
  expect(services.journal.entries()).toEqual([]);
});

test('two tabs that type at once each keep showing their own text, and only that text is in conflict', async () => {
  const { services, model: first } = await openNote();
  const { model: second } = await openNote(services.reloaded());
  const typeNote = (model: typeof first, text: string) =>
    updateNoteFields(model, { module: '', title: 'A case', quote: `About ${text}` }, text);
  typeNote(first, 'one');
  typeNote(second, 'two');
  await first.save();
  await second.save();
  await flushTasks();
  expect([first.text('text'), second.text('text')]).toEqual(['one', 'two']);
  expect(listConflictingFields(await readStoredNote(services))).toEqual(['text']);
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
