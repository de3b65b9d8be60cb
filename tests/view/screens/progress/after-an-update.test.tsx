// @vitest-environment happy-dom
import { fireEvent, render, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { OutdatedWording } from '#view/features/cards/outdated-wording.tsx';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { buildWritingEdit, buildTextsWrittenEvents } from '#study/progress/writing/writing-edits.ts';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { getCardWording } from '#device/services/cards/study-card.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { replayCardRow, buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

const at = Date.UTC(2026, 2, 1, 12);
const reworded = (card: string): EventBody => ({ kind: 'cardReworded', card, prompt: 'My question?', answer: 'Mine.' });

test('a retired card is named to a learner who has studied it, with the reason and their own wording', async () => {
  const content = fixtureContent();
  const tombstones = ['graded', 'edited', 'unseen'].map((id) => ({
    id,
    kind: 'card' as const,
    prompt: `Was it ${id}?`,
    reason: `Too ${id}.`,
  }));
  const services = fakeServices({ ...content, deck: async () => ({ ...(await content.deck()), tombstones }) });
  await appendTestEvents(services, buildGradeEvent([], 'graded', 'good', at), reworded('edited'));
  await renderScreen(progressScreen, {}, services);
  const list = (await screen.findByText('An update has removed 2 cards from your reviews')).closest('details');
  expect(list?.textContent).toMatch(
    /Was it graded\?Too graded\.Was it edited\?Too edited\.Your version: My question\? Mine\.$/,
  );
});

test('an old wording does not hide the new question of a revised card, and stays beneath it', async () => {
  const [first] = (await fixtureContent().deck()).cards;
  if (first === undefined) throw new Error('the deck is empty');
  const card = { ...first, rev: '1.3' };
  const revised = { ...first, rev: '2.0', prompt: 'The new question?' };
  const log: LogEvent[] = [];
  const rowAfter = (body: EventBody) => {
    log.push(buildNextEvent(log, 'a', body, at));
    return replayCardRow(log, card.id);
  };
  rowAfter(buildGradeEvent(log, card.id, 'good', at));
  expect(getCardWording(card, rowAfter(reworded(card.id)))).toMatchObject({ prompt: 'My question?' });
  const row = rowAfter(buildGradeEvent(log, card.id, 'good', at, { major: 2 }));
  expect(getCardWording(revised, row)).toMatchObject({ prompt: 'The new question?' });
  expect(render(<OutdatedWording card={revised} row={row} />).container.textContent).toContain('My question? Mine.');

  const edits = [buildWritingEdit(card.id, row?.wording, { prompt: 'My new question?', revision: '2' })];
  const edited = buildTextsWrittenEvents('wording', edits, 'v').map(rowAfter).at(-1);
  expect(getCardWording(revised, edited)).toMatchObject({ prompt: 'My new question?' });
});

test.each([
  ['Keep version 2', 'From the phone'],
  ['Keep both', 'From the phone\n\nFrom the laptop'],
])('You shows both versions of a text, and “%s” settles it', async (button, text) => {
  const services = fakeServices();
  for (const device of ['phone', 'laptop']) {
    const edit = buildWritingEdit('here', undefined, { text: `From the ${device}` });
    await unwrapValue(
      services.progress.append(buildTextsWrittenEvents('answer', [edit], device), services.clock.now()),
    );
  }
  await renderScreen(progressScreen, {}, services);
  const versions = await screen.findByRole('group', { name: 'Versions of The text' });
  expect(versions.textContent).toMatch(/From the laptop.*From the phone/);
  fireEvent.click(screen.getByRole('button', { name: button }));
  await waitFor(() => expect(screen.queryByText(/conflicting edits/)).toBeNull());
  expect((await unwrapValue(services.progress.row('answer', 'here')))?.versions).toMatchObject([{ text }]);
});
