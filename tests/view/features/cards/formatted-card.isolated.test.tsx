import { cleanup, fireEvent, render, screen, waitFor } from '@testing-library/preact';
import type { ComponentChildren } from 'preact';
import { afterEach, expect, test, vi } from 'vitest';
import { imageMarkdown } from '#content/own-cards/card-images.ts';
import { type CardText, emptyCardText } from '#content/own-cards/own-card.ts';
import { writingToCardText } from '#study/progress/decks/own-card-fields.ts';
import { ServicesContext } from '#device/services/services.ts';
import { checkCardLength } from '#view/features/card-editor/card-draft.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { renderTex } from '#view/features/formulas/formulas.ts';
import { OwnCardEditor } from '#view/features/card-editor/own-card-editor.tsx';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { testImage } from '#tests/support/images.ts';
import { importCards, incomingCard } from '#tests/support/own-cards.ts';
import { unwrapValue } from '#tests/support/stores.ts';

// Temml refuses to render in quirks mode, so pretend that the page has a doctype.
vi.hoisted(() => Object.defineProperty(document, 'compatMode', { value: 'CSS1Compat', configurable: true }));
afterEach(cleanup);

const renderInProvider = (children: ComponentChildren, services = fakeServices()) =>
  render(<ServicesContext.Provider value={services}>{children}</ServicesContext.Provider>);

test('a card renders its list, formula and image, and says when an image is missing', async () => {
  const [storedImage, missingImage] = await Promise.all([testImage(1), testImage(2)]);
  const services = fakeServices();
  await services.images.add([storedImage]);
  const answer = `- a\n  - $\\frac{1}{2}$\n\n${imageMarkdown(storedImage.id, 'A log')} ${imageMarkdown(missingImage.id)}`;
  const text: CardText = { ...emptyCardText, markup: 'markdown', prompt: '**Why** $x={{c1::2}}$', answer };
  const { container } = renderInProvider(
    <CardFace card={{ id: 'own.key.1', text, concept: '', module: '' }} isShown />,
    services,
  );
  await screen.findByText('This image isn’t on this device.');
  await waitFor(() => expect(container.querySelector('ul ul math mfrac')).not.toBeNull());
  expect(container.querySelector('strong')?.textContent).toBe('Why');
  fireEvent.click(await screen.findByRole('button', { name: 'Enlarge image' }));
  await screen.findByRole('button', { name: 'Zoom in on: A log' });
});

test.each(['\\href{https://example.org}{a}', '\\includegraphics{a.png}', '\\def\\a#1{\\a{#1#1}}\\a{x}', '\\frac{'])(
  'the formula %s isn’t rendered',
  (tex) => {
    // A valid formula does render, so the `null` below is due to `tex`.
    expect(renderTex('x^2', false)).not.toBeNull();
    expect(renderTex(tex, false)).toBeNull();
  },
);

test.each([
  ['a*b*c', 'a*b*c!', ''],
  ['a lock]', 'a lock]!', ''],
  ['a lock', '3*5*7 __init__', ''],
  ['a lock', 'a **lock**', 'markdown'],
])('the stored plain answer %j, edited to %j, has the markup %j', async (storedAnswer, typedAnswer, markup) => {
  const services = fakeServices();
  await importCards(services, [incomingCard({ prompt: 'What?', answer: storedAnswer })]);
  const readCardRow = async () => (await unwrapValue(services.progress.rows('ownCard')))[0]!;
  const storedRow = await readCardRow();
  renderInProvider(
    <OwnCardEditor initialText={writingToCardText(storedRow)} storedRow={storedRow} concepts={[]} onClose={() => {}} />,
    services,
  );
  const field = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'Answer' });
  expect(field.value).toBe(storedAnswer);
  fireEvent.input(field, { target: { value: typedAnswer } });
  if (markup === 'markdown') fireEvent.click(screen.getByLabelText('Use Markdown'));
  fireEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(async () =>
    expect(writingToCardText(await readCardRow())).toMatchObject({ answer: typedAnswer, markup }),
  );
});

test('a card is limited to 40,000 characters, but a longer card that’s already stored can keep its length', () => {
  const buildSides = (totalLength: number) => ({ prompt: 'Q', answer: 'a'.repeat(totalLength - 1) });
  // The second argument is the card's stored text, if it has any.
  expect(checkCardLength(buildSides(40_000), undefined)).toBeNull();
  expect(checkCardLength(buildSides(40_001), undefined)).toContain('40,001');
  expect(checkCardLength(buildSides(89_000), buildSides(89_000))).toBeNull();
  expect(checkCardLength(buildSides(89_001), buildSides(89_000))).toContain('89,001');
});
