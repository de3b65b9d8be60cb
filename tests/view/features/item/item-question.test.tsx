import { cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { arrangeItemChoices } from '#study/assessment/arrange-choices.ts';
import { markResponse } from '#study/assessment/mark.ts';
import type { Item } from '#content/questions/item.ts';
import type { StructuredPicture } from '#content/figures/picture.ts';
import { ItemQuestion } from '#view/features/item/item-question.tsx';
import { type AnswerDraft, responseToDraft, emptyAnswerDraft } from '#view/features/item/answer-draft.ts';
import { sampleItems } from '#tests/study/assessment/sample-items.ts';
import { getCorrectAnswerTexts } from '#tests/study/drills/guessers.ts';
import { buildItemResponse } from '#tests/support/responses.ts';
import { QUESTION_BOUNDARY_PATTERN } from '#authoring/compile/check-bank.ts';
import { normaliseItemLayout, type Grid } from '#content/questions/question-layout.ts';

const grid: Grid = {
  caption: 'Their logs',
  columns: ['First'],
  rows: ['A', 'B', 'C', 'D'].map((name) => ({ name, cells: [{ text: '7' }] })),
};
const solutionGrid: Grid = {
  caption: 'The newest log',
  rows: [{ name: 'A', cells: [{ text: '7', mark: 'current' }] }],
};
const itemWithGrid = normaliseItemLayout(
  { ...sampleItems.single, grid, solution: { text: 'Compare the terms.', grid: solutionGrid } },
  QUESTION_BOUNDARY_PATTERN,
);
const options = ['D', 'B', 'C'].map((text) => ({ id: text.toLowerCase(), text, why: 'So it is.' }));

/**
 * Renders the question, and returns an array that collects its `onChange` calls. If `isAnswered` is true, the question
 * is shown with a correct answer already given.
 */
function ask(item: Item, isAnswered = false) {
  const changes: Partial<AnswerDraft>[] = [];
  const response = buildItemResponse(item, true);
  const given = isAnswered ? { response, ...markResponse(item, response), confidence: null } : null;
  const openItem = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given };
  render(<ItemQuestion openItem={openItem} onChange={(change) => changes.push(change)} />);
  return changes;
}

test('a grid is a table with headings, and the solution stays hidden until the question is answered', () => {
  ask(itemWithGrid);
  expect(screen.getByRole('table', { name: 'Their logs' }).querySelector('button')).toBeNull();
  expect(screen.getAllByRole('rowheader')).toHaveLength(4);
  expect(screen.queryByText('Compare the terms.')).toBeNull();
});

test.each(Object.values(sampleItems))('a $kind item’s story comes before its picture', (item) => {
  ask({ ...item, text: 'Four servers keep a log.', picture: itemWithGrid.picture });
  const story = screen.getByText('Four servers keep a log.');
  const picture = screen.getByRole('table', { name: 'Their logs' });
  expect(story.compareDocumentPosition(picture)).toBe(Node.DOCUMENT_POSITION_FOLLOWING);
});

test('the solution is read out with the verdict, and its grid replaces the question’s grid', () => {
  ask(itemWithGrid, true);
  expect(document.activeElement?.textContent).toBe('Correct. Compare the terms.');
  expect(screen.getByText('A: 7 marked.')).toBeTruthy();
  expect(screen.queryByText('Their logs')).toBeNull();
});

test.each(['single', 'multiple'] as const)(
  'if a %s item’s options name grid rows, the rows become the options and aren’t shuffled',
  (kind) => {
    const item = normaliseItemLayout({ ...sampleItems[kind], grid, options }, QUESTION_BOUNDARY_PATTERN);
    const changes = ask(item);
    expect(screen.getAllByRole('button', { pressed: false }).map((button) => button.closest('table'))).not.toContain(
      null,
    );
    expect(arrangeItemChoices(item, 1).parts.map(({ id }) => id)).toEqual(['b', 'c', 'd']);
    fireEvent.click(screen.getByRole('button', { name: 'C: First 7.' }));
    expect(changes).toEqual([{ chosen: ['c'] }]);
  },
);

const getAccessibleDescription = (element: Element | null) =>
  (element?.getAttribute('aria-describedby') ?? '')
    .split(' ')
    .map((id) => document.getElementById(id)?.textContent)
    .join(' ')
    .trim();

test.each([
  [itemWithGrid, /^A diagram follows: Their logs\.$/],
  [sampleItems.predict, /^A diagram follows/],
  [{ ...sampleItems.cloze, prompt: 'It {{first}} and {{second}}.' }, /^It .+ and .+\.$/],
  [sampleItems.multiple, /^Choose 3\.$/],
  [sampleItems.single, /^$/],
])(
  'a screen reader reads the question together with the content that the Tab key would skip (%#)',
  (item, expectedDescription) => {
    ask(item);
    expect(getAccessibleDescription(document.activeElement)).toMatch(expectedDescription);
  },
);

test('a question is read out with its position, and a past question with its verdict too', () => {
  const item = sampleItems.single;
  const openItem = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given: null };
  render(<ItemQuestion openItem={openItem} position="Question 3 of 10" onChange={() => {}} />);
  expect(getAccessibleDescription(document.activeElement)).toBe('Question 3 of 10');
  cleanup();
  const response = buildItemResponse(item, false);
  const given = { response, ...markResponse(item, response), confidence: null };
  render(
    <ItemQuestion openItem={{ ...openItem, given }} kicker="Question 3 of 10" wasAnsweredEarlier onChange={() => {}} />,
  );
  expect(getAccessibleDescription(document.activeElement)).toMatch(
    /^Not quite\. The correct answer is: .+ Question 3 of 10$/,
  );
});

test.each(Object.values(sampleItems))(
  'the verdict on a wrong answer to a $kind question includes the correct answer',
  (item) => {
    const response = buildItemResponse(item, false);
    const given = { response, ...markResponse(item, response), confidence: null };
    const openItem = { item, shown: arrangeItemChoices(item, 1), draft: emptyAnswerDraft, given };
    render(<ItemQuestion openItem={openItem} returnTimeText="tomorrow" onChange={() => {}} />);
    const focusedText = document.activeElement?.textContent;
    expect(focusedText).toMatch(/The correct answer is: .+\. It comes back tomorrow\.$/);
    for (const text of getCorrectAnswerTexts(item)) expect(focusedText).toContain(text);
  },
);

/**
 * Renders the question with a wrong answer, and returns the focused element's text. The item's explanations are
 * replaced with "Reason 1.", "Reason 2." and so on, so that tests can tell them apart.
 */
function renderWrongAnswer(sample: Item): string {
  let count = 0;
  const item = JSON.parse(
    JSON.stringify(sample, (key, value: unknown) => (key === 'why' ? `Reason ${++count}.` : value)),
  ) as Item;
  const response = buildItemResponse(item, false);
  const given = { response, ...markResponse(item, response), confidence: null };
  render(
    <ItemQuestion
      openItem={{ item, shown: arrangeItemChoices(item, 1), draft: responseToDraft(response), given }}
      onChange={() => {}}
    />,
  );
  return document.activeElement?.textContent ?? '';
}

test.each(Object.values(sampleItems))('the verdict on a wrong answer to a $kind question gives a reason', (item) => {
  expect(renderWrongAnswer(item)).toMatch(/The correct answer is: .+Reason \d+\./);
});

/** An item with a twin: a second item that differs in one fact and has a different answer. */
const itemWithTwin: Item = {
  ...sampleItems.single,
  options: [
    { id: 'near', text: 'A nearby copy', why: '' },
    { id: 'leader', text: 'The **leader**', why: '', isRight: true },
  ],
  twin: { id: 'other', fact: 'It must be fresh.', instead: 'It may be old.', answer: 'A nearby copy' },
};

test('a missed question with a twin is read out with both reasons, and the twin’s fact and answer are collapsed', () => {
  expect(renderWrongAnswer(itemWithTwin).replaceAll(/\s+/g, ' ')).toMatch(
    /Not quite.*Your answer: A nearby copy\. Reason 1\..*correct.*: The leader\. Reason 2\. $/,
  );
  const details = screen.getByText('With one fact changed').closest('details');
  expect(details?.open).toBe(false);
  expect(details?.textContent).toMatch(/It must be fresh.+It may be old.*The answer would then be: A nearby copy$/);
});

const logPicture: StructuredPicture = {
  kind: 'logs',
  meaning: 'Terms.',
  columns: ['1', '2'].map((label) => ({ id: `entry-${label}`, label })),
  rows: [{ id: 'b', label: 'B', cells: ['4', '7'] }],
};

test('a twin’s change to the picture is described in text, and only drawn once its section is expanded', async () => {
  const difference = { parts: ['b.entry-2'], fact: 'B: 4, 5', instead: 'B: 4, 7' };
  renderWrongAnswer({
    ...itemWithTwin,
    twin: { id: 'other', picture: logPicture, difference, answer: 'A nearby copy' },
  });
  expect([...document.querySelectorAll('dd')].map((definition) => definition.textContent)).toEqual([
    'B: 4, 5',
    'B: 4, 7',
  ]);
  const details = screen.getByText('With one fact changed').closest('details')!;
  expect(details.querySelector('[data-scene]')).toBeNull();
  details.open = true;
  fireEvent(details, new Event('toggle'));
  await screen.findByText('7');
  const rings = [...document.querySelectorAll('[data-look="changed"]')];
  expect(rings.map((ring) => ring.closest('td')?.textContent)).toEqual(['7']);
});

test('a log of terms is read out without its indexes', () => {
  ask({ ...sampleItems.single, picture: logPicture });
  expect(screen.getByText('B: 4, 7.')).toBeTruthy();
});

test('if the solution is only a picture, a screen reader still gets the reason for the correct answer', () => {
  expect(renderWrongAnswer({ ...itemWithTwin, solution: { picture: logPicture } })).toContain('The leader. Reason 2.');
});

test('an answer given by tapping a hot spot is still shown after the question changes to text options', () => {
  const response = { kind: 'hot-spot', chosen: 'near' } as const;
  const given = { response, isRight: false, score: 0, confidence: null };
  const openItem = {
    item: itemWithTwin,
    shown: arrangeItemChoices(itemWithTwin, 1),
    draft: responseToDraft(response),
    given,
  };
  render(<ItemQuestion openItem={openItem} wasAnsweredEarlier onChange={() => {}} />);
  expect(screen.getByText('Wrong:').closest('li')?.textContent).toContain('A nearby copy');
});

test('a correct answer doesn’t mention the twin', () => {
  ask(itemWithTwin, true);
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

test('the focused element contains both the facts and the question, which are styled separately', () => {
  ask({ ...sampleItems.single, text: 'It is foggy.', prompt: 'Who sails?' });
  expect(document.activeElement?.textContent).toBe('It is foggy. Who sails?');
  expect(screen.getByText('It is foggy.').className).toContain('facts');
});
