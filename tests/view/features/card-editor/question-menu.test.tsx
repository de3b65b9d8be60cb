import { fireEvent, screen } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { assert } from '#base/assert.ts';
import { QuestionMenu } from '#view/features/card-editor/question-menu.tsx';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

async function renderMenu(isMissed: boolean) {
  const content = fixtureContent();
  const services = fakeServices({
    ...content,
    track: async () => ({ ...(await content.track()), reportTo: 'mailto:team@example.org' }),
  });
  const item = (await content.check('9.1'))?.items[0];
  assert(item !== undefined, 'the check has a question');
  renderWithServices(services, <QuestionMenu item={item} isMissed={isMissed} />);
  return { services, item };
}

test('a missed question becomes a card that links to its concept and its paragraph in the lesson', async () => {
  const { services, item } = await renderMenu(true);
  await press('Question options');
  await press('Make a card');
  await press('Save');
  await screen.findByText(/^Added 1 card.*“Cards you wrote”/);
  const texts = (await unwrapValue(services.progress.rows('ownCard'))).map(writingToCardText);
  expect(texts).toMatchObject([{ concept: item.concept, place: `/learn/9.1/${item.teaches.replace('#', '/#')}` }]);
});

test('a report is sent to the course’s email address, with the question’s ID and revision', async () => {
  const openSpy = vi.spyOn(window, 'open').mockReturnValue(null);
  const { item } = await renderMenu(false);
  await press('Question options');
  expect(screen.queryByRole('button', { name: 'Make a card' })).toBeNull();
  await press('Report a mistake');
  fireEvent.input(await screen.findByLabelText('What’s wrong?'), { target: { value: 'Two are right.' } });
  await press('Send');
  const mailtoUrl = new URL(String(openSpy.mock.calls[0]?.[0]));
  expect(mailtoUrl.pathname).toBe('team@example.org');
  expect(mailtoUrl.searchParams.get('body')).toContain(`question ${item.id}, revision 1.0`);
  openSpy.mockRestore();
});
