import fc from 'fast-check';
import { expect, test } from 'vitest';
import { grades } from '#study/scheduling/memory.ts';
import {
  getCurrentCard,
  gradeCurrentCard,
  removeCard,
  type Session,
  getFirstGrades,
  getSessionCounts,
  startSession,
} from '#study/scheduling/session.ts';

const sessionOf = (cards: string): Session => startSession([...cards].map((card) => ({ card, isNew: false })));
const waitingIn = (session: Session): string => session.waiting.map(({ card }) => card).join('');

const step = fc.oneof(fc.constantFrom(...grades), fc.constantFrom('remove a', 'remove c', 'remove f'));
type SessionMove = (typeof grades)[number] | `remove ${string}`;

const take = (session: Session, move: SessionMove): Session =>
  move === 'again' || move === 'hard' || move === 'good' || move === 'easy'
    ? gradeCurrentCard(session, move)
    : removeCard(session, move.slice('remove '.length));

test('a card leaves the session once it is graded, and the next card is shown', () => {
  const session = gradeCurrentCard(sessionOf('abc'), 'good');
  expect(getCurrentCard(session)?.card).toBe('b');
  expect(waitingIn(session)).toBe('bc');
});

test('a card that was graded Hard leaves the session, because it was not forgotten', () => {
  expect(waitingIn(gradeCurrentCard(sessionOf('abc'), 'hard'))).toBe('bc');
});

test('a forgotten card returns after three other cards', () => {
  expect(waitingIn(gradeCurrentCard(sessionOf('abcdef'), 'again'))).toBe('bcdaef');
});

test('if fewer than three cards are left, a forgotten card returns at the end', () => {
  expect(waitingIn(gradeCurrentCard(sessionOf('abc'), 'again'))).toBe('bca');
  expect(waitingIn(gradeCurrentCard(sessionOf('a'), 'again'))).toBe('a');
});

test('at the time limit, each missed card gets one last try and the unasked cards are left', () => {
  let session = startSession(sessionOf('abcdef').waiting, 100_000);
  const queues = [];
  for (const grade of ['again', 'good', 'again', 'again', 'again'] as const) {
    session = gradeCurrentCard(session, grade, 20_000);
    queues.push(waitingIn(session));
  }
  expect(queues).toEqual(['bcdaef', 'cdaef', 'ac', 'c', '']);
});

test('a new card does not count as new when it returns', () => {
  const session = gradeCurrentCard(startSession([{ card: 'a', isNew: true }]), 'again');
  expect(getCurrentCard(session)).toEqual({ card: 'a', isNew: false });
});

test('the counter moves on with every answer, and counts retries apart from its total', () => {
  const start = sessionOf('abcdef');
  expect(getSessionCounts(start)).toEqual({ at: 1, of: 6, retry: 0 });
  const second = gradeCurrentCard(start, 'good');
  expect(getSessionCounts(second)).toEqual({ at: 2, of: 6, retry: 0 });
  expect(getSessionCounts(gradeCurrentCard(second, 'again'))).toEqual({ at: 3, of: 6, retry: 0 });
  const retry = gradeCurrentCard(gradeCurrentCard(sessionOf('ab'), 'again'), 'good');
  expect(getSessionCounts(retry)).toEqual({ at: 2, of: 2, retry: 1 });
  expect(getSessionCounts(gradeCurrentCard(retry, 'again'))).toEqual({ at: 2, of: 2, retry: 2 });
});

test('only the first grade of a card counts, and a removed card doesn’t', () => {
  const missed = gradeCurrentCard(removeCard(sessionOf('ab'), 'a'), 'again');
  expect([...getFirstGrades(gradeCurrentCard(missed, 'good'))]).toEqual([['b', 'again']]);
});

test('when the session is finished, the counter stays at the last answer and no card is shown', () => {
  const end = gradeCurrentCard(sessionOf('a'), 'easy');
  expect(getCurrentCard(end)).toBeUndefined();
  expect(getSessionCounts(end)).toEqual({ at: 1, of: 1, retry: 0 });
  expect(gradeCurrentCard(end, 'good')).toBe(end);
});

test('a suspended or buried card leaves the session, whether it is open or waiting, and the total drops by one', () => {
  expect(waitingIn(removeCard(sessionOf('abc'), 'a'))).toBe('bc');
  expect(waitingIn(removeCard(sessionOf('abc'), 'c'))).toBe('ab');
  expect(getSessionCounts(removeCard(sessionOf('abc'), 'b'))).toEqual({ at: 1, of: 2, retry: 0 });
});

test('the session knows which step an undo would take back', () => {
  expect(gradeCurrentCard(sessionOf('ab'), 'good').past?.step).toEqual({ kind: 'graded', card: 'a', grade: 'good' });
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
