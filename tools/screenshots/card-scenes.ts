import type { Page } from '@playwright/test';
import { buildAnkiPackage } from '#tests/optional/card-files/support/anki-packages.ts';
import { computeChecksum } from '#base/checksum.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import type { ScriptedLearner } from '#tests/support/scripted-learner.ts';
import { noExtraStudy, clickButton, type ScreenshotScene } from './scene.ts';

const ownCardTexts = [
  { prompt: 'How long is the lease of our billing job?', answer: '30 seconds, set by `LEASE_TTL`.', tags: 'billing' },
  { prompt: 'Find the leader with\n```sh\netcdctl {{c1::endpoint status}} --cluster -w table\n```', tags: 'on-call' },
];

const FORMATTED_ANSWER = [
  '1. Ask the cache.\n2. On a **miss**:\n   - read the database\n   - store the result',
  '```\nrow = cache.get(key)\nif row is None:\n    row = database.read(key, consistency="strong")\n```',
  '| Case | Trips | Share |\n|---|---|---|\n| hit | 1 | most |\n| miss | 3 | $1 - h$ |',
].join('\n\n');

async function writeOwnCards(learner: ScriptedLearner): Promise<void> {
  const edits = ownCardTexts.map((texts, index) =>
    buildWritingEdit(`card${index}`, undefined, { answer: '', ...texts }),
  );
  await learner.append(...buildTextsWrittenEvents('ownCard', edits, 'first'));
}

async function selectAll(page: Page): Promise<void> {
  await clickButton(page, 'Select');
  await clickButton(page, 'All');
}

const teamSheet = [
  'On-call cards,,,',
  'Question,Answer,Tags,Owner',
  'How long is the lease of our billing job?,"30 seconds, set by `LEASE_TTL`.",billing,Ana',
  'Our gateway waits {{c1::2 seconds}} and retries {{c2::once}}.,,gateway,Ben',
  'Who may start a failover?,,on-call,Ana',
].join('\n');

async function pasteSheet(page: Page): Promise<void> {
  await page.getByText('Paste text instead').click();
  await page.getByLabel('paste rows').fill(teamSheet);
  await clickButton(page, 'Preview rows');
}

/** Imports an earlier version of the sheet, then edits one of its cards and deletes the other. */
async function importAndChangeCards(learner: ScriptedLearner): Promise<void> {
  const leasePrompt = 'How long is the lease of our billing job?';
  const gatewayPrompt = 'Our gateway waits {{c1::2 seconds}} and retries {{c2::once}}.';
  // These are the keys that the importer computes for these prompts (see `computeNumberedKey`).
  const [leaseKey = '', gatewayKey = ''] = [leasePrompt, gatewayPrompt].map((prompt) =>
    computeChecksum(`0 \n${prompt}`),
  );
  const importEdits = [
    { key: leaseKey, texts: { prompt: leasePrompt, answer: '20 seconds.', tags: 'billing', import: 'team.csv' } },
    { key: gatewayKey, texts: { prompt: gatewayPrompt, tags: 'gateway', import: 'team.csv' } },
  ];
  // 'first', 'second' and 'third' are the version IDs of the three writes below.
  const replaces = [{ field: 'answer', version: 'first' }];
  const answerEdit = { key: leaseKey, texts: { answer: '20 seconds, and it is renewed every 5.' }, replaces };
  await learner.append(
    ...buildTextsWrittenEvents('ownCard', importEdits, 'first'),
    ...buildTextsWrittenEvents('ownCard', [answerEdit], 'second'),
    ...buildTextsWrittenEvents('ownCard', [{ key: gatewayKey, deletes: ['first'] }], 'third'),
  );
}

async function chooseLocksFile(page: Page, lockSpelling: string): Promise<void> {
  const buffer = Buffer.from(`## Why does a ${lockSpelling} need a token?\nAn old holder may still write.`);
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(page, 'Choose a file')]);
  await chooser.setFiles({ name: 'locks.md', mimeType: 'text/markdown', buffer });
}

/** Imports a card with a typo, which the `cards-import-pairs` scene then corrects with a newer file. */
async function importLocksFile(page: Page): Promise<void> {
  await chooseLocksFile(page, 'lok');
  await clickButton(page, 'Import 1 card');
  await page.getByRole('link', { name: 'See your cards' }).click();
}

export const cardScenes: readonly ScreenshotScene[] = [
  { name: 'cards-import', path: 'cards/import/', study: noExtraStudy, readyText: 'Choose a file' },
  {
    name: 'cards-import-preview',
    path: 'cards/import/',
    study: noExtraStudy,
    act: pasteSheet,
    readyText: 'Import 3 cards',
  },
  {
    name: 'cards-import-package',
    path: 'cards/import/',
    study: noExtraStudy,
    act: async (page) => {
      const buffer = buildAnkiPackage([
        {
          fields: ['What does a <b>fencing token</b> prevent?', 'A late write.'],
          cards: [{ deck: 'Ops::Locks', type: 2, ivl: 30 }],
        },
        { fields: ['Which port does etcd use for clients?', '<code>2379</code>'], cards: [{ deck: 'Ops::etcd' }] },
      ]);
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(page, 'Choose a file')]);
      await chooser.setFiles({ name: 'on-call.apkg', mimeType: 'application/zip', buffer });
    },
    readyText: 'Is it yours?',
  },
  {
    name: 'cards-import-markdown',
    path: 'cards/import/',
    study: noExtraStudy,
    act: async (page) => {
      const buffer = Buffer.from(
        '## What does a lease add?\nA time limit. <!-- Ask Ana -->\n\n## And a token?\nOrder::by number',
      );
      const [chooser] = await Promise.all([page.waitForEvent('filechooser'), clickButton(page, 'Choose a file')]);
      await chooser.setFiles({ name: 'locks.md', mimeType: 'text/markdown', buffer });
    },
    readyText: 'Card style',
  },
  {
    name: 'cards-import-columns',
    path: 'cards/import/',
    study: noExtraStudy,
    act: async (page) => {
      await pasteSheet(page);
      await page.getByText('Choose columns').click();
    },
    readyText: 'Below the answer',
  },
  {
    name: 'cards-import-again',
    path: 'cards/import/',
    study: importAndChangeCards,
    act: async (page) => {
      await pasteSheet(page);
      await page.getByRole('radio', { name: 'Yes, update those cards' }).check();
    },
    readyText: 'Keep mine',
  },
  {
    name: 'cards-imported-deck',
    path: 'cards/import/',
    study: noExtraStudy,
    act: importLocksFile,
    readyText: 'Update from a file',
  },
  {
    name: 'cards-import-pairs',
    path: 'cards/import/',
    study: noExtraStudy,
    act: async (page) => {
      await importLocksFile(page);
      await page.getByRole('link', { name: 'Update from a file' }).click();
      await page.getByText('Choose the newer version').waitFor();
      await chooseLocksFile(page, 'lock');
    },
    readyText: 'This is the same card',
  },
  { name: 'cards-decks', path: 'cards/', study: writeOwnCards, readyText: 'Cards you wrote' },
  {
    name: 'cards-deck',
    path: 'cards/?deck=concept:partial-failure',
    study: noExtraStudy,
    readyText: 'See the concept card',
  },
  {
    name: 'cards-deck-options',
    path: 'cards/import/',
    study: noExtraStudy,
    act: async (page) => {
      await importLocksFile(page);
      await page.getByText('Update from a file').waitFor();
      await clickButton(page, 'Deck options');
    },
    readyText: 'Remove deck',
  },
  { name: 'cards', path: 'cards/?all', study: writeOwnCards, readyText: 'Show 100 more' },
  {
    name: 'cards-filters',
    path: 'cards/?from=core',
    study: writeOwnCards,
    act: (page) =>
      page
        .locator('main details')
        .first()
        .evaluate((details) => details.setAttribute('open', '')),
    readyText: 'Your own cards',
  },
  {
    name: 'cards-figure',
    path: 'cards/cram/?q=fencing+token+first+read',
    study: noExtraStudy,
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'has seen 34',
  },
  { name: 'cards-selecting', path: 'cards/?module=5.1', study: noExtraStudy, act: selectAll, readyText: 'Actions' },
  {
    name: 'cards-actions',
    path: 'cards/?all',
    study: writeOwnCards,
    act: async (page) => {
      await selectAll(page);
      await clickButton(page, 'Actions');
    },
    readyText: /^Suspend \(/,
  },
  { name: 'cards-own', path: 'cards/?card=own.card1.1', study: writeOwnCards, readyText: 'Tags: on-call' },
  {
    name: 'cards-details',
    path: 'cards/?show=started',
    study: noExtraStudy,
    act: async (page) => {
      await page.getByRole('list', { name: 'Cards' }).getByRole('button').first().click();
      await page.getByText('History', { exact: true }).click();
    },
    readyText: 'Memory lasts',
  },
  {
    name: 'cards-new',
    path: 'cards/',
    study: noExtraStudy,
    act: async (page) => {
      await clickButton(page, 'New card');
      await page.getByLabel('Question', { exact: true }).fill('Our gateway waits {{c1::2 seconds}} for `payments`.');
    },
    readyText: 'Note (optional)',
  },
  {
    name: 'cards-formatted',
    path: 'cards/',
    study: noExtraStudy,
    act: async (page) => {
      await clickButton(page, 'New card');
      await page.getByLabel('Question', { exact: true }).fill('How does **cache-aside** read?');
      await page.getByRole('textbox', { name: 'Answer' }).fill(FORMATTED_ANSWER);
      await page.getByLabel('Use Markdown').check();
      await page.locator('[data-formula]:has(math)').scrollIntoViewIfNeeded();
    },
    readyText: 'Add image',
  },
  {
    name: 'cards-report',
    path: 'cards/cram/?module=5.2',
    study: noExtraStudy,
    act: async (page) => {
      await clickButton(page, 'Show answer');
      await clickButton(page, 'Report');
    },
    readyText: 'What’s wrong?',
  },
  {
    name: 'cards-cram',
    path: 'cards/cram/?module=5.1',
    study: noExtraStudy,
    act: (page) => clickButton(page, 'Show answer'),
    readyText: 'Got it',
  },
];
