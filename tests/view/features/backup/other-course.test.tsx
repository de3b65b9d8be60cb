// @vitest-environment happy-dom
import { fireEvent, screen, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { EventBody } from '#study/progress/log/event.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const read = (section: string): EventBody => ({ kind: 'sectionRead', section, module: '9.1' });
const pass = (item: string): EventBody[] => [
  { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [item] },
  { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 10, of: 10, passed: true },
];
const ferries = { id: 'ferries', title: 'Ferries' };

async function device(course: { id: string; title: string }, ...events: EventBody[]) {
  const services = fakeServices(fixtureContent(({ track }) => void Object.assign(track, course)));
  if (events.length > 0) await appendTestEvents(services, ...events);
  return { ...services, backup: createBackupService(services) };
}

const backupOf = async (...args: Parameters<typeof device>) =>
  unwrapValue((await device(...args)).backup.exportBackup());

async function choose(services: Awaited<ReturnType<typeof device>>, text: string) {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByRole('group', { name: 'Theme' });
  fireEvent.change(document.querySelector('input[type=file]')!, { target: { files: [new File([text], 'a.jsonl')] } });
  return screen.findByRole('dialog');
}

test.each([
  ['sections', [read('changing-shape')]],
  ['questions', pass('why-phases')],
])('Today says that another course has used this address if the log has only its %s', async (_, events) => {
  await renderScreen(todayScreen, {}, await device(ferries, ...events));
  await within(screen.getByRole('main')).findByText(/^Another course has used this URL, so the progress/);
});

test.each([
  [[read('changing-shape')], /^Another course has used this URL, and its progress will be deleted too/],
  [[read('two-harbours'), ...pass('why-phases')], /If another course has used this URL, its progress will be/],
])('before everything is deleted, the app says that the progress of another course goes too', async (events, words) => {
  await renderScreen(settingsScreen, {}, await device(ferries, ...events));
  fireEvent.click(await screen.findByRole('button', { name: 'Delete everything…' }));
  await within(screen.getByRole('dialog')).findByText(words, { ignore: '[aria-live], [aria-live] *' });
});

test.each([
  [{ id: 'moon', title: 'The Moon' }, 'quorum-moon-2026-11-22.jsonl', 'moon: The Moon'],
  [
    { id: 'course', title: 'Tee: grün/schwarz' },
    'quorum-tee-grün-schwarz-2026-11-22.jsonl',
    'tee-grün-schwarz: Tee: grün/schwarz',
  ],
])('a backup names its course in its file name and its header', async (course, fileName, name) => {
  const backup = await backupOf(course, read('two-harbours'));
  expect(backup.name).toBe(fileName);
  expect(JSON.parse(backup.text.split('\n')[0]!)).toMatchObject({ version: 1, course: name });
});

test('a changed name does not pass for the course of a backup', async () => {
  const { backup } = await device(ferries, read('two-harbours'));
  const { text } = await unwrapValue(backup.exportBackup());
  expect(await unwrapValue(backup.describe(text))).toMatchObject({ course: 'ferries: Ferries' });
  expect(await unwrapValue(backup.describe(text.replace('Ferries', 'Fairies')))).toMatchObject({ course: null });
});

test('the backup of another course is restored only after a warning that names it', async () => {
  const here = await device(ferries);
  const dialog = await choose(here, (await backupOf({ id: 'moon', title: 'The <b>Moon' }, read('two-harbours'))).text);
  expect(dialog.textContent).toContain('This backup is from the course “The <b>Moon”, but you’re in “Ferries”.');
  expect(await unwrapValue(here.progress.events())).toEqual([]);
  fireEvent.click(within(dialog).getByRole('button', { name: 'Restore anyway' }));
  await within(screen.getByRole('main')).findByText('Progress restored (1 answer or change).');
  expect(await unwrapValue(here.progress.events())).toMatchObject([{ kind: 'sectionRead' }]);
});

test.each([
  ['has a new title', { id: 'ferries', title: 'Boats' }, 'two-harbours', 'Restore this backup?'],
  ['has a new id', { id: 'course', title: 'Ferries' }, 'two-harbours', 'Restore this backup?'],
  ['is a copy with the same name', ferries, 'changing-shape', 'This backup is from another course'],
  ['is a copy with the same id', { id: 'ferries', title: 'Tea' }, 'green-tea', 'from the course “Tea”'],
])('a course that %s is recognised', async (_, course, section, words) => {
  const dialog = await choose(await device(ferries), (await backupOf(course, read(section))).text);
  expect(dialog.textContent).toContain(words);
});

test('an earlier copy that holds another course gets the same warning', async () => {
  const here = await device(ferries);
  const { text } = await backupOf({ id: 'moon', title: 'The Moon' }, read('changing-shape'));
  here.snapshots.add({ at: here.clock.now().at, reason: 'week', device: 'token1', events: 1 }, text);
  await renderScreen(settingsScreen, {}, here);
  fireEvent.click(await screen.findByRole('button', { name: 'Restore this copy' }));
  await screen.findByRole('button', { name: 'Restore anyway' });
  expect(await unwrapValue(here.progress.events())).toEqual([]);
});
