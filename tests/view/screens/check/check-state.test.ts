import { expect, test } from 'vitest';
import { responseToDraft } from '#view/features/item/answer-draft.ts';
import {
  submitCheckAnswer,
  askNextItem,
  enterAttempt,
  updateAnswerDraft,
  getCheckFragment,
  openCheckFragment,
  createInitialCheckState,
  type CheckTransition,
  type CheckState,
} from '#view/screens/check/check-state.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildItemResponse } from '#tests/support/responses.ts';

const bank = (await fixtureContent().check('9.1'))!;
const [firstId, secondId] = bank.items.map(({ id }) => id) as [string, string];
const startWithItems = (items: readonly string[]) =>
  enterAttempt(
    createInitialCheckState(bank),
    { attempt: 'a', module: '9.1', items, answers: [], startedAt: 0, result: null },
    0,
  );
const [startedState] = startWithItems([firstId, secondId]);

const withDraft = (state: CheckState, isRight: boolean) =>
  updateAnswerDraft(state, responseToDraft(buildItemResponse(state.open!.item, isRight)));
/** Submits an answer to the open item, and returns the new state followed by its events. The time, 7, is arbitrary. */
const answerOpenItem = (state: CheckState, isRight = true) => submitCheckAnswer(withDraft(state, isRight), 'sure', 7);
const listEventKinds = ([, ...events]: CheckTransition) => events.map(({ kind }) => kind);

test('an item is answered once, and its answer cannot be changed', () => {
  const transition = answerOpenItem(startedState, false);
  expect(listEventKinds(transition)).toEqual(['itemAnswered']);
  expect(transition[0].open).toMatchObject({ given: { isRight: false } });
  expect(answerOpenItem(transition[0])).toEqual([transition[0]]);
});

test('an attempt whose items have all been removed ends at once', () => {
  expect(listEventKinds(startWithItems(['removed']))).toEqual(['checkFinished']);
});

test('a fragment shows an answered item again, but an unknown or empty one leaves the open question alone', () => {
  const [stateOnSecondItem] = askNextItem(answerOpenItem(startedState)[0], 0);
  expect(getCheckFragment(openCheckFragment(stateOnSecondItem, firstId))).toBe(firstId);
  // None of these is an answered item: `secondId` is still open, and 'a' is the attempt's ID.
  for (const fragment of ['', 'main', secondId, 'a']) {
    expect(openCheckFragment(stateOnSecondItem, fragment)).toBe(stateOnSecondItem);
  }
});
