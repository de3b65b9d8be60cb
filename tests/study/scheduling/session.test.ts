import fc from 'fast-check';
import { expect, test } from 'vitest';
import { grades } from '#study/scheduling/memory.ts';
import {
  currentCard,
  gradeCurrent,
  removeCard,
  type Session,
  firstGrades,
  sessionCounts,
  startSession,
} from '#study/scheduling/session.ts';

const sessionOf = (cards: string): Session => startSession([...cards].map((card) => ({ card, isNew: false })));
const waitingIn = (session: Session): string => session.waiting.map(({ card }) => card).join('');

const step = fc.oneof(fc.constantFrom(...grades), fc.constantFrom('remove a', 'remove c', 'remove f'));
type SessionMove = (typeof grades)[number] | `remove ${string}`;

const take = (session: Session, move: SessionMove): Session =>
  move === 'again' || move === 'hard' || move === 'good' || move === 'easy'
    ? gradeCurrent(session, move)
    : removeCard(session, move.slice('remove '.length));

test('a card leaves the session once it is graded, and the next card is shown', () => {
  const session = gradeCurrent(sessionOf('abc'), 'good');
  expect(currentCard(session)?.card).toBe('b');
  expect(waitingIn(session)).toBe('bc');
});

test('a card that was graded Hard leaves the session, because it was not forgotten', () => {
  expect(waitingIn(gradeCurrent(sessionOf('abc'), 'hard'))).toBe('bc');
});

test('a forgotten card returns after three other cards', () => {
  expect(waitingIn(gradeCurrent(sessionOf('abcdef'), 'again'))).toBe('bcdaef');
});

test('if fewer than three cards are left, a forgotten card returns at the end', () => {
  expect(waitingIn(gradeCurrent(sessionOf('abc'), 'again'))).toBe('bca');
  expect(waitingIn(gradeCurrent(sessionOf('a'), 'again'))).toBe('a');
});

test('at the time limit, each missed card gets one last try and the unasked cards are left', () => {
  let session = startSession(sessionOf('abcdef').waiting, 100_000);
  const queues = [];
  for (const grade of ['again', 'good', 'again', 'again', 'again'] as const) {
    session = gradeCurrent(session, grade, 20_000);
    queues.push(waitingIn(session));
  }
  expect(queues).toEqual(['bcdaef', 'cdaef', 'ac', 'c', '']);
});

test('a new card does not count as new when it returns', () => {
  const session = gradeCurrent(startSession([{ card: 'a', isNew: true }]), 'again');
  expect(currentCard(session)).toEqual({ card: 'a', isNew: false });
});

test('the counter moves on with every answer, and counts retries apart from its total', () => {
  const start = sessionOf('abcdef');
  expect(sessionCounts(start)).toEqual({ at: 1, of: 6, retry: 0 });
  const second = gradeCurrent(start, 'good');
  expect(sessionCounts(second)).toEqual({ at: 2, of: 6, retry: 0 });
  expect(sessionCounts(gradeCurrent(second, 'again'))).toEqual({ at: 3, of: 6, retry: 0 });
  const retry = gradeCurrent(gradeCurrent(sessionOf('ab'), 'again'), 'good');
  expect(sessionCounts(retry)).toEqual({ at: 2, of: 2, retry: 1 });
  expect(sessionCounts(gradeCurrent(retry, 'again'))).toEqual({ at: 2, of: 2, retry: 2 });
});

test('only the first grade of a card counts, and a removed card doesn’t', () => {
  const missed = gradeCurrent(removeCard(sessionOf('ab'), 'a'), 'again');
  expect([...firstGrades(gradeCurrent(missed, 'good'))]).toEqual([['b', 'again']]);
});

test('when the session is finished, the counter stays at the last answer and no card is shown', () => {
  const end = gradeCurrent(sessionOf('a'), 'easy');
  expect(currentCard(end)).toBeUndefined();
  expect(sessionCounts(end)).toEqual({ at: 1, of: 1, retry: 0 });
  expect(gradeCurrent(end, 'good')).toBe(end);
});

test('a suspended or buried card leaves the session, whether it is open or waiting, and the total drops by one', () => {
  expect(waitingIn(removeCard(sessionOf('abc'), 'a'))).toBe('bc');
  expect(waitingIn(removeCard(sessionOf('abc'), 'c'))).toBe('ab');
  expect(sessionCounts(removeCard(sessionOf('abc'), 'b'))).toEqual({ at: 1, of: 2, retry: 0 });
});

test('the session knows which step an undo would take back', () => {
  expect(gradeCurrent(sessionOf('ab'), 'good').past?.step).toEqual({ kind: 'graded', card: 'a', grade: 'good' });
  expect(removeCard(sessionOf('ab'), 'b').past?.step).toEqual({ kind: 'removed', card: 'b' });
  expect(sessionOf('ab').past).toBeNull();
});

test('no card is in a session twice, and a card leaves only when it is graded or removed', () => {
  fc.assert(
    fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
      let session = sessionOf('abcdef');
      for (const move of steps) {
        const left = session.waiting.length;
        session = take(session, move);
        expect(new Set(waitingIn(session)).size).toBe(session.waiting.length);
        if (move === 'again') expect(session.waiting.length).toBe(left);
        else expect(left - session.waiting.length).toBeLessThanOrEqual(1);
      }
    }),
  );
});
