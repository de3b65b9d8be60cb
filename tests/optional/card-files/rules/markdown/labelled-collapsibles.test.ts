import { expect, test } from 'vitest';
import { summariseCardFile } from '#tests/optional/card-files/support/card-files.ts';

/** Builds two `<details>` elements. The second is a copy of the first with "Lease" replaced by "Term". */
function buildTwoCollapsibles(question: string, answer: string): string {
  const collapsible = `<details>\n<summary>${question}</summary>\n\n${answer}\n</details>\n\n`;
  return collapsible + collapsible.replace('Lease', 'Term');
}

test.each([
  ['<strong>Q:</strong> Lease?', '**A:** A lock', 'Lease? → A lock'],
  ['Q: Lease?', 'A: A lock', 'Lease? → A lock'],
  ['**Question 1:** Lease?', '**Answer**: A lock', 'Lease? → A lock'],
  ['<b>Q1.</b> Lease?', '<b>A1.</b> A lock', 'Lease? → A lock'],
  ['❓ Q: Lease?', '<p><strong>Answer:</strong> A lock</p>', 'Lease? → A lock'],
  ['<b>Q: Lease?</b>', '**A: A lock**', '<b>Lease?</b> → **A lock**'],
  ['Lease?', '### Answer\nA lock', 'Lease? → A lock'],
  ['Q: Lease?', '**A:**\n- a lock\n- a timer', 'Lease? → - a lock\n- a timer'],
  ['\nQ: Lease?\n', 'A: A lock', 'Lease? → A lock'],
])('the labels of %j and %j are removed', async (question, answer, card) => {
  expect(await summariseCardFile(buildTwoCollapsibles(question, answer), 'deck.md')).toMatchObject({
    cards: [card, card.replace('Lease', 'Term')],
    remarks: [],
  });
});

test.each(['A: one\nB: two', 'A. Lincoln', 'a:hover', 'A lock', '**Answer** the call', 'Back: the other side'])(
  'no label is stripped from the answer %j',
  async (answer) => {
    expect((await summariseCardFile(buildTwoCollapsibles('Lease?', answer), 'deck.md')).cards?.[0]).toBe(
      `Lease? → ${answer}`,
    );
  },
);
