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
const [first, second] = bank.items.map(({ id }) => id) as [string, string];
const begin = (items: readonly string[]) =>
  enterAttempt(
    createInitialCheckState(bank),
    { attempt: 'a', module: '9.1', items, answers: [], startedAt: 0, result: null },
    0,
  );
const [begun] = begin([first, second]);

const drafted = (state: CheckState, isRight: boolean) =>
  updateAnswerDraft(state, responseToDraft(buildItemResponse(state.open!.item, isRight)));
const answer = (state: CheckState, isRight = true) => submitCheckAnswer(drafted(state, isRight), 'sure', 7);
const kindsOf = ([, ...events]: CheckTransition) => events.map(({ kind }) => kind);

test('an item is answered once, and its answer cannot be changed', () => {
  const answered = answer(begun, false);
  expect(kindsOf(answered)).toEqual(['itemAnswered']);
  expect(answered[0].open).toMatchObject({ given: { isRight: false } });
  expect(answer(answered[0])).toEqual([answered[0]]);
});

test('an attempt whose items have all been removed ends at once', () => {
  expect(kindsOf(begin(['removed']))).toEqual(['checkFinished']);
});

test('a fragment shows an answered item again, but an unknown or empty one leaves the open question alone', () => {
  const [asking] = askNextItem(answer(begun)[0], 0);
  expect(getCheckFragment(openCheckFragment(asking, first))).toBe(first);
  for (const fragment of ['', 'main', second, 'a']) expect(openCheckFragment(asking, fragment)).toBe(asking);
});
