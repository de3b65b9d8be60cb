/** Tests what happens when a log or backup contains progress from a different course. */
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

/** The fixture course has the section `two-harbours`. Any other section ID here stands for another course. */
const sectionReadEvent = (section: string): EventBody => ({ kind: 'sectionRead', section, module: '9.1' });
const passedCheckEvents = (item: string): EventBody[] => [
  { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [item] },
  { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 10, of: 10, passed: true },
];
const ferriesCourse = { id: 'ferries', title: 'Ferries' };

/** Creates fake services for the fixture course under this ID and title, with `events` already in the log. */
async function createDevice(course: { id: string; title: string }, ...events: EventBody[]) {
  const services = fakeServices(fixtureContent(({ track }) => void Object.assign(track, course)));
  if (events.length > 0) await appendTestEvents(services, ...events);
  return { ...services, backup: createBackupService(services) };
}

const createBackup = async (...args: Parameters<typeof createDevice>) =>
  unwrapValue((await createDevice(...args)).backup.exportBackup());

/** Picks a backup file with this text on the Settings screen, and returns the confirmation dialog. */
async function chooseBackupFile(services: Awaited<ReturnType<typeof createDevice>>, text: string) {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByRole('group', { name: 'Theme' });
  fireEvent.change(document.querySelector('input[type=file]')!, { target: { files: [new File([text], 'a.jsonl')] } });
  return screen.findByRole('dialog');
}

test.each([
  ['sections', [sectionReadEvent('changing-shape')]],
  ['questions', passedCheckEvents('why-phases')],
])('Today says that another course has used this URL if the log contains only that course’s %s', async (_, events) => {
  await renderScreen(todayScreen, {}, await createDevice(ferriesCourse, ...events));
  await within(screen.getByRole('main')).findByText(/^Another course has used this URL, so the progress/);
});

test.each([
  [[sectionReadEvent('changing-shape')], /^Another course has used this URL, and its progress will be deleted too/],
  [
    [sectionReadEvent('two-harbours'), ...passedCheckEvents('why-phases')],
    /If another course has used this URL, its progress will be/,
  ],
])(
  'before deleting everything, the app warns that another course’s progress will be deleted too',
  async (events, expectedWarning) => {
    await renderScreen(settingsScreen, {}, await createDevice(ferriesCourse, ...events));
    fireEvent.click(await screen.findByRole('button', { name: 'Delete everything…' }));
    await within(screen.getByRole('dialog')).findByText(expectedWarning, { ignore: '[aria-live], [aria-live] *' });
  },
);

test.each([
  [{ id: 'moon', title: 'The Moon' }, 'quorum-moon-2026-11-22.jsonl', 'moon: The Moon'],
  [
    { id: 'course', title: 'Tee: grün/schwarz' },
    'quorum-tee-grün-schwarz-2026-11-22.jsonl',
    'tee-grün-schwarz: Tee: grün/schwarz',
  ],
])('a backup names its course in its file name and its header', async (course, fileName, courseLabel) => {
  const backup = await createBackup(course, sectionReadEvent('two-harbours'));
  expect(backup.name).toBe(fileName);
  expect(JSON.parse(backup.text.split('\n')[0]!)).toMatchObject({ version: 1, course: courseLabel });
});

test('a backup’s course name is ignored if it has been edited', async () => {
  const { backup } = await createDevice(ferriesCourse, sectionReadEvent('two-harbours'));
  const { text } = await unwrapValue(backup.exportBackup());
  expect(await unwrapValue(backup.describe(text))).toMatchObject({ course: 'ferries: Ferries' });
  expect(await unwrapValue(backup.describe(text.replace('Ferries', 'Fairies')))).toMatchObject({ course: null });
});

test('a backup from another course is only restored after a warning that names the course', async () => {
  const services = await createDevice(ferriesCourse);
  const dialog = await chooseBackupFile(
    services,
    (await createBackup({ id: 'moon', title: 'The <b>Moon' }, sectionReadEvent('two-harbours'))).text,
  );
  expect(dialog.textContent).toContain('This backup is from the course “The <b>Moon”, but you’re in “Ferries”.');
  expect(await unwrapValue(services.progress.events())).toEqual([]);
  fireEvent.click(within(dialog).getByRole('button', { name: 'Restore anyway' }));
  await within(screen.getByRole('main')).findByText('Progress restored (1 answer or change).');
  expect(await unwrapValue(services.progress.events())).toMatchObject([{ kind: 'sectionRead' }]);
});

test.each([
  // Each row has the backup's course, the section that was read in it, and the text expected in the dialog.
  ['has a new title', { id: 'ferries', title: 'Boats' }, 'two-harbours', 'Restore this backup?'],
  ['has a new id', { id: 'course', title: 'Ferries' }, 'two-harbours', 'Restore this backup?'],
  ['is a copy with the same name', ferriesCourse, 'changing-shape', 'This backup is from another course'],
  ['is a copy with the same id', { id: 'ferries', title: 'Tea' }, 'green-tea', 'from the course “Tea”'],
])(
  'when a backup’s course %s, the restore dialog works out whether it’s this course',
  async (_, course, section, expectedText) => {
    const dialog = await chooseBackupFile(
      await createDevice(ferriesCourse),
      (await createBackup(course, sectionReadEvent(section))).text,
    );
    expect(dialog.textContent).toContain(expectedText);
  },
);

test('a snapshot of another course’s progress gets the same warning', async () => {
  const services = await createDevice(ferriesCourse);
  const { text } = await createBackup({ id: 'moon', title: 'The Moon' }, sectionReadEvent('changing-shape'));
  services.snapshots.add({ at: services.clock.now().at, reason: 'week', device: 'token1', events: 1 }, text);
  await renderScreen(settingsScreen, {}, services);
  fireEvent.click(await screen.findByRole('button', { name: 'Restore this copy' }));
  await screen.findByRole('button', { name: 'Restore anyway' });
  expect(await unwrapValue(services.progress.events())).toEqual([]);
});
