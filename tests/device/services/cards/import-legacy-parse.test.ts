/**
 * Tests the parsers and the import planner together, including against cards that earlier releases stored for the same
 * files. Hex strings such as 46c97dbb are those releases' commits.
 */
import { expect, test } from 'vitest';
import type { IncomingCard } from '#study/card-files/file-card.ts';
import type { CardText } from '#content/own-cards/own-card.ts';
import { applyImport } from '#device/services/cards/card-import.ts';
import { countCardsByOutcome, findUnpairedKeys, unpairTexts } from '#device/services/cards/import-plan.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import { readGuessedTableCards, readMarkdownText } from '#tests/support/card-files.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';
import { readCardLines, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { planImport } from '#device/workers/import/plan-import.ts';

const HTML_EXPORT_HEADER = '#separator:tab\n#html:true\n';
const addOverline = (html: string): string => `<span style="text-decoration: overline">${html}</span>`;
/** Parses an Anki text export if `text` starts with its header, and Markdown otherwise. */
const parseCards = async (text: string) =>
  (await (text.startsWith(HTML_EXPORT_HEADER) ? readGuessedTableCards(text) : readMarkdownText(text)))?.cards ?? [];

/** Plans and applies an import, with the preview's default choice for each reworded pair. */
async function importFile(services: FakeServices, cards: readonly IncomingCard[], continues = '') {
  const context = { name: 'deck', continues, now: services.clock.now(), version: createVersionId(services) };
  const proposedPlan = await unwrapValue(planImport(services.progress, cards, context, async () => {}));
  const plan = unpairTexts(proposedPlan, findUnpairedKeys(proposedPlan, new Map()));
  await unwrapValue(applyImport(services, plan));
  return { id: plan.import.id, keys: plan.texts.map(({ key }) => key), ...countCardsByOutcome(plan.texts) };
}

/** Builds a card as an earlier release stored it, from a line of the form "question → answer". */
const buildStoredCard = (line: string, markup: CardText['markup'] = 'markdown'): IncomingCard => {
  const [prompt = '', answer = ''] = line.split(' → ');
  return incomingCard({ markup, prompt, answer });
};

// Each case is a file, followed by the cards that an earlier release stored for it.
test.each([
  [
    'Q: Test?\nA: i==n or a==b\n\nQ: Test?\nA: if [[ -f x ]]; then\n\nQ: Test?\nA: __init__',
    ['Test? → i<mark>n or a</mark>b', 'Test? → if  -f x ; then', 'Test? → __init__'],
  ],
  [
    '## 1. Test?\ni==n or a==b\n## 2. Test?\nif [[ -f x ]]; then',
    ['1. Test? → i<mark>n or a</mark>b', '2. Test? → if  -f x ; then'],
  ],
  [
    'Q: Spell it\nA: Atomicity\nC: Consistency\n\nQ: Spell it\nA: Availability\nC: Consistency',
    ['Spell it → Atomicity', 'Spell it → Availability'],
  ],
  [
    'Q: Which?\nA: one\nB: two\nC: three\nAnswer: B\n\nQ: Which?\nA: four\nB: five\nC: six\nAnswer: C',
    ['Which? → one\nB: two', 'Which? → four\nB: five'],
  ],
  [
    '| Question | Answer |\n|---|---|\n| Count? | `ls | wc` |\n| Count? | `ps | wc` |',
    ['Count? → `ls', 'Count? → `ps'],
  ],
  [
    `${HTML_EXPORT_HEADER}Which?\t${addOverline('A')} or B\nWhich?\t<input type="checkbox" checked> Raft`,
    ['Which? → A or B', 'Which? → Raft'],
  ],
])('repeated questions whose answers were misread keep their cards (%#)', async (file, lines) => {
  const services = fakeServices();
  const { id, keys } = await importFile(
    services,
    lines.map((line) => buildStoredCard(line, file.startsWith(HTML_EXPORT_HEADER) ? '' : 'markdown')),
  );
  // Reverse the rows, so that they can't be matched by position.
  const reversedCards = (await parseCards(file)).toReversed();
  expect(await importFile(services, reversedCards, id)).toMatchObject({
    updated: lines.length,
    keys: keys.toReversed(),
  });
});

test.each([
  ['C', 'C++'],
  ['`ls | wc`', '`ls | sort`'],
  ['logs/', 'logs/*'],
  ['☑ Raft', '☐ Raft'],
])('among repeated questions, the answer %j is not treated as a misreading of %j', async (oldAnswer, newAnswer) => {
  const services = fakeServices();
  const parseFileWithAnswer = (answer: string) => parseCards(`Q: Name one\nA: ${answer}\n\nQ: Name one\nA: Another`);
  const { id } = await importFile(services, await parseFileWithAnswer(oldAnswer));
  expect(await importFile(services, await parseFileWithAnswer(newAnswer), id)).toMatchObject({ added: 1, updated: 0 });
});

test.each([
  [`${HTML_EXPORT_HEADER}It is {{c1::${addOverline('A')} or B}}\t`, 'It is {{c1::A or B}}'],
  ['Q: It stops if {{c1::i==n or a==b}}\nA: So', 'It stops if {{c1::i<mark>n or a</mark>b}} → So'],
])('a cloze that was misread keeps its number, and therefore its schedule (%#)', async (file, line) => {
  const services = fakeServices();
  const cards = await parseCards(file);
  const { id } = await importFile(services, [{ ...buildStoredCard(line), identity: cards[0]!.identity }]);
  expect(await importFile(services, cards, id)).toMatchObject({ updated: 1 });
  expect(await readCardLines(services)).toEqual([expect.stringContaining('{{c1::')]);
});

test('a question that is all digits is not treated as an ID, so another deck does not overwrite its card', async () => {
  const services = fakeServices();
  for (const answer of ['`ls | wc`', '`ps | wc`']) {
    await importFile(
      services,
      await parseCards(`# Shell\n## Exits\n| Answer | Question |\n|---|---|\n| ${answer} | 141 |`),
    );
  }
  expect(await readCardLines(services)).toEqual(['141 → `ls | wc` #Exits', '141 → `ps | wc` #Exits']);
});

test('importing another deck with the same card does not change the card’s emphasis', async () => {
  const services = fakeServices();
  await importFile(services, await parseCards('Q: Who did it?\nA: **I** did'));
  for (const file of ['Q: Who did it?\nA: I *did*', `${HTML_EXPORT_HEADER}Who did it?\tI did`]) {
    expect(await importFile(services, await parseCards(file))).toMatchObject({ unchanged: 1 });
  }
  expect(await readCardLines(services)).toEqual(['Who did it? → **I** did']);
});

test.each([
  [
    'How?\tcp <source> <target>\nHow?\tSELECT * FROM <table>\nIs <input> a file?\tIt is <input> &amp; more',
    ['How? → cp <target>', 'How? → SELECT * FROM', 'Is a file? → It is & more'],
  ],
  [
    '"Once" means?\tJust "once"\tkafka\nSum?\t"1" + "2"\tjs\nSum?\t"3" + "4"\tjs',
    ['Once" means?\tJust "once → kafka', 'Sum? → 1" + "2', 'Sum? → 3" + "4'],
  ],
])('rows that 46c97dbb misread keep their cards, and get the same keys on a new device (%#)', async (file, lines) => {
  const services = fakeServices();
  const { cards } = await readGuessedTableCards(file);
  const { id, keys } = await importFile(
    services,
    lines.map((line) => buildStoredCard(line, '')),
  );
  expect(await importFile(services, cards.toReversed(), id)).toMatchObject({ updated: 3, keys: keys.toReversed() });
  expect((await importFile(fakeServices(), cards)).keys).toEqual(keys);
});

// In these slide decks, a line of `. . .` separates a question from its answer. Each case is the single card that was
// stored.
test.each([
  ['# Lease?', 'Lock\n\n# Quorum?\n\n. . .\n\nMajority'],
  ['# Deck\n\n## Lease?', 'Lock\n\n## Quorum?\n\n. . .\n\nMajority'],
  ['# Name one', 'Lock\n\n# Name one\n\n. . .\n\nMajority'],
])('when ca97bc10 read several slides as one card, the first slide keeps that card (%#)', async (prompt, answer) => {
  const services = fakeServices();
  const cards = await parseCards(`${prompt}\n\n. . .\n\n${answer}`);
  const { id, keys } = await importFile(services, [buildStoredCard(`${prompt} → ${answer}`)]);
  expect(await importFile(services, cards, id)).toMatchObject({
    updated: 1,
    added: 1,
    keys: [keys[0], expect.any(String)],
  });
  expect(await importFile(services, cards, id)).toMatchObject({ unchanged: 2 });
  expect(await readCardLines(services)).toHaveLength(2);
});
