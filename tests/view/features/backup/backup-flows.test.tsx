/** Tests what Settings says about a backup, and what a restore offers. */
import { fireEvent, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { buildRemovalChange } from '#view/screens/cards/import-changes.ts';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { buildDeleteEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { type FakeServices, fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fakeShareSheet } from '#tests/support/fake-share-sheet.ts';
import { testImage } from '#tests/support/images.ts';
import { deleteCard, importCards, numberedCards, readCardLines } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendGrade, appendTestEvents } from '#tests/support/studying.ts';

let services: FakeServices;
beforeEach(() => {
  const base = fakeServices();
  services = { ...base, backup: createBackupService(base) };
});

const exportText = async () => (await unwrapValue(services.backup.exportBackup())).text;
const findInPage = (text: RegExp) => within(screen.getByRole('main')).findByText(text);
async function openSettings(): Promise<void> {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByRole('group', { name: 'Theme' });
}
async function chooseBackup(text: string): Promise<HTMLElement> {
  fireEvent.change(document.querySelector('input[type=file]')!, { target: { files: [new File([text], 'a.jsonl')] } });
  return screen.findByRole('dialog', { name: 'Restore this backup?' });
}

test.each(['file', 'snapshot'])('restoring a %s offers to bring back what was deleted since', async (source) => {
  await importCards(services, numberedCards(3));
  await deleteCard(services, 'Mine 3?');
  const text = await exportText();
  services.snapshots.add({ at: services.clock.now().at, reason: 'week', device: 'token1', events: 3 }, text);
  const list = await unwrapValue(readCardList(services));
  await appendTestEvents(services, ...buildRemovalChange(list.imports[0]!, list).events('gone'));
  await openSettings();
  if (source === 'file') await chooseBackup(text);
  await press(source === 'file' ? 'Restore progress' : 'Restore this copy');
  expect((await findInPage(/deleted since/)).textContent).toMatch(/2 cards .* “Team”/);
  expect(await readCardLines(services)).toEqual([]);

  await press('Bring back 2 cards');
  await findInPage(/^Brought back 2 cards/);
  expect(await readCardLines(services)).toHaveLength(2);
  expect((await unwrapValue(readCardList(services))).importedDecks).toMatchObject([{ name: 'Team' }]);
});

test('restoring a backup offers to undo the resets that came after it', async () => {
  const readCards = () => unwrapValue(services.progress.rows('card'));
  for (const card of ['kept-reset', 'later-reset']) await appendGrade(services, card, 'easy');
  await appendTestEvents(services, { kind: 'cardReset', card: 'kept-reset' });
  await appendGrade(services, 'kept-reset', 'good');
  const [text, savedCards] = [await exportText(), await readCards()];
  await appendTestEvents(services, { kind: 'cardReset', card: 'later-reset' });
  await openSettings();
  await chooseBackup(text);
  await press('Restore progress');
  await findInPage(/1 card schedule that you’ve reset since/);
  await press('Bring back 1 card schedule');
  await findInPage(/^Brought back/);
  expect(await readCards()).toEqual(savedCards);
});

test('a deleted design review is offered back too', async () => {
  await appendTestEvents(services, { kind: 'designReviewSaved', review: 'r', system: 'Ferry desk', answers: {} });
  const text = await exportText();
  const readReview = async () => (await unwrapValue(services.progress.row('designReview', 'r')))!;
  await appendTestEvents(
    services,
    ...buildTextsWrittenEvents('designReview', [buildDeleteEdit(await readReview())], 'gone'),
  );
  await openSettings();
  await chooseBackup(text);
  await press('Restore progress');
  await press('Bring back 1 design review');
  await findInPage(/^Brought back/);
  expect(getFieldText(await readReview(), 'system')).toBe('Ferry desk');
});

test('a backup’s sections include those that a passed check covers, as they do under Progress', async () => {
  const { id: module, sections } = (await services.content.track()).modules[0]!;
  await appendTestEvents(services, { kind: 'checkFinished', attempt: 'a', module, right: 9, of: 9, passed: true });
  await openSettings();
  await press('Save a backup');
  const count = `on ${sections.length} completed section`;
  expect((await findInPage(/^Saved your progress/)).textContent).toContain(count);
  expect((await chooseBackup(await exportText())).textContent).toContain(count);
});

test('the confirmation says if a backup is truncated, even within its last line', async () => {
  await importCards(services, numberedCards(3));
  const text = await exportText();
  await openSettings();
  const { textContent } = await chooseBackup(text.slice(0, -10));
  expect(textContent).toMatch(/truncated.*last 1 answer/);
});

test('a backup that can’t be restored isn’t reported as saved', async () => {
  vi.spyOn(services.backup, 'describe').mockResolvedValue(failed({ kind: 'too-many-events' }));
  await openSettings();
  await press('Save a backup');
  await findInPage(/^Quorum can’t restore/);
  expect(screen.getByRole('main').textContent).not.toContain('Saved your progress');
});

test('Chromium doesn’t offer to send a backup with images, because it can’t share a ZIP file', async () => {
  fakeShareSheet({ userAgentData: {} });
  await services.images.add([await testImage(1)]);
  await openSettings();
  await press('Save a backup');
  expect(screen.queryByRole('button', { name: 'Send to another device' })).toBeNull();
  await findInPage(/^Saved your progress/);
});
