import { cleanup, fireEvent, screen, within } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import { failed } from '#base/result.ts';
import { importScreen } from '#optional/card-files/screens/import-screen.tsx';
import { toNamedImportDecks } from '#view/screens/cards/named-decks.ts';
import { readCardList } from '#device/services/cards/read-card-list.ts';
import { buildLargeSheet, exportToTable } from '#tests/optional/card-files/support/card-files.ts';
import { type FakeServices, fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createTextTasks } from '#optional/card-files/worker/import/text-requests.ts';
import { stubWorker } from '#tests/support/stub-worker.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { deleteCard, editCard, importCards, incomingCard } from '#tests/support/own-cards.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { createNoisePng } from '#tests/support/images.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const content = fixtureContent(withManyCards(3));
let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
  stubWorker(createTextTasks(() => services.progress));
});

/** Only matches paragraphs, because the live region repeats a headline when it changes. */
const findHeadline = (text: string) => screen.findByText(text, { selector: 'p' });
const readList = () => unwrapValue(readCardList(services));
const readOwnCards = async () =>
  (await readList()).own.flatMap(({ card, isDeleted }) => ('text' in card && !isDeleted ? [card] : []));
/** Returns the learner's own cards as sorted "question → answer" lines. */
const readOwnCardLines = async () => (await readOwnCards()).map(({ text }) => `${text.prompt} → ${text.answer}`).sort();

/** Opens a fresh import screen, pastes the rows, and previews them. */
async function pasteRows(value: string): Promise<void> {
  cleanup();
  await renderScreen(importScreen, {}, services);
  fireEvent.input(await screen.findByLabelText(/Paste rows/), { target: { value } });
  await press('Preview rows');
}

/** Opens a fresh import screen, and chooses files with these names and contents. */
async function chooseFiles(contents: Readonly<Record<string, BlobPart>>): Promise<void> {
  cleanup();
  const { container } = await renderScreen(importScreen, {}, services);
  const files = Object.entries(contents).map(([name, part]) => new File([part], name));
  fireEvent.change(container.querySelector('[type=file]')!, { target: { files } });
}

/** Pastes rows, and confirms that they're a newer version of the deck that was pasted before. */
async function pasteNewerVersion(value: string): Promise<void> {
  await pasteRows(value);
  fireEvent.click(await screen.findByRole('radio', { name: 'Yes, update those cards' }));
  await screen.findByText('This updates your deck “Pasted rows”.');
}

const typeDeckName = async (value: string) =>
  fireEvent.input(await screen.findByLabelText('Deck name'), { target: { value } });
const isBlocked = () => screen.getByRole('button', { name: /^Import \d|^Update$/ }).hasAttribute('aria-disabled');
const readDeckNames = async () => toNamedImportDecks(await readList()).map(({ name }) => name);

test('an app update isn’t offered while it would discard the preview', async () => {
  const release = vi.fn<() => void>();
  const suppress = vi.spyOn(services.navigation, 'suppressUpdatePrompt').mockReturnValue(release);
  await pasteRows('Lease,A lock');
  await screen.findByRole('button', { name: 'Import 1 card' });
  expect([suppress.mock.calls.length, release.mock.calls.length]).toEqual([1, 0]);
  await press('Import 1 card');
  await vi.waitFor(() => expect(release).toHaveBeenCalledOnce());
});

test('a deck is named in the preview, and importing the same rows again can rename it', async () => {
  await pasteRows('Term,Definition\nLease,A lock');
  await typeDeckName(' my_locks ');
  fireEvent.click(screen.getByLabelText(/^First row contains column names/));
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  expect(await readDeckNames()).toEqual(['my_locks']);

  await pasteRows('Question,Answer\nTerm,Definition\nLease,A lock');
  await screen.findByRole('group', { name: 'Is this a newer version of “my_locks”?' });
  fireEvent.click(screen.getByRole('radio', { name: 'Yes, update those cards' }));
  await screen.findByText('This updates your deck “my_locks”.');
  await typeDeckName('Leases');
  await press('Rename deck');
  await screen.findByText('The deck is now called “Leases”.');
  expect(await readDeckNames()).toEqual(['Leases']);
  await press('Undo import');
  await findHeadline('Import undone. Your cards are back as they were.');
  expect(await readDeckNames()).toEqual(['my_locks']);
});

test('an overlong name blocks the import, and an empty one falls back to the suggestion', async () => {
  await pasteRows('Lease?,A lock');
  // The limit is 80 characters, so the first press must import nothing.
  await typeDeckName('x'.repeat(81));
  await press('Import 1 card');
  await typeDeckName(' ');
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  expect(await readDeckNames()).toEqual(['Pasted rows']);
});

test('the learner can swap the sides, and import the header row as a card', async () => {
  await pasteRows('Term\tDefinition\tOwner\nLease\tA timed lock\tAna');
  await screen.findByText(/Column “Owner” isn’t imported/);
  // Take the question from the second column.
  fireEvent.change(screen.getByLabelText('Question'), { target: { value: '1' } });
  fireEvent.click(screen.getByLabelText(/^First row contains column names/));
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  expect(await readOwnCardLines()).toEqual(['A timed lock → Lease', 'Definition → Term']);
});

test('the learner says whether a first row in any language is a card, and can import all the columns', async () => {
  await pasteRows('Neno,Maana,Mfano\nmbwa,dog,It barks');
  fireEvent.click(await screen.findByRole('checkbox', { name: /column names Neno · Maana/, checked: false }));
  await screen.findByText(/Column “Mfano” isn’t imported/);
  // -2 is `ALL_OTHER_COLUMNS`.
  fireEvent.change(screen.getByLabelText('Below the answer'), { target: { value: '-2' } });
  await screen.findByText(/It barks/);
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  expect(await readOwnCardLines()).toEqual(['mbwa → dog\n\nIt barks']);
});

test('the learner says how a quiz numbers its options if the file doesn’t make that clear', async () => {
  await pasteRows('[{"question": "Who?", "options": ["Follower", "Leader"], "answer": 1}]');
  await screen.findByText(/1 item .* more than one option/);
  screen.getByText(/^First say what column “answer”/i);
  fireEvent.click(screen.getByRole('radio', { name: 'An option, counting from 0' }));
  await vi.waitFor(() => expect(screen.queryByText(/more than one option/)).toBeNull());
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  expect(await readOwnCardLines()).toEqual(['Who?\n\nA. Follower\nB. Leader → Leader']);
});

/** Ticks or unticks a guess, and waits until the preview's first card has this text. */
async function toggleGuess(name: RegExp, cardText: RegExp): Promise<void> {
  fireEvent.click(await screen.findByRole('checkbox', { name }));
  await vi.waitFor(() => expect(screen.getByRole('list', { name: 'Preview' }).textContent).toMatch(cardText));
}

test.each([
  ['Question,A,B,Answer\nWho?,One,All,B', /options/, /^Who\?(?!.*One)/s, /^Who\?.*One/s],
  ['Wie geht es dir,How are you?\nWo bist du,Where are you?', /^Swap.*question marks/, /^Wie geht/, /^How are/],
  ['Owl?,Hoots,birds\nDove?,Coos,birds', /tags/, /^(?!.*birds)/s, /Tags: birds/],
])('one tap undoes the guess about %j, and another restores it', async (text, name, undoneText, guessedText) => {
  await pasteRows(text);
  await screen.findByRole('checkbox', { name, checked: true });
  await toggleGuess(name, undoneText);
  await toggleGuess(/options|^Swap|tags/, guessedText);
});

test('an update with its columns reversed is swapped back, unless the learner wants the other direction', async () => {
  await pasteRows('dog,chien\ncat,chat\nbird,oiseau');
  await press('Import 3 cards');
  await screen.findByText('Added 3 cards to your reviews.');
  await pasteRows('chien,dog\nchat,cat\noiseau,bird\nhibou,owl');
  await findHeadline('Found 4 cards: 1 new and 3 unchanged.');
  await toggleGuess(/^Swap.*other way round/, /^chien/);
  await findHeadline('Found 4 new cards.');
});

test('an update lists a card whose tags change, and counts a new blank as an added card', async () => {
  await pasteRows('guid,Question,Answer,Tags\nx-a,Owl?,Hoots,day\nx-b,{{c1::Wrens}} sing,,\nx-c,Dove?,Coos,');
  await press('Import 3 cards');
  await screen.findByText('Added 3 cards to your reviews.');
  await pasteNewerVersion(
    'guid,Question,Answer,Tags\nx-a,Owl?,Hoots,night\nx-b,{{c1::Wrens}} {{c2::sing}},,\nx-c,Dove?,Coos,',
  );
  await findHeadline('Found 4 cards: 1 new, 2 changed and 1 unchanged.');
  expect(screen.getByRole('list', { name: 'Changed cards' }).textContent).toMatch(/Tags: day.*Tags: night.*Wrens/);
});

test('a row without an answer can be imported as suspended, and joins the reviews once its file has the answer', async () => {
  const readSuspendedCards = async () =>
    (await unwrapValue(services.progress.rows('card'))).filter(({ isSuspended }) => isSuspended);
  await pasteRows('Lease?,A lock\nShard?,');
  fireEvent.click(await screen.findByLabelText('Import 1 card without an answer (suspended)'));
  await press('Import 2 cards');
  await screen.findByText(/Added 1 card to.*1 card without an answer.*suspended/);
  expect(await readSuspendedCards()).toHaveLength(1);
  await pasteNewerVersion('Lease?,A lock\nShard?,A slice');
  await press('Import 1 card');
  await screen.findByText('Updated 1 card and kept its schedule.');
  expect([await readOwnCardLines(), await readSuspendedCards()]).toEqual([['Lease? → A lock', 'Shard? → A slice'], []]);
});

test('a newer sheet with an added GUID column still updates the older sheet’s cards', async () => {
  await pasteRows('Question,Answer\nLease?,A lock\nShard?,A slice');
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  await pasteNewerVersion('Question,Answer,guid\nLease?,A timed lock,k7\nShard?,A slice,p2');
  await findHeadline('Found 2 cards: 1 changed and 1 unchanged.');
});

test('the preview lists cards that a file makes much shorter, and the learner can keep the longer text', async () => {
  const longCardLine = 'Lease? → A lock that ends by itself unless its holder renews it';
  await pasteRows(`${longCardLine.replace(' → ', ',')}\nShard?,A slice`);
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  await pasteNewerVersion('Lease?,A lock\nShard?,A part');
  await screen.findByText(/^This file makes 1 card much shorter\./);
  expect(screen.getByRole('list', { name: 'Much shorter', hidden: true }).textContent).toBe(
    'Lease?The file’s answer: A lock',
  );
  screen.getByRole('button', { name: 'Import 2 cards' });
  fireEvent.click(screen.getByLabelText('Keep the longer text'));
  await press('Import 1 card');
  await screen.findByRole('button', { name: 'Undo import' });
  expect(await readOwnCardLines()).toEqual([longCardLine, 'Shard? → A part']);
});

test('undoing an import removes its new cards and restores the previous answers', async () => {
  await pasteRows('Lease?,Old');
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  await pasteNewerVersion('Lease?,New\nShard?,A slice\nShard?,A part\nShard?,A slice');
  await findHeadline('Found 3 cards: 2 new and 1 changed. 1 row is skipped.');
  within(screen.getByRole('list', { name: 'Skipped' })).getByText('Row 4 repeats an earlier row.');
  await press('Import 3 cards');
  await press('Undo import');
  await screen.findByText(/^Import undone/);
  expect(await readOwnCardLines()).toEqual(['Lease? → Old']);
});

test('a second import reports edits and deletions, and only asks about the card that changed on both sides', async () => {
  await pasteRows('Lease?,A lock\nShard?,A slice\nWAL?,A log\nTerm?,An epoch');
  await press('Import 4 cards');
  await screen.findByText('Added 4 cards to your reviews.');
  await editCard(services, 'Lease?', { answer: 'My lock' });
  await editCard(services, 'Shard?', { answer: 'My slice' });
  await deleteCard(services, 'WAL?');
  const changedRows = 'Lease?,A lock\nShard?,A partition\nWAL?,A log\nTerm?,An epoch';
  await pasteNewerVersion(changedRows);
  await findHeadline(
    'Found 4 cards: 1 unchanged, 1 edited by you, 1 deleted by you and 1 changed both here and in the file.',
  );
  const conflictGroup = within(screen.getByRole('group', { name: 'Shard?' }));
  conflictGroup.getByRole('radio', { name: 'Mine Answer: My slice', checked: true });
  fireEvent.click(conflictGroup.getByRole('radio', { name: 'The file’s Answer: A partition' }));
  fireEvent.click(screen.getByLabelText('Restore 1 deleted card'));
  await press('Import 2 cards');
  await screen.findByText(/Restored 1 card.*Updated 1 card.*your version of 1 card/);
  expect(await readOwnCardLines()).toEqual([
    'Lease? → My lock',
    'Shard? → A partition',
    'Term? → An epoch',
    'WAL? → A log',
  ]);

  await press('Undo import');
  await screen.findByText(/^Import undone/);
  await pasteNewerVersion(changedRows);
  await press('Keep mine');
  await screen.findByText(/^Kept your version of 2 cards.*1 card stays deleted/);
  await pasteRows(changedRows);
  await findHeadline('Found 4 cards: 1 unchanged, 2 edited by you and 1 deleted by you.');
  expect(await readOwnCardLines()).toEqual(['Lease? → My lock', 'Shard? → My slice', 'Term? → An epoch']);
});

test('an import that runs out of storage changes nothing, and can be retried', async () => {
  const { append } = services.progress;
  Object.assign(services.progress, { append: async () => failed({ kind: 'quota' }) });
  await pasteRows('Lease?,A timed lock');
  await press('Import 1 card');
  await screen.findByText(/^Nothing was changed.*out of space/);
  Object.assign(services.progress, { append });
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
});

test('importing a Quorum export duplicates no cards, unless the learner asks for copies of course cards', async () => {
  await importCards(services, [
    incomingCard({ prompt: '{{c1::a}} {{c2::b}}' }),
    incomingCard({ prompt: '=a', answer: '`b`' }),
  ]);
  const { cards, collection } = await readList();
  await pasteRows(
    exportToTable(
      cards.map(({ card }) => card),
      collection.rows,
    ),
  );
  await findHeadline('Found 3 cards: 3 unchanged. 3 rows are skipped.');
  fireEvent.click(screen.getByLabelText('Import copies of the course’s cards too'));
  await screen.findByRole('button', { name: 'Import 3 cards' });
});

test('a sheet with the same questions asks whether it’s an update, and then shows each old answer beside the new one', async () => {
  await importCards(services, [incomingCard({ prompt: 'dog', answer: 'le chien' })], 'mine', 'french.csv');
  await pasteRows('Question,Answer\ndog,der Hund');
  await screen.findByText(/^First say whether/);
  screen.getByRole('group', { name: /1 card has the same question but a different answer.*“French”/ });
  fireEvent.click(screen.getByRole('radio', { name: 'Yes, update those cards' }));
  await screen.findByText('This updates your deck “French”.');
  expect(screen.getByRole('list', { name: 'Changed cards' }).textContent).toMatch(/Before.*le chien.*Now.*der Hund/);
  fireEvent.click(screen.getByRole('radio', { name: 'No, it’s a different deck' }));
  await findHeadline('Found 1 new card.');
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  expect(await readOwnCardLines()).toEqual(['dog → der Hund', 'dog → le chien']);
});

test('a card whose question and answer both differ only replaces a similar old card if the learner confirms it', async () => {
  await importCards(services, [
    incomingCard({ prompt: 'Lease?', answer: 'A lock' }),
    incomingCard({ prompt: 'When should you retry?', answer: 'When it is idempotent' }),
  ]);
  await pasteRows('Lease?\tA lock\nWhen should you not retry?\tWhen it is not idempotent');
  fireEvent.click(await screen.findByRole('radio', { name: 'Yes, update those cards' }));
  const sameCardCheckbox = await screen.findByRole('checkbox', { name: 'This is the same card', checked: false });
  await findHeadline('Found 2 cards: 1 new and 1 unchanged.');
  screen.getByLabelText('Suspend 1 card no longer in this version');
  fireEvent.click(sameCardCheckbox);
  await findHeadline('Found 2 cards: 1 changed and 1 unchanged.');
});

test('the preview asks about a line that could be a question', async () => {
  await pasteRows('Lease?\n\nA lock\n\nThe capital of France\n\nParis\n\nQuorum?\n\nMost');
  await screen.findByText(/“The capital of France” could start/);
  fireEvent.click(screen.getByRole('radio', { name: 'Always as a question' }));
  await press('Import 3 cards');
  await screen.findByText('Added 3 cards to your reviews.');
  expect(await readOwnCardLines()).toContain('The capital of France → Paris');
});

test('the preview offers both separators if two fit', async () => {
  await pasteRows('Lease => a lock,timed\nQuorum => most,always');
  await screen.findByRole('radio', { name: 'The comma', checked: true });
  fireEvent.click(screen.getByRole('radio', { name: 'The “=>”' }));
  await screen.findByText(/Each line is split at the “=>”/);
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  expect(await readOwnCardLines()).toEqual(['Lease → a lock,timed', 'Quorum → most,always']);
});

test('the learner can type a separator', async () => {
  await pasteRows('Lease means a lock\nQuorum means most');
  fireEvent.change(await screen.findByLabelText('Or type another separator'), { target: { value: ' means ' } });
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  expect(await readOwnCardLines()).toEqual(['Lease → a lock', 'Quorum → most']);
});

test('a JSON preview names the keys that it uses and leaves out, and a syntax error gives its position', async () => {
  await pasteRows('[{"id": 1, "front": "Lease?", "back": "A lock"}]');
  await screen.findByText(/Questions come from “front” and answers from “back”\. Column “id” isn’t imported\./);
  await pasteRows('[{"front": "Lease?"\n"back": "A lock"}]');
  await screen.findAllByText(/syntax error at line 2, column 1\./);
});

test('a new deck gets the name that its file declares, but an update keeps the deck’s name', async () => {
  await pasteRows('#deck:Garden Birds\nOwl?\tHoots');
  await press('Import 1 card');
  await screen.findByText('Added 1 card to your reviews.');
  expect(await readDeckNames()).toEqual(['Garden Birds']);

  // Without a file name, `importCards` uses team.csv, so this deck is called "Team".
  await importCards(services, [incomingCard({ prompt: 'Oak?', answer: 'Acorns' }, '\nOak?')]);
  await pasteRows('#deck:Trees\nOak?\tAcorns\nPine?\tCones');
  fireEvent.click(await screen.findByRole('radio', { name: 'Yes, update those cards' }));
  await screen.findByText('This updates your deck “Team”.');
  expect(screen.getByLabelText<HTMLInputElement>('Deck name').value).toBe('Team');
});

test('a sheet that may be a quiz can’t be imported until the learner says whether it is', async () => {
  await pasteRows('Tree?,pine,oak,willow,2\nGas?,helium,argon,ozone,3');
  await screen.findByText('First say whether these are multiple-choice questions.');
  expect(isBlocked()).toBe(true);
  fireEvent.click(screen.getByRole('radio', { name: 'Yes, and column 5 says which option is correct' }));
  await screen.findByText(/C\. willow/);
  await press('Import 2 cards');
  await screen.findByText('Added 2 cards to your reviews.');
  expect(await readOwnCardLines()).toMatchObject(
    [/A\. helium.*→ ozone$/s, /→ oak$/].map((line) => expect.stringMatching(line)),
  );
});

test('updating a deck from an unrelated file asks first, and the file can become its own deck', async ({
  onTestFinished,
}) => {
  const { import: deck } = await importCards(
    services,
    [incomingCard({ prompt: 'dog', answer: 'chien' })],
    'mine',
    'french.csv',
  );
  history.replaceState(null, '', `/cards/import/?update=${deck.id}`);
  onTestFinished(() => history.replaceState(null, '', '/'));
  await chooseFiles({ 'german.csv': 'Question,Answer\ndog,Hund' });
  await screen.findByRole('group', { name: /No card matches.*“French”/ });
  expect(isBlocked()).toBe(true);
  fireEvent.click(screen.getByRole('radio', { name: 'No, it’s a different deck' }));
  await expect.poll(isBlocked).toBe(false);
  await press('Import 1 card');
  await screen.findByRole('button', { name: 'Undo import' });
  expect((await readDeckNames()).toSorted()).toEqual(['French', 'German']);
});

test('a conflict shows both versions formatted, with the difference marked', async () => {
  const buildRows = (ending: string) => `#separator:tab\n#html:true\nQuorum?\tA <b>majority</b> of ${ending}`;
  await pasteRows(buildRows('nodes'));
  await press('Import 1 card');
  await screen.findByRole('button', { name: 'Undo import' });
  await editCard(services, 'Quorum?', { answer: 'A **majority** of the voters' });
  await pasteNewerVersion(buildRows('the servers'));
  const listTexts = (tag: string) =>
    Array.from(screen.getByRole('group', { name: 'Quorum?' }).querySelectorAll(tag), ({ textContent }) => textContent);
  await expect.poll(() => listTexts('strong')).toEqual(['Mine', 'majority', 'The file’s', 'majority']);
  expect(listTexts('mark')).toEqual(['voters', 'servers']);
});

test('the preview says that images on a website are only linked to, and the result names the daily limit', async () => {
  await appendTestEvents(services, { kind: 'settingChanged', name: 'newCardsPerDay', value: 3 });
  await pasteRows('#html:true\nRing?\t<img src="https://example.org/ring.png">\nWhy?\tSo');
  await screen.findByText(/1 row has images on a website/);
  await press('Import 2 cards');
  await screen.findByText(/up to 3 new cards a day/);
});

test('several Markdown files are imported with their image, and a single line of prose is rejected', async () => {
  await chooseFiles({ 'notes.md': 'A majority, so two sets overlap.' });
  await screen.findAllByText(/^No cards were found in this Markdown/);
  await chooseFiles({
    'a.md': '## Lease?\n\n![](img/lock.png)',
    'b.md': 'Q: Shard?\nA: A slice',
    'lock.png': new Uint8Array(createNoisePng(1)),
  });
  await screen.findByText(/1 image is included/);
  await press('Import 2 cards', 'Undo import');
  await screen.findByText(/^Import undone/);
});

test('an Obsidian schedule can be continued', async () => {
  await chooseFiles({ 'notes.md': 'Lease?::A lock\n<!--SR:!2027-01-01,50,270-->' });
  fireEvent.click(await screen.findByRole('radio', { name: /^Yes, continue/ }));
  await press('Import 1 card');
  await screen.findByRole('button', { name: 'Undo import' });
  // 1 January is 40 days away.
  const dueDay = toStudyDay(services.clock.now()) + 40;
  expect(await unwrapValue(services.progress.rows('card'))).toMatchObject([{ dueDay }]);
});

test('the cards and skipped rows of a sheet all arrive, even if the worker needs several messages for them', async () => {
  // Both counts exceed `ITEMS_PER_CHUNK`.
  const sheet = [buildLargeSheet(600), ...Array.from({ length: 600 }, (_, index) => `Open ${index}?,,`)].join('\n');
  await chooseFiles({ 'team.csv': sheet });
  await findHeadline('Found 600 new cards. 600 rows are skipped.');
  await press('Import 600 cards');
  await screen.findByText('Added 600 cards to your reviews.');
  await chooseFiles({ 'team.csv': sheet });
  await screen.findAllByText(/600 cards.*(unchanged|already)/);
});
