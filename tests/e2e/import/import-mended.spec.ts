/** Files that the real build of 37c2a1b7 has misread are imported again by this version, whose readers are mended. */
import type { Page } from '@playwright/test';
import { DAY_MS } from '#study/scheduling/study-day.ts';
import { buildAnkiPackage, basicNoteType, ANKI_CREATION_DAY } from '#tests/support/anki-packages.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { findHorizontalOverflow } from '../support/overflow.ts';
import { buttonNamed } from '../support/own-cards.ts';
import { syncBothDevices, joinSync } from '../support/syncing.ts';
import { olderReleasesTag } from '../support/release-tags.ts';

const RELEASE = '37c2a1b7';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const result = (page: Page) => page.locator('main p:focus');
const listed = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

const due = Math.floor(Number(firstMorning) / DAY_MS) + 40 - ANKI_CREATION_DAY;
const hiding = {
  ...basicNoteType,
  css: '.x{display:none}',
  templates: [['{{Front}}<p class=x>{{Back}}</p>', '{{Front}}<hr id=answer>{{Back}}!']],
} as const;
const files = {
  'ops.apkg': buildAnkiPackage([{ type: hiding, fields: ['Lease?', 'A lock'], cards: [{ type: 2, due, ivl: 50 }] }]),
  'ops.txt': '#html:true\n<ul><li onclick="for(i=0;i<n;i++){}">Paxos?</li></ul>\tConsensus',
  'logseq.md': '- etcd listens on {{cloze 2379 \\\\ port}} #card',
  'table.md': '| Question | Answer |\n|---|---|\n| Or? | `a \\| b` |',
  'cpp.md': '## What is move?\nstd::move casts it.\nUse std::forward too.',
};

async function choose(page: Page, name: string, content: string | Buffer): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'application/octet-stream', buffer: Buffer.from(content) });
  await expect(result(page)).toContainText('Found');
}

async function apply(page: Page): Promise<void> {
  await buttonNamed(page, /^Import \d/).tap();
  await buttonNamed(page, /^Undo (the )?import$/).waitFor();
}

test(
  'importing again mends the cards, keeps their schedules and edits, and lists what matches nothing',
  olderReleasesTag,
  async ({ page, newDevice, code }) => {
    test.setTimeout(600_000);
    const old = await newDevice(RELEASE);
    await old.clock.setFixedTime(firstMorning);
    for (const [name, content] of Object.entries(files)) {
      await choose(old, name, content);
      if (name === 'ops.apkg') await old.getByRole('radio', { name: /^Yes, go on/ }).check();
      await apply(old);
    }
    await open(old, 'cards/?from=mine');
    await listed(old).getByRole('button', { name: 'onclick' }).tap();
    await buttonNamed(old, 'Edit').tap();
    await old.getByRole('textbox', { name: 'Answer' }).fill('My answer');
    await buttonNamed(old, 'Save').tap();
    await old.getByText('Your changes are saved.').first().waitFor();
    for (const device of [old, page]) await joinSync(device, code);
    await syncBothDevices(old, page);

    await open(page, 'cards/?from=mine');
    await expect(listed(page).filter({ hasText: /onclick|Lease\?\s*A lock/ })).toHaveCount(2);
    for (const [name, content] of Object.entries(files).slice(0, -1)) {
      await choose(page, name, content);
      await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
      await expect(page.locator('main').getByText(/^Found/)).toHaveText('Found 1 card: 1 changed.');
      await apply(page);
    }
    await choose(page, 'cpp.md', files['cpp.md']);
    await expect(result(page)).toHaveText('Found 1 new card.');
    await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
    await page.getByText('No longer in the file').tap();
    await expect(page.getByRole('list', { name: 'No longer in the file' }).getByRole('listitem')).toHaveCount(2);
    await page.getByLabel('Card style').selectOption({ label: 'Obsidian’s ::, ? and == (2 cards)' });
    await expect(page.locator('main').getByText(/^Found/)).toContainText('Found 2 cards: 2 unchanged.');
    expect(await findHorizontalOverflow(page)).toEqual([]);

    await syncBothDevices(page, old);
    for (const device of [page, old]) {
      await open(device, 'cards/?from=mine');
      await expect(listed(device)).toHaveCount(6);
      await expect(listed(device).filter({ hasText: /onclick|Lease\?\s*A lock/ })).toHaveCount(0);
      await expect(listed(device).filter({ hasText: 'Lease?' })).toContainText('in 6 weeks');
      await listed(device).getByRole('button', { name: 'Paxos?' }).tap();
      await expect(device.getByRole('dialog')).toContainText('My answer');
    }
  },
);

test('a schedule from Obsidian gets the same question as one from Anki', async ({ page }) => {
  const date = new Date(Number(firstMorning) + 40 * DAY_MS).toISOString().slice(0, 10);
  await choose(page, 'notes.md', `Lease?::A lock\n<!--SR:!${date},50,270-->`);
  await page.getByRole('radio', { name: /^Yes, continue/ }).check();
  await apply(page);
  await open(page, 'cards/?from=mine');
  await expect(listed(page)).toContainText([/Lease\?.*in 6 weeks/s]);
});
