import { render, screen, waitFor } from '@testing-library/preact';
import { expect, test, vi } from 'vitest';
import { emptyCardText } from '#content/own-cards/own-card.ts';
import { ServicesContext } from '#device/services/services.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { fakeServices } from '#tests/support/fake-services.tsx';

// Temml refuses to render in quirks mode, so pretend that the page has a doctype.
vi.hoisted(() => Object.defineProperty(document, 'compatMode', { value: 'CSS1Compat', configurable: true }));

test('a side explains once why its formulas are shown as TeX, and renders them when the device is back online', async () => {
  vi.doMock('#view/features/formulas/formulas.ts', () => Promise.reject(new TypeError('Failed to fetch')));
  const text = { ...emptyCardText, markup: 'markdown', prompt: '**Why**', answer: '$2^n$ or $n^2$' } as const;
  const { container } = render(
    <ServicesContext.Provider value={fakeServices()}>
      <CardFace card={{ id: 'own.key.1', text, concept: '', module: '' }} isShown />
    </ServicesContext.Provider>,
  );
  await screen.findByRole('note');
  screen.getByText('2^n');

  vi.doUnmock('#view/features/formulas/formulas.ts');
  dispatchEvent(new Event('online'));
  await waitFor(() => expect(container.querySelectorAll('math msup')).toHaveLength(2));
  expect(screen.queryByRole('note')).toBeNull();
});
