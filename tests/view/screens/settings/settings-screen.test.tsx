// @vitest-environment happy-dom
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

const open = async (changes: Partial<Services> = {}) => {
  await renderScreen(settingsScreen, {}, { ...services, ...changes });
  await screen.findByRole('group', { name: 'Theme' });
};
const append = (...bodies: EventBody[]) => unwrapValue(services.progress.append(bodies, services.clock.now()));
const log = () => unwrapValue(services.progress.events()) as Promise<readonly ProgressEvent[]>;
const part = (name: string) => within(screen.getByRole('region', { name }));
const press = (name: string | RegExp) => fireEvent.click(screen.getByRole('button', { name }));

const grade = (card: string): EventBody => ({
  kind: 'cardGraded',
  card,
  major: 1,
  during: 'review',
  elapsedMs: 4000,
  grade: 'good',
  dueDay: 30_000,
  memoryBefore: 'unlike any',
  retention: 0.9,
});

test('each change of a setting is saved at once', async () => {
  await open();
  fireEvent.click(screen.getByRole('radio', { name: 'Dark' }));
  await waitFor(async () =>
    expect(await log()).toMatchObject([{ kind: 'settingChanged', name: 'theme', value: 'dark' }]),
  );
  fireEvent.click(screen.getByRole('switch', { name: /Single-key shortcuts/ }));
  await waitFor(async () => expect((await log())[1]).toMatchObject({ name: 'shortcuts', value: false }));
});

test('a number is saved when the learner leaves the field, and a number out of range is rejected with an explanation', async () => {
  await open();
  const field = screen.getByRole<HTMLInputElement>('textbox', { name: 'New cards per day' });
  fireEvent.input(field, { target: { value: '51' } });
  fireEvent.change(field);
  await screen.findByText('Enter a whole number from 0 to 50. Until then it stays at 10.');
  fireEvent.input(field, { target: { value: '0' } });
  fireEvent.change(field);
  await waitFor(async () => expect(await log()).toMatchObject([{ name: 'newCardsPerDay', value: 0 }]));
});

test('a sample text shows the chosen spacing of lines and letters', async () => {
  await open();
  expect(screen.getByRole('group', { name: 'Text preview' }).textContent).toMatch(/how lesson text looks/);
  const choice = (name: string) => within(screen.getByRole('group', { name })).getByRole('radio', { name: 'Wide' });
  fireEvent.click(choice('Line spacing'));
  fireEvent.click(choice('Letter spacing'));
  await waitFor(async () =>
    expect(await log()).toMatchObject([
      { name: 'lines', value: 'wide' },
      { name: 'letters', value: 'wide' },
    ]),
  );
});

test('a setting that could not be saved stays chosen, and is saved when the learner tries again', async () => {
  await open();
  services.breakStorage({ kind: 'quota' });
  fireEvent.click(screen.getByRole('radio', { name: 'Large' }));
  await screen.findByText(/is out of space/, { selector: 'main *' });
  expect(screen.getByRole<HTMLInputElement>('radio', { name: 'Large' }).checked).toBe(true);
  services.breakStorage(null);
  press('Try again');
  await waitFor(async () => expect(await log()).toMatchObject([{ name: 'textSize', value: 'large' }]));
});

/** Chooses a file. The file input of the browser is hidden behind a button. */
const choose = async (text: string) => {
  const field = document.querySelector('input[type=file]') as HTMLInputElement;
  fireEvent.change(field, { target: { files: [new File([text], 'backup.jsonl')] } });
};
const add = async () => fireEvent.click(await screen.findByRole('button', { name: 'Restore progress' }));

test('one tap saves a backup, which another device can add after a confirmation', async () => {
  await append(grade('ferry-needs-two'));
  await open({ backup: createBackupService(services) });
  press('Save a backup');
  await waitFor(() => expect(services.savedFiles).toHaveLength(1));
  await part('Backup').findByText(/Saved your progress on 0 sections and 1 card as quorum-ferries-2026-11-22\.jsonl/);
  const text = services.savedFiles[0]?.text ?? '';
  cleanup();

  services = fakeServices();
  await open({ backup: createBackupService(services) });
  await choose(text);
  const question = within(await screen.findByRole('dialog', { name: 'Restore this backup?' }));
  question.getByText(/This file was saved today at 12:00\. It has your progress on 0 sections and 1 card/);
  expect(await log()).toEqual([]);
  await add();
  await part('Backup').findByText('Progress restored (1 answer or change).');
  expect(await log()).toMatchObject([{ kind: 'cardGraded' }]);
  await choose(text);
  await add();
  await part('Backup').findByText('Nothing was added, because everything in it was already here.');
});

test('if another app has shared a file, the page asks at once whether to add it', async () => {
  const text = await createOtherDeviceBackup(services.clock, [grade('ferry-needs-two')]);
  const takeReceivedFile = async () => new File([text], 'quorum.txt');
  await open({ backup: createBackupService(services), device: { ...services.device, takeReceivedFile } });
  await screen.findByRole('dialog', { name: 'Restore this backup?' });
});

test('a restore can be undone, and keeps what the learner has done since then', async () => {
  await open({ backup: createBackupService(services) });
  await choose(await createOtherDeviceBackup(services.clock, [grade('ferry-needs-two'), grade('reply-is-lost')]));
  await add();
  await part('Backup').findByText('Progress restored (2 answers and changes).');
  await append({ kind: 'conceptKept', concept: 'crossing' });
  press('Undo this restore');
  await part('Backup').findByText('Restore undone. Nothing else was changed.');
  expect(await log()).toMatchObject([{ kind: 'conceptKept' }]);
});

test('a damaged line of a backup is reported and left out', async () => {
  await append(grade('ferry-needs-two'));
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  services = fakeServices();
  await open({ backup: createBackupService(services) });
  await choose(text.replace('"cardGraded"', '"cardGraded'));
  await add();
  await part('Backup').findByText('Line 2 was left out: it was changed after it was saved.');
  press('Save the lines that were left out');
  expect(services.savedFiles[0]?.text).toMatch(/^Line 2 was left out.*\n\{.*cardGraded/);
  expect(await log()).toEqual([]);
});

test('cards, grades and design reviews can be exported for other programs', async () => {
  await append(grade('ferry-needs-two'));
  const questions = async () => ({ ...(await services.content.questions()), offersReviews: true });
  await open({ content: { ...services.content, questions } });
  press('Cards for Anki');
  const dialog = await screen.findByRole('dialog', { name: 'Export for Anki' });
  expect(dialog.textContent).toMatch(/Schedules aren’t exported.*will be duplicated there/);
  expect(
    within(dialog).getByRole('button', { name: 'You have no cards of your own' }).getAttribute('aria-disabled'),
  ).toBe('true');
  fireEvent.click(screen.getByLabelText('Include 3 course cards'));
  press('Export 3 cards');
  await waitFor(() => expect(services.savedFiles[0]?.text).toMatch(/\tQuorum\t/));
  await part('Backup').findByText(/Saved 3 cards/);
  press('Review log (CSV)');
  await waitFor(() => expect(services.savedFiles[1]?.text).toMatch(/ferry-needs-two/));
  press('Design reviews (Markdown)');
  await part('Backup').findByText('There’s no design review to save yet.');
  await append({ kind: 'designReviewSaved', review: 'r', system: 'Ferry desk', answers: {} });
  press('Design reviews (Markdown)');
  await waitFor(() => expect(services.savedFiles[2]?.text).toMatch(/# Design review: Ferry desk/));
});

test('before deleting everything, the app says what will be deleted, offers a backup and asks for confirmation', async () => {
  const saved: object[] = [];
  await append(grade('ferry-needs-two'));
  await open({
    backup: createBackupService(services),
    device: { ...services.device, saveFirstPaint: (first) => void saved.push(first) },
  });
  await part('On this device').findByText('Saved answers and changes');
  press('Delete everything…');
  const dialog = within(screen.getByRole('dialog', { name: 'Delete everything?' }));
  dialog.getByText('This deletes from this device:');
  fireEvent.click(dialog.getByRole('button', { name: 'Save a backup first' }));
  await dialog.findByText(/Saved your progress/);
  expect(await log()).toHaveLength(1);
  fireEvent.click(dialog.getByRole('button', { name: 'Delete everything' }));
  await part('On this device').findByText('Everything has been deleted from this device.');
  expect(await log()).toEqual([]);
  expect(services.snapshots.taken).toEqual(['deletion']);
  expect(saved).toEqual([{ ...defaultSettings, isReturning: false }]);
});

test('if the device has no room for a last copy, nothing is deleted, unless the learner also deletes the copies', async () => {
  await append(grade('ferry-needs-two'));
  services.snapshots.add({ at: services.clock.now().at, reason: 'week', device: 'token1', events: 1 }, 'copy');
  services.snapshots.fill();
  await open();
  const remove = () => {
    press('Delete everything…');
    return within(screen.getByRole('dialog', { name: 'Delete everything?' }));
  };
  fireEvent.click(remove().getByRole('button', { name: 'Delete everything' }));
  await part('On this device').findByText(/Nothing was deleted, because this device couldn’t keep a last copy/);
  expect(await log()).toHaveLength(1);

  const dialog = remove();
  fireEvent.click(dialog.getByRole('switch', { name: /Delete this device’s earlier copies too/ }));
  fireEvent.click(dialog.getByRole('button', { name: 'Delete everything' }));
  await part('On this device').findByText('Everything has been deleted from this device.');
  expect(await log()).toEqual([]);
  expect(await services.snapshots.list()).toEqual([]);
  await waitFor(() => expect(screen.queryByText('Earlier copies on this device')).toBeNull());
});

test('copies that the app has made are listed with a date and a reason, and can be restored', async () => {
  await append(grade('ferry-needs-two'));
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  services = fakeServices();
  services.snapshots.add({ at: services.clock.now().at, reason: 'restore', device: 'token1', events: 1 }, text);
  services.advanceTime({ days: 1 });
  await open({ backup: createBackupService(services) });
  const copies = part('Backup');
  await copies.findByText('yesterday at 12:00');
  copies.getByText('Before a restore · 1 answer or change');
  press('Restore this copy');
  await copies.findByText('Progress restored (1 answer or change).');
  expect(await log()).toHaveLength(1);
});

test('after sending a backup, the app says what to do on the other device, unless the learner has cancelled', async () => {
  await append(grade('ferry-needs-two'));
  const sheet = fakeShareSheet();
  await open({ backup: createBackupService(services) });
  press('Save a backup');
  press('Send to another device');
  expect((await sheet.reject('AbortError')).name).toBe('quorum-ferries-2026-11-22.txt');
  await waitFor(() =>
    expect(screen.getByRole('button', { name: 'Save a backup' }).getAttribute('aria-disabled')).toBeNull(),
  );
  expect(part('Backup').queryByText(/^Sent/)).toBeNull();
  press('Save a backup');
  press('Send to another device');
  await sheet.accept();
  await part('Backup').findByText(/On your other device, open Quorum’s settings/);
});

test('the learner can ask the browser to protect the storage, and a refusal is explained', async () => {
  let isPersisted = false;
  const device = { ...services.device, storage: async () => ({ isPersisted, usedBytes: 1_234_567, quotaBytes: null }) };
  await open({ device: { ...device, persist: async () => isPersisted } });
  await screen.findByText('1.2 MB');
  press('Ask the browser to keep it');
  await part('On this device').findByText(/hasn’t agreed to keep it yet/);
  isPersisted = true;
  press('Ask the browser to keep it');
  await part('On this device').findByText('The browser keeps your progress until you delete it.');
});

test('a reminder is a calendar file, which is created on request', async () => {
  await open();
  expect(services.savedFiles).toEqual([]);
  fireEvent.change(screen.getByRole('combobox', { name: 'Every day at' }), { target: { value: '7' } });
  press('Create calendar file');
  await waitFor(() => expect(services.savedFiles[0]?.name).toBe('quorum-reminder.ics'));
  expect(services.savedFiles[0]?.text).toMatch(/DTSTART:20261122T070000\r\n/);
});

test('the report of a mistake is saved as a file that the learner can send', async () => {
  await open();
  fireEvent.input(screen.getByLabelText('What’s wrong?'), { target: { value: 'A word is missing.' } });
  const report = screen.getByLabelText('What’s wrong?').closest('details') as HTMLElement;
  fireEvent.click(within(report).getByRole('button', { name: 'Save as a file' }));
  expect(services.savedFiles[0]?.text).toMatch(/A word is missing\./);
});

test('the page links to the sources and the licence', async () => {
  await open();
  expect(screen.getByRole('link', { name: 'Sources and licence' }).getAttribute('href')).toBe('/you/sources/');
});
