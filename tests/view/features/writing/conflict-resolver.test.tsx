import { fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { ConflictList } from '#view/features/writing/conflict-list.tsx';
import { ConflictResolver } from '#view/features/writing/conflict-resolver.tsx';
import { applyWritingEdit } from '#study/progress/writing/writing-edits.ts';
import { createEmptyWriting } from '#study/progress/writing/writing.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { createMemoryStore } from '#tests/support/memory-store.ts';
import { readCardLines } from '#tests/support/own-cards.ts';
import { linesOf, sample } from '#tests/released/samples.ts';

// "Keep both" joins the versions with two line breaks. The result must fit in 5,000 characters for a wording, or 40,000
// for a note.
test.each([
  ['wording', 'answer', 2499, true],
  ['wording', 'answer', 2500, false],
  ['note', 'text', 19_999, true],
  ['note', 'text', 20_000, false],
] as const)('two versions of a %s’s %s with %i characters can both be kept: %s', (kind, field, length, canKeepBoth) => {
  const row = ['a', 'b'].reduce(
    (writing, letter) =>
      applyWritingEdit(writing, { key: 'key', texts: { [field]: letter.repeat(length) } }, letter, 1),
    createEmptyWriting('key'),
  );
  renderWithServices(fakeServices(), <ConflictResolver kind={kind} row={row} labels={{}} />);
  expect(screen.queryByRole('button', { name: 'Keep both' }) !== null).toBe(canKeepBoth);
});

test('two versions of a card are shown formatted, with the differing words highlighted', async () => {
  const row = ['three', 'two'].reduce(
    (writing, word) =>
      applyWritingEdit(writing, { key: 'key', texts: { markup: 'markdown', answer: `**Wait** for ${word}` } }, word, 1),
    createEmptyWriting('key'),
  );
  const { container } = renderWithServices(fakeServices(), <ConflictResolver kind="ownCard" row={row} labels={{}} />);
  const listHighlightedWords = () => Array.from(container.querySelectorAll('mark'), ({ textContent }) => textContent);
  await waitFor(() => expect(new Set(listHighlightedWords())).toEqual(new Set(['three', 'two'])));
  expect(screen.getAllByText('Wait').map(({ tagName }) => tagName)).toEqual(['STRONG', 'STRONG']);
  screen.getByText('Only here: three');
});

test('versions of a design review’s configuration are described instead of being shown as JSON', () => {
  const row = [JSON.stringify({ title: 'etcd', path: '/design/etcd/#v=1' }), ''].reduce(
    (writing, text, index) => applyWritingEdit(writing, { key: 'key', texts: { 'set-up:a': text } }, `v${index}`, 1),
    createEmptyWriting('key'),
  );
  const { container } = renderWithServices(
    fakeServices(),
    <ConflictResolver kind="designReview" row={row} labels={{}} />,
  );
  expect(container.textContent).toMatch(/Removed from the review.*etcd, with the findings/);
  expect(container.textContent).not.toContain('{');
});

test.each(['Keep both', 'Keep both for all of them'])('“%s” turns fused cards into separate cards', async (name) => {
  let tokenCount = 0;
  const services = { ...fakeServices(), progress: createMemoryStore(() => `tablet${++tokenCount}`) };
  await services.progress.merge(JSON.parse(linesOf(sample('fused-8318d0c6.jsonl'))[2]!).events);
  renderWithServices(services, <ConflictList />);
  // Each card has one such button, so its answers can't be joined by mistake.
  expect(await screen.findAllByRole('button', { name: 'Keep both' })).toHaveLength(2);
  fireEvent.click(screen.getAllByRole('button', { name })[0]!);
  const conflictsLeft = name === 'Keep both' ? 1 : 0;
  await waitFor(() => expect(screen.queryAllByRole('button', { name: /^Keep both/ })).toHaveLength(conflictsLeft));
  expect(await readCardLines(services)).toHaveLength(4 - conflictsLeft);
});
