import { fireEvent, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { press } from '#tests/support/press.ts';

const expectAnnounced = (text: RegExp) => expect.poll(() => screen.getByRole('status').textContent).toMatch(text);

test('the ring announces which keys move, and a server can be added by its button or on the ring', async () => {
  await renderScreen(
    lessonScreen,
    { module: '5.3', section: 'splitting-the-data' },
    fakeServices(createPinnedContent()),
  );
  const button = await screen.findByRole('button', { name: 'Add D' });
  fireEvent.click(button);
  await expectAnnounced(/^D joined, and 47 of 60 keys moved/);
  // It has to be the same element, or the focus would be lost.
  expect(screen.getByRole('button', { name: /^Remove D/ })).toBe(button);
  await press('Ring');
  await expectAnnounced(/clockwise\. D joined, and 21 of 60 keys moved, from [A-C] to D\. A has 13 keys/);
  fireEvent.click(button);
  await expectAnnounced(/^D left, and 21 of 60 keys moved, from D to [A-C]\./);
  fireEvent.click(screen.getByRole('img', { name: /^A ring of keys/ }).querySelector('[data-absent][data-server=E]')!);
  screen.getByRole('button', { name: /^Remove E/ });
});
