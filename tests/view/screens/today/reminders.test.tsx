import { signal } from '@preact/signals';
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { dismiss } from '#device/services/browser/dismissals.ts';
import type { SyncControls } from '#device/services/lazy-sync.ts';
import type { Services } from '#device/services/services.ts';
import { isInstallBannerDue } from '#view/features/saving/install-banner-due.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { importCards, numberedCards } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade, appendTestEvents } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(() => {
  services = fakeServices();
  localStorage.clear();
  isInstallBannerDue.value = true;
  vi.stubGlobal('requestIdleCallback', (task: () => void) => setTimeout(task));
});
afterEach(() => void vi.unstubAllGlobals());

const readSection = () => appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });

async function studyForDays(dayCount: number): Promise<void> {
  for (let i = 0; i < dayCount; i++) {
    services.advanceTime({ days: 1 });
    await readSection();
  }
}

async function openToday(todayServices: Services): Promise<void> {
  cleanup();
  const { container } = await renderScreen(todayScreen, {}, todayServices);
  await waitFor(() => expect(container.querySelector('[data-visitor=returning]')).toBeTruthy());
}

/** Today shows one banner at a time, so the offer to install means that it has decided not to ask for a backup. */
async function asksForBackup(todayServices: Services = services): Promise<boolean> {
  await openToday(todayServices);
  const banner = await screen.findByRole('group', { name: /^(Backup|Installing)$/ });
  return banner.querySelector('a[href$="#backup"]') !== null;
}

test('without persistent storage, Today asks for a backup after every seven days of study', async () => {
  for (let week = 0; week < 2; week++) {
    await studyForDays(6);
    services.advanceTime({ days: 3 });
    expect(await asksForBackup()).toBe(false);
    await studyForDays(1);
    expect(await asksForBackup()).toBe(true);
    await saveBackup();
    expect(await asksForBackup()).toBe(false);
  }
});

test('a backup that was saved under a date in the future doesn’t silence the request', async () => {
  localStorage.setItem('quorum.backup-day', String(toStudyDay(services.clock.now()) + 365));
  await studyForDays(7);
  expect(await asksForBackup()).toBe(true);
});

test('Today doesn’t ask for a backup of progress that was just restored onto a new device', async () => {
  await studyForDays(7);
  const { text } = await unwrapValue(createBackupService(services).exportBackup());
  services = fakeServices();
  services.advanceTime({ days: 7 });
  await renderScreen(settingsScreen, {}, { ...services, backup: createBackupService(services) });
  await screen.findByRole('button', { name: 'Save a backup' });
  const files = [new File([text], 'backup.jsonl')];
  fireEvent.change(document.querySelector('input[type=file]')!, { target: { files } });
  await press('Restore progress');
  await screen.findAllByText(/^Progress restored/);
  expect(await asksForBackup()).toBe(false);
});

test('Today doesn’t ask for a backup if sync is on, or once the browser persists storage', async () => {
  await studyForDays(7);
  expect(await asksForBackup({ ...services, sync: { ...services.sync, isOn: () => true } })).toBe(false);
  expect(await asksForBackup()).toBe(true);
  const storage = async () => ({ isPersisted: true, usedBytes: null, quotaBytes: null });
  expect(await asksForBackup({ ...services, device: { ...services.device, storage } })).toBe(false);
});

async function saveBackup(): Promise<void> {
  cleanup();
  await renderScreen(settingsScreen, {}, { ...services, backup: createBackupService(services) });
  await press('Save a backup');
  await screen.findAllByText(/^Saved your progress/);
}

function write(of: 'ownCard' | 'note', key: string, texts: Record<string, string>) {
  services.advanceTime({ ms: 1000 });
  return appendTestEvents(services, ...buildTextsWrittenEvents(of, [{ key, texts }], key));
}

test('cards and notes written since the last backup count like days of study, but imports and bookmarks don’t', async () => {
  await write('ownCard', 'saved', { prompt: 'Saved?', answer: 'Yes' });
  await saveBackup();
  await importCards(services, numberedCards(10));
  await write('note', 'two-harbours#bookmark', { title: 'Two harbours' });
  for (const key of ['a', 'b', 'c']) {
    await write('ownCard', key, { prompt: `${key}?`, answer: key });
    await write('note', `two-harbours#${key}`, { text: key });
  }
  expect(await asksForBackup()).toBe(false);
  await write('ownCard', 'd', { prompt: 'd?', answer: 'd' });
  expect(await asksForBackup()).toBe(true);
});

test('a backup also covers what was written while the clock was ahead', async () => {
  await studyForDays(1);
  services.advanceTime({ days: 365 });
  for (const key of 'abcdefg') await write('note', `two-harbours#${key}`, { text: key });
  services.advanceTime({ days: -365 });
  await saveBackup();
  expect(await asksForBackup()).toBe(false);
});

test('once sync has been failing for a week, Today asks for a weekly backup', async () => {
  const failed = { problem: { kind: 'unreachable' }, at: services.clock.now().at, since: services.clock.now().at };
  const syncControls = { state: signal({ failed }) } as unknown as SyncControls;
  const sync = { isOn: () => true, open: async () => syncControls };
  const storage = async () => ({ isPersisted: true, usedBytes: null, quotaBytes: null });
  const optional = { ...services.optional, loadSyncStatusLink: async () => () => null };
  const syncingServices = { ...services, sync, optional, device: { ...services.device, storage } };
  for (let week = 0; week < 2; week++) {
    await studyForDays(6);
    expect(await asksForBackup(syncingServices)).toBe(false);
    services.advanceTime({ days: 1 });
    expect(await asksForBackup(syncingServices)).toBe(true);
    await saveBackup();
  }
});

test('the request for a backup can be dismissed for a week', async () => {
  await studyForDays(7);
  await openToday(services);
  await press('Dismiss for a week');
  expect(screen.queryByRole('group', { name: 'Backup' })).toBeNull();
  await studyForDays(6);
  expect(await asksForBackup()).toBe(false);
  services.advanceTime({ days: 1 });
  expect(await asksForBackup()).toBe(true);
});

test('a dismissed offer to install comes back once, when the first day is done', async () => {
  dismiss('installDismissed');
  const installableServices = { ...services, device: { ...services.device, install: signal('prompt' as const) } };
  const queryOffer = () => screen.queryByRole('button', { name: 'Install' });
  await readSection();
  services.advanceTime({ days: 1 });
  await openToday(installableServices);
  expect(queryOffer()).toBeNull();
  for (const { id } of (await services.content.deck()).cards) await appendGrade(services, id, 'easy');
  await appendTestEvents(
    services,
    { kind: 'checkStarted', attempt: 'one', module: '9.1', items: [] },
    { kind: 'checkFinished', attempt: 'one', module: '9.1', right: 9, of: 10, passed: true },
    { kind: 'practicePostponed', topic: 'quiz-crossing' },
  );
  await screen.findByRole('heading', { name: 'Done for today' });
  await screen.findByRole('button', { name: 'Install' });
  await openToday(installableServices);
  expect(queryOffer()).toBeNull();
});
