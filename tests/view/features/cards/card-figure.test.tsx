import { render, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import type { AnswerFigure } from '#content/questions/card.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { ServicesContext } from '#device/services/services.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const figure: AnswerFigure = {
  kind: 'sequence',
  meaning: 'The ferry’s call does not reach the harbour.',
  lanes: ['ferry', 'harbour'].map((id) => ({ id, label: id })),
  events: [{ from: 'ferry', to: 'harbour', label: 'call', state: 'lost' }],
};
const content = fixtureContent(({ cards }) => Object.assign(cards[0] ?? {}, { figure }));
const { cards } = await content.deck();

/** Renders a card's question. `loads` counts the requests for the figures, and `reveal` shows the answer. */
function renderCard(hasFigure: boolean, cardFigures = content.cardFigures) {
  const card = cards.find(({ figureId }) => (figureId !== undefined) === hasFigure) ?? { prompt: '' };
  const loads = { count: 0 };
  const services = fakeServices({ ...content, cardFigures: () => (loads.count++, cardFigures()) });
  const buildFace = (isShown: boolean) => (
    <ServicesContext.Provider value={services}>
      <CardFace card={card} isShown={isShown} />
    </ServicesContext.Provider>
  );
  const { rerender, container } = render(buildFace(false));
  return { loads, container, reveal: () => rerender(buildFace(true)) };
}

test('a figure loads during the question, but only appears with the answer, and has a text description', async () => {
  const { loads, container, reveal } = renderCard(true);
  await waitFor(() => expect(loads.count).toBe(1));
  // Wait for the figure's code, so that the next assertion can't pass just because it's still loading.
  await import('#view/figures/pictures/answer-figure.tsx');
  expect(container.querySelector('svg')).toBeNull();
  reveal();
  expect((await screen.findByRole('img', { name: figure.meaning })).textContent).toBe('ferryharbourcall');
  expect(container.querySelector('[aria-describedby]')?.getAttribute('aria-describedby')).toContain(
    screen.getByText('A diagram follows.').id,
  );
});

test('a card without a figure loads nothing, and the deck doesn’t include the figures', () => {
  const { loads, reveal } = renderCard(false);
  reveal();
  expect(loads.count).toBe(0);
  expect(JSON.stringify(cards)).not.toContain(figure.meaning);
});

test('the answer is shown even if its figure cannot be loaded', async () => {
  const { loads, container, reveal } = renderCard(true, () => Promise.reject(new Error('offline')));
  await waitFor(() => expect(loads.count).toBe(1));
  const questionText = container.textContent;
  reveal();
  expect(container.textContent).not.toBe(questionText);
  expect(screen.queryByRole('img')).toBeNull();
});

test.each([
  ['second-vote-may-overturn', /^crash$/, 1],
  ['skewed-stamp-beats-later-write', /\(dropped\)$/, 0],
])('a cross only marks a fault, so the figure of %s, which says %s, has %i', async (id, label, crossCount) => {
  const course = createPinnedContent();
  const card = (await course.deck()).cards.find((candidate) => candidate.id === id)!;
  const { container } = renderWithServices(fakeServices(course), <CardFace card={card} isShown />);
  await screen.findByText(label);
  expect(container.querySelectorAll('path[d="M-5-5L5 5M5-5L-5 5"]')).toHaveLength(crossCount);
});
