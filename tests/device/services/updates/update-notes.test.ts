// @vitest-environment happy-dom
import { beforeEach, expect, test } from 'vitest';
import { ContentUnavailable, type ContentService } from '#device/services/content/content-service.ts';
import { writeWebStorage } from '#device/services/device/web-storage.ts';
import { skipUpdateNotes } from '#device/services/device/skip-update-notes.ts';
import { unseenUpdateNotes } from '#device/services/updates/unseen-update-notes.ts';
import { dismissUpdateNotes, loadUpdateNotes } from '#device/services/updates/update-notes.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

beforeEach(() => {
  localStorage.clear();
  unseenUpdateNotes.value = [];
});

const buildCourse = (ids: readonly string[], text = 'The ferry is back.'): ContentService =>
  fixtureContent(({ track }) => (track.updateNotes = ids.map((id) => ({ id, text }))));

/** Returns the ids of the notes that Today would show. */
async function start(content: ContentService): Promise<readonly string[]> {
  await loadUpdateNotes(content);
  return unseenUpdateNotes.value.map(({ id }) => id);
}

test('a learner from before there were notes gets all of them, until they dismiss them', async () => {
  const course = buildCourse(['bridge', 'ferry']);
  expect(await start(course)).toEqual(['bridge', 'ferry']);
  expect(await start(course)).toEqual(['bridge', 'ferry']);
  dismissUpdateNotes(unseenUpdateNotes.value);
  expect(await start(course)).toEqual([]);
});

test('a new learner only gets the notes that are added later, including those of skipped releases', async () => {
  skipUpdateNotes();
  expect(await start(buildCourse(['ferry']))).toEqual([]);
  expect(await start(buildCourse(['tunnel', 'bridge', 'ferry']))).toEqual(['tunnel', 'bridge']);
});

test('a course without notes shows none, and its first note reaches those who started before it', async () => {
  expect(await start(fixtureContent())).toEqual([]);
  skipUpdateNotes();
  await start(fixtureContent());
  expect(await start(buildCourse(['ferry']))).toEqual(['ferry']);
});

test('a dismissed note stays dismissed if it is reworded, or removed and put back', async () => {
  for (const id of ['ferry', 'bridge']) {
    await start(buildCourse([id]));
    dismissUpdateNotes(unseenUpdateNotes.value);
  }
  expect(await start(buildCourse(['bridge', 'ferry'], 'In other words.'))).toEqual([]);
});

test('a new learner gets no note even if the notes could not be loaded at the first start', async () => {
  const course = buildCourse(['ferry']);
  skipUpdateNotes();
  await start({ ...course, updateNotes: () => Promise.reject(new ContentUnavailable('update-notes')) });
  expect(await start(course)).toEqual([]);
});

test.each(['{', '7'])('the invalid stored value %s counts as no note seen', async (text) => {
  writeWebStorage('localStorage', 'seenUpdateNotes', text);
  expect(await start(buildCourse(['ferry']))).toEqual(['ferry']);
});
