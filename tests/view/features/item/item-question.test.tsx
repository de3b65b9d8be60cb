// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { markResponse } from '#study/assessment/mark.ts';
import type { Grid, Item } from '#content/questions/item.ts';
import type { Picture } from '#content/figures/picture.ts';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { type AnswerDraft, responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { getCorrectAnswerTexts } from '#tests/study/drills/guessers.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { QUESTION_BOUNDARY_PATTERN } from '#authoring/compile/question-boundary.ts';
import { normaliseItemLayout } from '#content/questions/question-layout.ts';

const grid: Grid = {
  caption: 'Their logs',
  columns: ['First'],
  rows: ['A', 'B', 'C', 'D'].map((name) => ({ name, cells: [{ text: '7' }] })),
};
const solved: Grid = { caption: 'The newest log', rows: [{ name: 'A', cells: [{ text: '7', mark: 'current' }] }] };
const withGrid = normaliseItemLayout(
  { ...sampleItems.single, grid, solution: { text: 'Compare the terms.', grid: solved } },
  QUESTION_BOUNDARY_PATTERN,
);
const options = ['D', 'B', 'C'].map((text) => ({ id: text.toLowerCase(), text, why: 'So it is.' }));

/** Draws the item, and returns the list into which the changes of the answer go. */
function ask(item: Item, isAnswered = false) {
  const changes: Partial<AnswerDraft>[] = [];
  const response = buildItemResponse(item, true);
  const given = isAnswered ? { response, ...markResponse(item, response), confidence: null } : null;
  const open = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given };
  render(<ItemQuestion open={open} onChange={(change) => changes.push(change)} />);
  return changes;
}

test('a grid is a table with headings, and the solution stays hidden until the answer', () => {
  ask(withGrid);
  expect(screen.getByRole('table', { name: 'Their logs' }).querySelector('button')).toBeNull();
  expect(screen.getAllByRole('rowheader')).toHaveLength(4);
  expect(screen.queryByText('Compare the terms.')).toBeNull();
});

test('the solution is read out with the verdict, and its grid replaces that of the question', () => {
  ask(withGrid, true);
  expect(document.activeElement?.textContent).toBe('Correct. Compare the terms.');
  expect(screen.getByText('A: 7 marked.')).toBeTruthy();
  expect(screen.queryByText('Their logs')).toBeNull();
});

test.each(['single', 'multiple'] as const)(
  'if the options of a %s item name rows, the rows are the options, in their own order',
  (kind) => {
    const item = normaliseItemLayout({ ...sampleItems[kind], grid, options }, QUESTION_BOUNDARY_PATTERN);
    const changes = ask(item);
    expect(screen.getAllByRole('button', { pressed: false }).map((input) => input.closest('table'))).not.toContain(
      null,
    );
    expect(arrangeItemChoices(item, 1).parts.map(({ id }) => id)).toEqual(['b', 'c', 'd']);
    fireEvent.click(screen.getByRole('button', { name: 'C: First 7.' }));
    expect(changes).toEqual([{ chosen: ['c'] }]);
  },
);

const described = (element: Element | null) =>
  (element?.getAttribute('aria-describedby') ?? '')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent)
    .join(' ')
    .trim();

test.each([
  [withGrid, /^A diagram follows: Their logs\.$/],
  [sampleItems.predict, /^A diagram follows/],
  [{ ...sampleItems.cloze, prompt: 'It {{first}} and {{second}}.' }, /^It .+ and .+\.$/],
  [sampleItems.multiple, /^Choose 3\.$/],
  [sampleItems.single, /^$/],
])('a listener hears with the question what the Tab key would skip (%#)', (item, words) => {
  ask(item);
  expect(described(document.activeElement)).toMatch(words);
});

test('a question is heard with its position, and a past one with its verdict too', () => {
  const item = sampleItems.single;
  const open = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given: null };
  render(<ItemQuestion open={open} position="Question 3 of 10" onChange={() => {}} />);
  expect(described(document.activeElement)).toBe('Question 3 of 10');
  cleanup();
  const response = buildItemResponse(item, false);
  const given = { response, ...markResponse(item, response), confidence: null };
  render(<ItemQuestion open={{ ...open, given }} kicker="Question 3 of 10" isPast onChange={() => {}} />);
  expect(described(document.activeElement)).toMatch(/^Not quite\. The correct answer is: .+ Question 3 of 10$/);
});

test.each(Object.values(sampleItems))(
  'the verdict on a wrong answer to a $kind question says the right one',
  (item) => {
    const response = buildItemResponse(item, false);
    const given = { response, ...markResponse(item, response), confidence: null };
    const open = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given };
    render(<ItemQuestion open={open} comesBack="tomorrow" onChange={() => {}} />);
    const heard = document.activeElement?.textContent;
    expect(heard).toMatch(/The correct answer is: .+\. It comes back tomorrow\.$/);
    for (const text of getCorrectAnswerTexts(item)) expect(heard).toContain(text);
  },
);

/** What has the focus after a wrong answer. Each reason is numbered first, so that no two are alike. */
function missNumbered(sample: Item): string {
  let count = 0;
  const item = JSON.parse(
    JSON.stringify(sample, (key, value: unknown) => (key === 'why' ? `Reason ${++count}.` : value)),
  ) as Item;
  const response = buildItemResponse(item, false);
  const given = { response, ...markResponse(item, response), confidence: null };
  render(
    <ItemQuestion
      open={{ item, shown: arrangeItemChoices(item, 1), draft: responseToDraft(response), given }}
      onChange={() => {}}
    />,
  );
  return document.activeElement?.textContent ?? '';
}

test.each(Object.values(sampleItems))('the verdict on a wrong answer to a $kind question gives a reason', (item) => {
  expect(missNumbered(item)).toMatch(/The correct answer is: .+Reason \d+\./);
});

const twinned: Item = {
  ...sampleItems.single,
  options: [
    { id: 'near', text: 'A nearby copy', why: '' },
    { id: 'leader', text: 'The **leader**', why: '', isRight: true },
  ],
  twin: { id: 'other', fact: 'It must be fresh.', instead: 'It may be old.', answer: 'A nearby copy' },
};

test('a missed twin is heard with both reasons, and its other answer is folded away with the changed fact', () => {
  expect(missNumbered(twinned).replaceAll(/\s+/g, ' ')).toBe(
    'Not quite. Your answer: A nearby copy. Reason 1. The correct answer is: The leader. Reason 2. ',
  );
  const fold = screen.getByText('With one fact changed').closest('details');
  expect(fold?.open).toBe(false);
  expect(fold?.textContent).toMatch(/It must be fresh.+It may be old.*The answer would then be: A nearby copy$/);
});

const log: Picture = {
  kind: 'logs',
  meaning: 'Terms.',
  columns: ['1', '2'].map((label) => ({ id: `entry-${label}`, label })),
  rows: [{ id: 'b', label: 'B', cells: ['4', '7'] }],
};

test('what a twin changes in the picture is named, and only drawn once its fold opens', async () => {
  const difference = { parts: ['b.entry-2'], fact: 'B: 4, 5', instead: 'B: 4, 7' };
  missNumbered({ ...twinned, twin: { id: 'other', picture: log, difference, answer: 'A nearby copy' } });
  expect([...document.querySelectorAll('dd')].map((each) => each.textContent)).toEqual(['B: 4, 5', 'B: 4, 7']);
  const fold = screen.getByText('With one fact changed').closest('details')!;
  expect(fold.querySelector('[data-scene]')).toBeNull();
  fold.open = true;
  fireEvent(fold, new Event('toggle'));
  await screen.findByText('7');
  const rings = [...document.querySelectorAll('[data-look="changed"]')];
  expect(rings.map((ring) => ring.closest('td')?.textContent)).toEqual(['7']);
});

test('a log of terms is heard without its indexes', () => {
  ask({ ...sampleItems.single, picture: log });
  expect(screen.getByText('B: 4, 7.')).toBeTruthy();
});

test('a solution that is only a picture leaves a listener the reason for the right answer', () => {
  expect(missNumbered({ ...twinned, solution: { picture: log } })).toContain('The leader. Reason 2.');
});

test('an answer that was given by pointing is still shown once the question has worded options', () => {
  const response = { kind: 'hot-spot', chosen: 'near' } as const;
  const given = { response, isRight: false, score: 0, confidence: null };
  const open = { item: twinned, shown: arrangeItemChoices(twinned, 1), draft: responseToDraft(response), given };
  render(<ItemQuestion open={open} isPast onChange={() => {}} />);
  expect(screen.getByText('Wrong:').closest('li')?.textContent).toContain('A nearby copy');
});

test('a right answer says nothing of the twin', () => {
  ask(twinned, true);
  expect(document.body.textContent).not.toContain('one fact changed');
});

test.each([
  ['single', 'group'],
  ['multiple', 'group'],
  ['ordering', 'group'],
  ['numeric', 'textbox'],
] as const)('the controls of a %s question do not repeat the question', (kind, role) => {
  ask(sampleItems[kind]);
  expect(screen.getAllByRole(role, { name: 'Your answer' })).toHaveLength(1);
});

test('the focus carries the facts and the question, which stand apart', () => {
  ask({ ...sampleItems.single, text: 'It is foggy.', prompt: 'Who sails?' });
  expect(document.activeElement?.textContent).toBe('It is foggy. Who sails?');
  expect(screen.getByText('It is foggy.').className).toContain('facts');
});
