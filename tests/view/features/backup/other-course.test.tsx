/** Tests what happens when a backup contains progress from a different course. */
import { fireEvent, screen, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

/** The fixture course has the section `two-harbours`. Any other section ID here stands for another course. */
const sectionReadEvent = (section: string): EventBody => ({ kind: 'sectionRead', section, module: '9.1' });
const ferriesCourse = { id: 'ferries', title: 'Ferries' };

/** Creates fake services for the fixture course under this ID and title, with `events` already in the log. */
async function createDevice(course: { id: string; title: string }, ...events: EventBody[]) {
  const services = fakeServices(fixtureContent(({ track }) => void Object.assign(track, course)));
  if (events.length > 0) await appendTestEvents(services, ...events);
  return { ...services, backup: createBackupService(services) };
}

const createBackup = async (...args: Parameters<typeof createDevice>) =>
  unwrapValue((await createDevice(...args)).backup.exportBackup());

/** Picks a backup file with this text on the Settings screen. */
async function chooseBackupFile(services: Awaited<ReturnType<typeof createDevice>>, text: string) {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByRole('group', { name: 'Theme' });
  fireEvent.change(document.querySelector('input[type=file]')!, { target: { files: [new File([text], 'a.jsonl')] } });
}

test('a backup names its course in its file name and its header', async () => {
  const backup = await createBackup({ id: 'grüner-tee', title: 'Tee: grün' }, sectionReadEvent('two-harbours'));
  expect(backup.name).toBe('quorum-grüner-tee-2026-11-22.jsonl');
  const header = JSON.parse(backup.text.split('\n')[0]!);
  expect(header).toMatchObject({ version: 1, course: 'grüner-tee: Tee: grün', courseId: 'grüner-tee' });
});

test('a backup’s course name is ignored if it has been edited', async () => {
  const { backup } = await createDevice(ferriesCourse, sectionReadEvent('two-harbours'));
  const { text } = await unwrapValue(backup.exportBackup());
  expect(await unwrapValue(backup.describe(text))).toMatchObject({ course: ferriesCourse, courseId: 'ferries' });
  const editedText = text.replace('Ferries', 'Fairies');
  expect(await unwrapValue(backup.describe(editedText))).toMatchObject({ course: null, courseId: null });
});

test.each([
  [{ id: 'moon', title: 'The <b>Moon' }, 'the course “The <b>Moon”, but you’re in “Ferries”.'],
  [{ id: 'boats', title: 'Ferries' }, 'the course “Ferries” (boats), but you’re in “Ferries” (ferries).'],
])('a backup from another course is refused with both names', async (course, names) => {
  const services = await createDevice(ferriesCourse);
  await chooseBackupFile(services, (await createBackup(course, sectionReadEvent('two-harbours'))).text);
  const refusal = await within(screen.getByRole('main')).findByText(/^This backup is from/);
  expect(refusal.textContent).toContain(names);
  expect(screen.queryByRole('dialog')).toBeNull();
  expect(await unwrapValue(services.progress.events())).toEqual([]);
});

test('a backup still restores after its course has been retitled', async () => {
  const { text } = await createBackup({ id: 'ferries', title: 'Boats' }, sectionReadEvent('two-harbours'));
  await chooseBackupFile(await createDevice(ferriesCourse), text);
  await screen.findByRole('dialog', { name: 'Restore this backup?' });
});
