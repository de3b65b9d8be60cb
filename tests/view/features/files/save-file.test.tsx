import { fireEvent, screen, waitFor, within } from '@testing-library/preact';
import type { VNode } from 'preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { ErrorScreen } from '#app/shell/error-screen.tsx';
import { ReportForm } from '#view/features/mistake-report/report-form.tsx';
import { SaveSyncCodeButtons } from '#optional/sync/screens/save-code-buttons.tsx';
import { designReviewScreen } from '#optional/design/screens/review/design-review-screen.tsx';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { notesScreen } from '#view/screens/progress/notes-screen.tsx';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { isDismissed } from '#device/services/browser/dismissals.ts';
import { fakeServices, renderScreen, renderWithServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { fakeShareSheet, INSTALLED_IPHONE } from '#tests/support/fake-share-sheet.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { buildSyncKey } from '#tests/optional/sync/support/syncing-device.ts';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';

let services: FakeServices;
beforeEach(async () => {
  localStorage.clear();
  announce('');
  const base = fakeServices();
  services = { ...base, backup: createBackupService(base) };
  const edits = [{ key: 'leases#why', texts: { text: 'A note' }, replaces: [] }];
  await unwrapValue(
    base.progress.append([{ kind: 'textsWritten', of: 'note', version: 'a', edits }], base.clock.now()),
  );
});

const renderView = (view: VNode): void => void renderWithServices(services, [view, <LiveRegion key="live" />]);
const typeInto = async (name: RegExp, value: string): Promise<boolean> =>
  fireEvent.input(await screen.findByRole('textbox', { name }), { target: { value } });
const isDisabled = (name: string | RegExp): boolean =>
  screen.getByRole('button', { name }).hasAttribute('aria-disabled');
const getPageText = (): string => document.body.textContent;
const findNotSavedDialog = async () => within(await screen.findByRole('dialog', { name: 'Not saved yet' }));

/** Renders the Settings screen, and then presses these buttons in order. */
async function openSettingsAndPress(...buttons: readonly string[]): Promise<void> {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByRole('group', { name: 'Theme' });
  await press(...buttons);
}

const access = { kind: 'github', api: 'https://api.github.com', repository: 'you/progress', token: 'good' } as const;

interface ExportCase {
  /** The expected file name. */
  readonly file: string;
  /** Renders the UI and gets it ready for the export. */
  readonly open: () => void | Promise<void>;
  /** The name of the button that starts the export. */
  readonly button: string | RegExp;
  /** The message that's shown once the file has been saved. */
  readonly success: RegExp;
}

const exportCases: Readonly<Record<string, ExportCase>> = {
  'the backup before deleting everything': {
    file: 'quorum-ferries-2026-11-22.jsonl',
    open: () => openSettingsAndPress('Delete everything…'),
    button: 'Save a backup first',
    success: /Saved your progress/,
  },
  'the backup after a crash': {
    file: 'quorum-ferries-2026-11-22.jsonl',
    open: () => renderView(<ErrorScreen error={new Error('A bug')} />),
    button: 'Save a backup',
    success: /Saved your progress/,
  },
  'the card export': {
    file: 'Quorum Crossing.txt',
    open: async () => {
      await openSettingsAndPress('Cards for Anki');
      fireEvent.click(await screen.findByRole('checkbox', { name: /^Include/ }));
    },
    button: /^Export \d+ cards/,
    success: /Saved \d+ cards/,
  },
  'the review log': {
    file: 'quorum-reviews.csv',
    open: () => openSettingsAndPress(),
    button: 'Review log (CSV)',
    success: /Saved your ratings/,
  },
  'the note export': {
    file: 'quorum-notes.md',
    open: async () => void (await renderScreen(notesScreen, {}, services)),
    button: 'Export as Markdown',
    success: /Saved 1 note/,
  },
  'a design review': {
    file: 'design-review-shop.md',
    open: async () => {
      await renderScreen(designReviewScreen, {}, services);
      await typeInto(/Which system/, 'Shop');
      await typeInto(/what-if-fog/, 'We wait.');
    },
    button: 'Export as Markdown',
    success: /Design review exported/,
  },
  'the sync code': {
    file: 'quorum-sync-code.txt',
    open: () => renderView(<SaveSyncCodeButtons pairing={{ key: buildSyncKey(1), access }} />),
    button: 'Save as a file',
    success: /Saved as/,
  },
  'a mistake report': {
    file: 'quorum-mistake.txt',
    open: async () => {
      renderView(<ReportForm place="here" draftKey="a card" />);
      await typeInto(/wrong/, 'A typo.');
    },
    button: 'Save as a file',
    success: /Saved as/,
  },
};

test.each(Object.entries(exportCases))(
  'the installed iPhone app reports %s as saved only once it has been shared',
  async (_, { file, open, button, success }) => {
    const sheet = fakeShareSheet(INSTALLED_IPHONE);
    await open();
    await press(button);
    // `AbortError` means that the learner closed the share sheet without sharing.
    await sheet.reject('AbortError');
    await waitFor(() => expect(isDisabled(button)).toBe(false));
    await press(button);
    await waitFor(() => expect(sheet.pending).toHaveLength(1));
    expect(getPageText()).not.toMatch(success);
    expect((await sheet.accept()).name).toBe(file);
    await waitFor(() => expect(getPageText()).toMatch(success));
    expect(services.savedFiles).toEqual([]);
  },
);

test('if the tap’s permission to share expires, a button shares the same file, and deleting waits for the result', async () => {
  const sheet = fakeShareSheet(INSTALLED_IPHONE);
  await openSettingsAndPress('Delete everything…', 'Save a backup first');
  // `NotAllowedError` is how the browser rejects a share once the tap's user activation has expired.
  const file = await sheet.reject('NotAllowedError');
  const shareButton = (await findNotSavedDialog()).getByRole('button', { name: 'Share file' });
  fireEvent.click(shareButton);
  // The share must start synchronously, or this tap's user activation could expire too.
  expect(sheet.pending).toHaveLength(1);
  await sheet.reject('AbortError');
  expect(getPageText()).not.toMatch(/Saved your progress/);
  expect(isDisabled('Delete everything')).toBe(true);
  fireEvent.click(shareButton);
  expect(await sheet.accept()).toBe(file);
  await waitFor(() => expect(getPageText()).toMatch(/Saved your progress/));
  expect([shareButton.isConnected, isDisabled('Delete everything'), services.savedFiles]).toEqual([false, false, []]);
});

test.each([
  ['Close', 0],
  ['Download', 1],
])('if sharing keeps failing, %s doesn’t claim that the file was saved', async (name, downloadCount) => {
  const sheet = fakeShareSheet(INSTALLED_IPHONE);
  await openSettingsAndPress('Save a backup', 'Send to another device');
  await sheet.reject('NotAllowedError');
  await press('Share file');
  await sheet.reject('NotAllowedError');
  const dialog = await findNotSavedDialog();
  dialog.getByRole('button', { name: 'Try again' });
  fireEvent.click(dialog.getByRole('button', { name }));
  await waitFor(() => expect(isDisabled('Save a backup')).toBe(false));
  expect(getPageText()).not.toMatch(/Saved as|Sent\./);
  expect(services.savedFiles).toHaveLength(downloadCount);
});

test('the second tap of a double tap is not reported as a failure', async () => {
  const sheet = fakeShareSheet(INSTALLED_IPHONE);
  renderView(<SaveSyncCodeButtons pairing={{ key: buildSyncKey(1), access }} />);
  await press('Save as a file');
  // The browser rejects a share with `InvalidStateError` while an earlier one is still open.
  await sheet.reject('InvalidStateError');
  await vi.dynamicImportSettled();
  expect(screen.queryByRole('dialog')).toBeNull();
});

test.each([
  ['Safari on an iPhone', { ...INSTALLED_IPHONE, standalone: false }, 1],
  ['the installed app on a Mac', { standalone: true, userAgent: 'Macintosh', maxTouchPoints: 0 }, 1],
  // An iPad's user agent says "Macintosh" too, so only its touch points tell it apart.
  ['the installed app on an iPad', { standalone: true, userAgent: 'Macintosh', maxTouchPoints: 5 }, 0],
])(
  'only an installed app on iOS shares the file instead of downloading it: %s',
  async (_, navigatorProperties, downloadCount) => {
    const sheet = fakeShareSheet(navigatorProperties);
    renderView(<SaveSyncCodeButtons pairing={{ key: buildSyncKey(1), access }} />);
    await press('Save as a file');
    expect([services.savedFiles.length, sheet.pending.length]).toEqual([downloadCount, 1 - downloadCount]);
  },
);

test('the installed iPhone app downloads the reminder, but doesn’t report it as saved or dismiss the offer', async () => {
  const sheet = fakeShareSheet(INSTALLED_IPHONE);
  await openSettingsAndPress('Create calendar file');
  await waitFor(() => expect(getPageText()).toMatch(/repeating event in Calendar/));
  expect(getPageText()).not.toMatch(/Saved as|Saved\./);
  expect([services.savedFiles.length, sheet.pending.length, isDismissed('reminderDismissed')]).toEqual([1, 0, false]);
});
