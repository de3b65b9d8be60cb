/** A phone that runs the real build of a release shares its imports with an updated laptop through sync. */
import type { Locator, Page } from '@playwright/test';
import { hasWritingContent, getFieldTexts } from '#study/progress/writing/writing.ts';
import {
  CONCEPT_CARDS_RELEASE,
  DAY_LIST_RELEASE,
  DECKS_RELEASE,
  EXTRA_STEPS_RELEASE,
  IMPORTS_RELEASE,
  LAST_RELEASE,
  LEVELS_RELEASE,
} from '#tests/support/other-commits.ts';
import { expect, firstMorning, open } from '../support/app-test.ts';
import { test } from '../support/devices-test.ts';
import { gradeCard } from '../support/learner.ts';
import { buttonNamed, openOwnCard, saveCard, cardSideField } from '../support/own-cards.ts';
import { olderReleasesTag } from '../support/release-tags.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';
import { syncBothDevices, joinSync } from '../support/syncing.ts';

test.use({ viewport: { width: 360, height: 740 }, serviceWorkers: 'block' });

const headline = (page: Page) => page.locator('main').getByText(/^Found/);
const cards = (page: Page) => page.getByRole('list', { name: 'Cards' }).getByRole('listitem');

/** Each release misreads or misdraws the first cards of its file. `added` counts those that it takes for a part of another, and `newRows`. */
const files = [
  {
    release: LAST_RELEASE,
    name: 'units.md',
    text: 'Q: Millimetres in a kilometre?\nA: 1000000.\n\nQ: Seconds in a day?\nA: 86400.\n\nQ: What is a WAL?\nA: A log',
    answers: ['1000000.', '86400.', 'My log', 'Raft'],
    newRows: '\n\nQ: Name a protocol\nA: Raft',
    added: 1,
    hasDecks: true,
    // The cards were only drawn wrongly, so the import recognises them without asking.
    isStoredCorrectly: true,
  },
  {
    release: LEVELS_RELEASE,
    name: 'sides.csv',
    text: 'FRONTSIDE;BACKSIDE\nLease?;Lock\nName a quorum;Majority\nWhat is a WAL?;A log',
    // The header's card stays, because a new parser never removes a stored card.
    answers: ['BACKSIDE', 'Lock', 'Majority', 'My log', 'Raft'],
    newRows: '\nName a protocol;Raft',
    added: 1,
    hasDecks: true,
  },
  {
    release: DECKS_RELEASE,
    name: 'quiz.json',
    text: JSON.stringify([
      { question: 'Lease?', options: ['Lock', 'Log'], answer: 0 },
      { question: 'Quorum?', options: ['Everyone', 'Majority'], answer: 1 },
      { question: 'What is a WAL?', answer: 'A log' },
    ]),
    answers: ['Lock', 'Majority', 'My log'],
    hasDecks: true,
  },
  {
    release: DAY_LIST_RELEASE,
    name: 'folds.md',
    text: [
      ['Lease?', 'Lock'],
      ['Quorum?', 'Majority'],
      ['What is a WAL?', 'A log'],
    ]
      .map(([question, answer]) => `<details>\n<summary>Q: ${question}</summary>\n\nA: ${answer}\n\n</details>`)
      .join('\n\n'),
    answers: ['Lock', 'Majority', 'My log'],
  },
  {
    release: CONCEPT_CARDS_RELEASE,
    name: 'slides.md',
    text: '---\ntitle: x\n---\n\n# Lease?\n\n. . .\n\nLock\n\n# Quorum?\n\n. . .\n\nMajority\n\n---\n\nWhat is a WAL?\n\n. . .\n\nA log',
    answers: ['Lock', 'Majority', 'My log'],
    added: 1,
  },
  {
    release: EXTRA_STEPS_RELEASE,
    name: 'notes.tsv',
    text: [
      'Name a command\tcp <source> <target>\tshell',
      'Name a command\t"$a" &amp; "$b"\tshell',
      '"Exactly once" promises what?\tEffects happen "once"\tkafka',
      'What is a WAL?\tA log\tdisks',
    ].join('\n'),
    answers: ['"$a" & "$b"', 'Effects happen "once"', 'My log', 'cp <source> <target>'],
  },
  {
    release: IMPORTS_RELEASE,
    name: 'notes.md',
    text: [
      'Q: Name a test\nA: i==n or left==right',
      'Q: Name a test\nA: if [[ -f $name ]]; then',
      'Q: What is ACID?\nA: Atomicity\nC: Consistency',
      'Q: What is a WAL?\nA: A log',
    ].join('\n\n'),
    answers: ['Atomicity\nC: Consistency', 'My log', 'i==n or left==right', 'if [[ -f $name ]]; then'],
  },
];

async function importFile(page: Page, name: string, text: string, answer?: RegExp): Promise<void> {
  await open(page, 'cards/import/');
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), buttonNamed(page, 'Choose a file').tap()]);
  await chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await headline(page).waitFor();
  if (answer) await page.getByRole('radio', { name: answer }).check();
  await buttonNamed(page, /^Import( \d|$)/).tap();
  await buttonNamed(page, /^Undo (the )?(import|update)$/).waitFor();
}

/** A release without decks lists its imports above the learner's cards. */
async function openImports(page: Page, hasDecks: boolean): Promise<Locator> {
  await open(page, hasDecks ? 'cards/' : 'cards/?from=mine');
  return hasDecks
    ? page.getByRole('group', { name: 'Decks' }).getByRole('link', { name: /Imported/ })
    : page.getByRole('list', { name: 'Imports' }).getByRole('listitem');
}

async function reviewFirstOf(page: Page, name: string, hasDecks: boolean): Promise<void> {
  await page.getByRole('link', { name: hasDecks ? /^(Review|Study) \d/ : `Review ${name}` }).tap();
  await page.getByRole('button', { name: 'Show answer' }).waitFor();
  await gradeCard(page, 'Good');
}

const textsByKey = async (page: Page) =>
  new Map(
    (await readStoredRows(page, 'ownCard')).filter(hasWritingContent).map((row) => [row.key, getFieldTexts(row)]),
  );

for (const {
  release,
  name,
  text,
  answers,
  newRows = '',
  added = 0,
  hasDecks = false,
  isStoredCorrectly = false,
} of files) {
  test(
    `what ${release} imported is found again, and it syncs two decks with the same guids and questions`,
    release === LAST_RELEASE ? {} : olderReleasesTag,
    async ({ page, newDevice, code }) => {
      const old = await newDevice(release);
      await old.clock.setFixedTime(firstMorning);

      await test.step('the phone imports a file, reviews one card and edits another', async () => {
        await importFile(old, name, text);
        await old.getByRole('link', { name: 'See your cards' }).tap();
        await reviewFirstOf(old, name, hasDecks);
        await openOwnCard(old, 'What is a WAL?');
        await buttonNamed(old, 'Edit').tap();
        await cardSideField(old, 'Answer').fill('My log');
        await saveCard(old);
        for (const device of [old, page]) await joinSync(device, code);
      });

      await test.step('the same file on the laptop mends the same cards', async () => {
        const before = await textsByKey(old);
        const schedules = await readStoredRows(old, 'card');
        await importFile(page, name, text + newRows, isStoredCorrectly ? undefined : /^Yes/);
        const after = await textsByKey(page);
        expect([...after.keys()]).toEqual(expect.arrayContaining([...before.keys()]));
        expect(after.size).toBe(before.size + added);
        expect(Array.from(after.values(), ({ answer = '' }) => answer).toSorted()).toEqual(answers);
        expect(schedules).toMatchObject([{ reps: 1 }]);
        expect(await readStoredRows(page, 'card')).toMatchObject(schedules.map(({ card, reps }) => ({ card, reps })));
      });

      await test.step('the phone gets both decks, and its review of one comes back', async () => {
        await importFile(page, 'french.csv', 'guid,Question,Answer\n1,dog,le chien');
        await importFile(page, 'german.csv', 'guid,Question,Answer\n1,dog,der Hund', /^No/);
        await syncBothDevices(page, old);
        expect(await textsByKey(old)).toEqual(await textsByKey(page));
        await open(old, 'cards/?from=mine');
        await expect(cards(old).filter({ hasText: 'dog' })).toHaveCount(2);
        const imports = await openImports(old, hasDecks);
        await expect(imports).toHaveCount(3);
        if (hasDecks) await imports.filter({ hasText: 'German' }).tap();
        await reviewFirstOf(old, 'german.csv', hasDecks);
        await syncBothDevices(old, page);
        const texts = await textsByKey(page);
        const reviewed = (await readStoredRows(page, 'card')).map(({ card }) => texts.get(card.split('.')[1] ?? ''));
        expect(reviewed.filter((text) => text?.['prompt'] === 'dog')).toMatchObject([{ answer: 'der Hund' }]);
      });
    },
  );
}
