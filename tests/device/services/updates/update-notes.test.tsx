import { beforeEach, expect, test } from 'vitest';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import { writeWebStorage } from '#device/services/browser/web-storage.ts';
import { skipUpdateNotes } from '#device/services/browser/skip-update-notes.ts';
import { unseenUpdateNotes } from '#device/services/updates/unseen-update-notes.ts';
import { dismissUpdateNotes, loadUpdateNotes } from '#device/services/updates/update-notes.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

beforeEach(() => {
  localStorage.clear();
  unseenUpdateNotes.value = [];
});

const buildCourse = (ids: readonly string[], text = 'The ferry is back.'): ContentService =>
  fixtureContent(({ track }) => (track.updateNotes = ids.map((id) => ({ id, text }))));

/** Simulates starting the app, and returns the IDs of the notes that Today would show. */
async function startApp(content: ContentService): Promise<readonly string[]> {
  await loadUpdateNotes(content);
  return unseenUpdateNotes.value.map(({ id }) => id);
}

test('a learner who started before update notes existed sees all of them, until they dismiss them', async () => {
  const course = buildCourse(['bridge', 'ferry']);
  expect(await startApp(course)).toEqual(['bridge', 'ferry']);
  expect(await startApp(course)).toEqual(['bridge', 'ferry']);
  dismissUpdateNotes(unseenUpdateNotes.value);
  expect(await startApp(course)).toEqual([]);
});

test('a new learner only sees the notes that are added later, including those from releases they skipped', async () => {
  skipUpdateNotes();
  expect(await startApp(buildCourse(['ferry']))).toEqual([]);
  expect(await startApp(buildCourse(['tunnel', 'bridge', 'ferry']))).toEqual(['tunnel', 'bridge']);
});

test('a course without notes shows none, and its first note is shown to learners who started earlier', async () => {
  expect(await startApp(fixtureContent())).toEqual([]);
  skipUpdateNotes();
  await startApp(fixtureContent());
  expect(await startApp(buildCourse(['ferry']))).toEqual(['ferry']);
});

test('a dismissed note stays dismissed if it is reworded, or removed and put back', async () => {
  for (const id of ['ferry', 'bridge']) {
    await startApp(buildCourse([id]));
    dismissUpdateNotes(unseenUpdateNotes.value);
  }
  expect(await startApp(buildCourse(['bridge', 'ferry'], 'In other words.'))).toEqual([]);
});

test('a new learner sees no notes, even if the notes could not be loaded on the first start', async () => {
  const course = buildCourse(['ferry']);
  skipUpdateNotes();
  await startApp({ ...course, updateNotes: () => Promise.reject(new ContentUnavailable('update-notes')) });
  expect(await startApp(course)).toEqual([]);
});

test.each(['{', '7'])('the invalid stored value %s means that no notes have been seen', async (text) => {
  writeWebStorage('localStorage', 'seenUpdateNotes', text);
  expect(await startApp(buildCourse(['ferry']))).toEqual(['ferry']);
});
