import 'fake-indexeddb/auto';
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { EventBody, ProgressEvent } from '#study/progress/log/event.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import type { Services } from '#device/services/services.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fakeShareSheet } from '#tests/support/fake-share-sheet.ts';
import { createOtherDeviceBackup } from '#tests/support/other-device.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
  shortcutsEnabled.value = true;
});

const renderSettings = async (overrides: Partial<Services> = {}) => {
  await renderScreen(settingsScreen, {}, { ...services, ...overrides });
  await screen.findByRole('group', { name: 'Theme' });
};
const appendEvents = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
const readLog = () => unwrapValue(services.progress.events()) as Promise<readonly ProgressEvent[]>;
const withinRegion = (name: string) => within(screen.getByRole('region', { name }));
const clickButton = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));

const buildGradedEvent = (card: string): EventBody => ({
  kind: 'cardGraded',
  card,
  major: 1,
  during: 'review',
  elapsedMs: 4000,
  grade: 'good',
  dueDay: 30_000,
  // This digest matches no card's memory, so the projection ignores `dueDay` and computes its own.
  memoryBefore: 'unlike any',
  retention: 0.9,
});

test('every change to a setting is saved immediately', async () => {
  await renderSettings();
  fireEvent.click(screen.getByRole('radio', { name: 'Dark' }));
  await waitFor(async () =>
    expect(await readLog()).toMatchObject([{ kind: 'settingChanged', name: 'theme', value: 'dark' }]),
  );
  fireEvent.click(screen.getByRole('switch', { name: /Single-key shortcuts/ }));
  await waitFor(async () => expect((await readLog())[1]).toMatchObject({ name: 'shortcuts', value: false }));
});

test('a number is saved when the learner leaves the field, and a number out of range is rejected with an explanation', async () => {
  await renderSettings();
  const field = screen.getByRole<HTMLInputElement>('textbox', { name: 'New cards per day' });
  fireEvent.input(field, { target: { value: '51' } });
  fireEvent.change(field);
  await screen.findByText(/0 to 50.*stays at 10/);
  fireEvent.input(field, { target: { value: '0' } });
  fireEvent.change(field);
  await waitFor(async () => expect(await readLog()).toMatchObject([{ name: 'newCardsPerDay', value: 0 }]));
});

test('a text preview shows the chosen line and letter spacing', async () => {
  await renderSettings();
  expect(screen.getByRole('group', { name: 'Text preview' }).textContent).toMatch(/how a section’s text looks/);
  const getWideOption = (name: string) =>
    within(screen.getByRole('group', { name })).getByRole('radio', { name: 'Wide' });
  fireEvent.click(getWideOption('Line spacing'));
  fireEvent.click(getWideOption('Letter spacing'));
  await waitFor(async () =>
    expect(await readLog()).toMatchObject([
      { name: 'lines', value: 'wide' },
      { name: 'letters', value: 'wide' },
    ]),
  );
});

test('a setting that could not be saved stays chosen, and is saved when the learner tries again', async () => {
  await renderSettings();
  services.breakStorage({ kind: 'quota' });
  fireEvent.click(screen.getByRole('radio', { name: 'Large' }));
  await screen.findByText(/is out of space/, { selector: 'main *' });
  expect(screen.getByRole<HTMLInputElement>('radio', { name: 'Large' }).checked).toBe(true);
  services.breakStorage(null);
  clickButton('Try again');
  await waitFor(async () => expect(await readLog()).toMatchObject([{ name: 'textSize', value: 'large' }]));
});

/** Chooses a file with this content. The browser's file input is hidden behind a button. */
const chooseBackupFile = async (text: string) => {
  const field = document.querySelector('input[type=file]') as HTMLInputElement;
  fireEvent.change(field, { target: { files: [new File([text], 'backup.jsonl')] } });
};
const confirmRestore = async () => fireEvent.click(await screen.findByRole('button', { name: 'Restore progress' }));

test('one tap saves a backup, which another device can restore after confirming', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  await renderSettings({ backup: createBackupService(services) });
  clickButton('Save a backup');
  await waitFor(() => expect(services.savedFiles).toHaveLength(1));
  await withinRegion('Backup').findByText(/Saved your progress on 1 card as quorum-ferries-2026-11-22\.jsonl/);
  const text = services.savedFiles[0]?.text ?? '';
  cleanup();

  services = fakeServices();
  await renderSettings({ backup: createBackupService(services) });
  await chooseBackupFile(text);
  const dialog = within(await screen.findByRole('dialog', { name: 'Restore this backup?' }));
  dialog.getByText(/This file was saved today at 12:00\. It has your progress on 1 card/);
  expect(await readLog()).toEqual([]);
  await confirmRestore();
  await withinRegion('Backup').findByText('Progress restored (1 answer or change).');
  expect(await readLog()).toMatchObject([{ kind: 'cardGraded' }]);
  await chooseBackupFile(text);
  await confirmRestore();
  await withinRegion('Backup').findByText(/^Nothing was added.*already here/);
});

test('if another app has shared a file, the page immediately asks whether to restore it', async () => {
  const text = await createOtherDeviceBackup(services.clock, [buildGradedEvent('ferry-needs-two')]);
  const takeReceivedFile = async () => new File([text], 'quorum.txt');
  await renderSettings({ backup: createBackupService(services), device: { ...services.device, takeReceivedFile } });
  await screen.findByRole('dialog', { name: 'Restore this backup?' });
});

test('a restore can be undone, and keeps what the learner has done since then', async () => {
  await renderSettings({ backup: createBackupService(services) });
  await chooseBackupFile(
    await createOtherDeviceBackup(services.clock, [
      buildGradedEvent('ferry-needs-two'),
      buildGradedEvent('reply-is-lost'),
    ]),
  );
  await confirmRestore();
  await withinRegion('Backup').findByText('Progress restored (2 answers and changes).');
  await appendEvents({ kind: 'conceptKept', concept: 'crossing' });
  clickButton('Undo this restore');
  await withinRegion('Backup').findByText('Restore undone. Nothing else was changed.');
  expect(await readLog()).toMatchObject([{ kind: 'conceptKept' }]);
});

test('a corrupt line in a backup is reported and skipped', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  services = fakeServices();
  await renderSettings({ backup: createBackupService(services) });
  // Corrupt the event's line by removing a closing quote. Line 1 is the backup's header.
  await chooseBackupFile(text.replace('"cardGraded"', '"cardGraded'));
  await confirmRestore();
  await withinRegion('Backup').findByText(/^Line 2 was left out.*changed/);
  clickButton('Save the lines that were left out');
  expect(services.savedFiles[0]?.text).toMatch(/^Line 2 was left out.*\n\{.*cardGraded/);
  expect(await readLog()).toEqual([]);
});

test('cards, grades and design reviews can be exported for other programs', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  const questions = async () => ({ ...(await services.content.questions()), offersReviews: true });
  await renderSettings({ content: { ...services.content, questions } });
  clickButton('Cards for Anki');
  const dialog = await screen.findByRole('dialog', { name: 'Export for Anki' });
  expect(dialog.textContent).toMatch(/Schedules aren’t exported/);
  expect(
    within(dialog).getByRole('button', { name: 'You have no cards of your own' }).getAttribute('aria-disabled'),
  ).toBe('true');
  fireEvent.click(screen.getByLabelText('Include 3 course cards'));
  clickButton('Export 3 cards');
  await waitFor(() => expect(services.savedFiles[0]?.text).toMatch(/\tQuorum::Crossing\t/));
  await withinRegion('Backup').findByText(/Saved 3 cards/);
  clickButton('Review log (CSV)');
  await waitFor(() => expect(services.savedFiles[1]?.text).toMatch(/ferry-needs-two/));
  clickButton('Design reviews (Markdown)');
  await withinRegion('Backup').findByText('There’s no design review to save yet.');
  await appendEvents({ kind: 'designReviewSaved', review: 'r', system: 'Ferry desk', answers: {} });
  clickButton('Design reviews (Markdown)');
  await waitFor(() => expect(services.savedFiles[2]?.text).toMatch(/# Design review: Ferry desk/));
});

test('before deleting everything, the app says what will be deleted, offers a backup and asks for confirmation', async () => {
  const savedFirstPaints: object[] = [];
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  await renderSettings({
    backup: createBackupService(services),
    device: { ...services.device, saveFirstPaint: (firstPaint) => void savedFirstPaints.push(firstPaint) },
  });
  await withinRegion('On this device').findByText('Saved answers and changes');
  clickButton('Delete everything…');
  const dialog = within(screen.getByRole('dialog', { name: 'Delete everything?' }));
  dialog.getByText('This deletes from this device:');
  fireEvent.click(dialog.getByRole('button', { name: 'Save a backup first' }));
  await dialog.findByText(/Saved your progress/);
  expect(await readLog()).toHaveLength(1);
  fireEvent.click(dialog.getByRole('button', { name: 'Delete everything' }));
  await withinRegion('On this device').findByText('Everything has been deleted from this device.');
  expect(await readLog()).toEqual([]);
  expect(savedFirstPaints).toEqual([{ ...defaultSettings, isReturning: false }]);
});

function confirmDeletion() {
  clickButton('Delete everything…');
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Delete everything' }));
}

test('deleting everything leaves no snapshot or image behind', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  services.snapshots.add({ at: services.clock.now().at, reason: 'week', device: 'token1', events: 1 }, 'copy');
  await unwrapValue(services.images.add([{ id: 'a'.repeat(32), type: 'image/png', bytes: new Uint8Array(3) }]));
  await renderSettings();
  confirmDeletion();
  await withinRegion('On this device').findByText('Everything has been deleted from this device.');
  expect(await services.snapshots.list()).toEqual([]);
  expect(services.snapshots.takeReasons).toEqual([]);
  expect(await unwrapValue(services.images.sizes())).toEqual(new Map());
  await waitFor(() => expect(screen.queryByText('Earlier copies on this device')).toBeNull());
});

test('the app doesn’t say that everything has been deleted if a snapshot is left', async () => {
  await renderSettings({ snapshots: { ...services.snapshots, removeAll: async () => false } });
  confirmDeletion();
  await withinRegion('On this device').findByText(/automatic copies are still here/);
});

test('a setting that couldn’t be saved is deleted too, along with the notice about it', async () => {
  await renderSettings();
  services.breakStorage({ kind: 'quota' });
  fireEvent.click(screen.getByRole('radio', { name: 'Dark' }));
  await screen.findAllByText(/out of space/);
  services.breakStorage(null);
  confirmDeletion();
  await withinRegion('On this device').findByText('Everything has been deleted from this device.');
  expect(screen.queryByRole('button', { name: 'Try again' })).toBeNull();
  expect(screen.queryByRole('radio', { name: 'Dark', checked: true })).toBeNull();
});

test('the message that everything has been deleted goes away once there’s progress again', async () => {
  await renderSettings();
  confirmDeletion();
  const message = await withinRegion('On this device').findByText('Everything has been deleted from this device.');
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  await waitFor(() => expect(message.isConnected).toBe(false));
});

test('the app’s snapshots are listed with a date and a reason, and can be restored', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  services = fakeServices();
  services.snapshots.add({ at: services.clock.now().at, reason: 'restore', device: 'token1', events: 1 }, text);
  services.advanceTime({ days: 1 });
  await renderSettings({ backup: createBackupService(services) });
  const backupRegion = withinRegion('Backup');
  await backupRegion.findByText('yesterday at 12:00');
  backupRegion.getByText('Before a restore · 1 answer or change');
  clickButton('Restore this copy');
  await backupRegion.findByText('Progress restored (1 answer or change).');
  expect(await readLog()).toHaveLength(1);
});

test('after sending a backup, the app says what to do on the other device, unless the learner has cancelled', async () => {
  await appendEvents(buildGradedEvent('ferry-needs-two'));
  const shareSheet = fakeShareSheet();
  await renderSettings({ backup: createBackupService(services) });
  clickButton('Save a backup');
  clickButton('Send to another device');
  // The browser rejects with `AbortError` when the user cancels the share sheet.
  expect((await shareSheet.reject('AbortError')).name).toBe('quorum-ferries-2026-11-22.txt');
  await waitFor(() =>
    expect(screen.getByRole('button', { name: 'Save a backup' }).getAttribute('aria-disabled')).toBeNull(),
  );
  expect(withinRegion('Backup').queryByText(/^Sent/)).toBeNull();
  clickButton('Save a backup');
  clickButton('Send to another device');
  await shareSheet.accept();
  await withinRegion('Backup').findByText(/On your other device, open Quorum’s settings/);
});

test('the learner can ask the browser for persistent storage, and a refusal is explained', async () => {
  let isPersisted = false;
  const device = { ...services.device, storage: async () => ({ isPersisted, usedBytes: 1_234_567, quotaBytes: null }) };
  await renderSettings({ device: { ...device, persist: async () => isPersisted } });
  await screen.findByText('1.2 MB');
  clickButton('Ask the browser to keep it');
  await withinRegion('On this device').findByText(/hasn’t agreed to keep it yet/);
  isPersisted = true;
  clickButton('Ask the browser to keep it');
  await withinRegion('On this device').findByText(/browser keeps your progress/);
});

test('a reminder is a calendar file, which is created on request', async () => {
  await renderSettings();
  expect(services.savedFiles).toEqual([]);
  fireEvent.change(screen.getByRole('combobox', { name: 'Every day at' }), { target: { value: '7' } });
  clickButton('Create calendar file');
  await waitFor(() => expect(services.savedFiles[0]?.name).toBe('quorum-reminder.ics'));
  expect(services.savedFiles[0]?.text).toMatch(/DTSTART:20261122T070000\r\n/);
});

test('a mistake report is saved as a file that the learner can send', async () => {
  await renderSettings();
  fireEvent.input(screen.getByLabelText('What’s wrong?'), { target: { value: 'A word is missing.' } });
  const report = screen.getByLabelText('What’s wrong?').closest('details') as HTMLElement;
  fireEvent.click(within(report).getByRole('button', { name: 'Save as a file' }));
  expect(services.savedFiles[0]?.text).toMatch(/A word is missing\./);
});

test('the page links to the sources and the licence', async () => {
  await renderSettings();
  expect(screen.getByRole('link', { name: 'Sources and licence' }).getAttribute('href')).toBe('/you/sources/');
});
