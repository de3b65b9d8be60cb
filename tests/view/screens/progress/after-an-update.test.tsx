import { fireEvent, render, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { OutdatedWording } from '#view/features/cards/outdated-wording.tsx';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { getCardWording } from '#study/cards/study-card.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { replayCardRow, buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const EVENT_TIME = Date.UTC(2026, 2, 1, 12);
const buildRewordedEvent = (card: string): EventBody => ({
  kind: 'cardReworded',
  card,
  prompt: 'My question?',
  answer: 'Mine.',
});

test('a learner who has studied a retired card sees it listed, with the reason and their own wording', async () => {
  const content = fixtureContent();
  const tombstones = ['graded', 'edited', 'unseen'].map((id) => ({
    id,
    kind: 'card' as const,
    prompt: `Was it ${id}?`,
    reason: `Too ${id}.`,
  }));
  const services = fakeServices({ ...content, deck: async () => ({ ...(await content.deck()), tombstones }) });
  await appendTestEvents(services, buildGradeEvent([], 'graded', 'good', EVENT_TIME), buildRewordedEvent('edited'));
  await renderScreen(progressScreen, {}, services);
  const list = (await screen.findByText(/removed 2 cards/)).closest('details');
  expect(list?.textContent).toMatch(
    /Was it graded\?Too graded\.Was it edited\?Too edited\.Your version: My question\? Mine\.$/,
  );
});

test('an outdated wording doesn’t hide a revised card’s new question, and is shown below it', async () => {
  const [firstCard] = (await fixtureContent().deck()).cards;
  if (firstCard === undefined) throw new Error('the deck is empty');
  const card = { ...firstCard, rev: '1.3' };
  const revisedCard = { ...firstCard, rev: '2.0', prompt: 'The new question?' };
  const log: LogEvent[] = [];
  const appendAndReplay = (body: EventBody) => {
    log.push(buildNextEvent(log, 'a', body, EVENT_TIME));
    return replayCardRow(log, card.id);
  };
  appendAndReplay(buildGradeEvent(log, card.id, 'good', EVENT_TIME));
  expect(getCardWording(card, appendAndReplay(buildRewordedEvent(card.id)))).toMatchObject({ prompt: 'My question?' });
  // A grade at major revision 2 makes the wording, which was written for revision 1, outdated.
  const row = appendAndReplay(buildGradeEvent(log, card.id, 'good', EVENT_TIME, { major: 2 }));
  expect(getCardWording(revisedCard, row)).toMatchObject({ prompt: 'The new question?' });
  expect(render(<OutdatedWording card={revisedCard} row={row} />).container.textContent).toContain(
    'My question? Mine.',
  );

  const edits = [buildWritingEdit(card.id, row?.wording, { prompt: 'My new question?', revision: '2' })];
  const editedRow = buildTextsWrittenEvents('wording', edits, 'v').map(appendAndReplay).at(-1);
  expect(getCardWording(revisedCard, editedRow)).toMatchObject({ prompt: 'My new question?' });
});

test.each([
  ['Keep version 2', 'From the phone'],
  ['Keep both', 'From the phone\n\nFrom the laptop'],
])('Progress shows both versions of a conflicting text, and “%s” resolves the conflict', async (buttonName, text) => {
  const services = fakeServices();
  // Neither edit builds on the other, so the two versions conflict.
  for (const device of ['phone', 'laptop']) {
    const edit = buildWritingEdit('here', undefined, { text: `From the ${device}` });
    await unwrapValue(
      services.progress.append(buildTextsWrittenEvents('answer', [edit], device), services.clock.now()),
    );
  }
  await renderScreen(progressScreen, {}, services);
  const versions = await screen.findByRole('group', { name: 'Versions of The text' });
  expect(versions.textContent).toMatch(/From the laptop.*From the phone/);
  // The laptop's text is listed first, so "version 2" is the phone's.
  fireEvent.click(screen.getByRole('button', { name: buttonName }));
  await waitFor(() => expect(screen.queryByText(/conflicting edits/)).toBeNull());
  expect((await unwrapValue(services.progress.row('answer', 'here')))?.versions).toMatchObject([{ text }]);
});
