import * as fc from 'fast-check';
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

/** Starts a session with one card for each letter. */
const createSession = (cards: string): Session => startSession([...cards].map((card) => ({ card, isNew: false })));
/** Returns the waiting cards' letters in order, starting with the current card. */
const formatQueue = (session: Session): string => session.waiting.map(({ card }) => card).join('');

const anyMove = fc.oneof(fc.constantFrom(...grades), fc.constantFrom('remove a', 'remove c', 'remove f'));
type SessionMove = (typeof grades)[number] | `remove ${string}`;

const applyMove = (session: Session, move: SessionMove): Session =>
  move === 'again' || move === 'hard' || move === 'good' || move === 'easy'
    ? gradeCurrentCard(session, move)
    : removeCard(session, move.slice('remove '.length));

test('a card leaves the session once it is graded, and the next card is shown', () => {
  const session = gradeCurrentCard(createSession('abc'), 'good');
  expect(getCurrentCard(session)?.card).toBe('b');
  expect(formatQueue(session)).toBe('bc');
});

test('a card that was graded Hard leaves the session, because it wasn’t forgotten', () => {
  expect(formatQueue(gradeCurrentCard(createSession('abc'), 'hard'))).toBe('bc');
});

test('a forgotten card returns after three other cards', () => {
  expect(formatQueue(gradeCurrentCard(createSession('abcdef'), 'again'))).toBe('bcdaef');
});

test('if fewer than three cards are left, a forgotten card returns at the end', () => {
  expect(formatQueue(gradeCurrentCard(createSession('abc'), 'again'))).toBe('bca');
  expect(formatQueue(gradeCurrentCard(createSession('a'), 'again'))).toBe('a');
});

test.each([
  ['retries go first in the last minute', ['again', 'good', 'good', 'good'], ['bcdaef', 'acdef', 'cdef', '']],
  ['the last card is asked again', ['good', 'good', 'good', 'again', 'good'], ['bcdef', 'cdef', 'def', 'd', '']],
  ['a retry can’t go on for ever', ['good', 'good', 'good', 'again', 'again'], ['bcdef', 'cdef', 'def', 'd', '']],
] as const)('a session ends when its time is up, and %s', (_name, answers, queues) => {
  // The session has 90 seconds, and each answer takes 25.
  let session = startSession(createSession('abcdef').waiting, 90_000);
  expect(answers.map((grade) => formatQueue((session = gradeCurrentCard(session, grade, 25_000))))).toEqual(queues);
});

test('a new card doesn’t count as new when it returns', () => {
  const session = gradeCurrentCard(startSession([{ card: 'a', isNew: true }]), 'again');
  expect(getCurrentCard(session)).toEqual({ card: 'a', isNew: false, isRetry: true });
});

test('the counter advances with every answer, and counts retries separately from its total', () => {
  const newSession = createSession('abcdef');
  expect(getSessionCounts(newSession)).toEqual({ at: 1, of: 6, retry: 0 });
  const sessionAtSecondCard = gradeCurrentCard(newSession, 'good');
  expect(getSessionCounts(sessionAtSecondCard)).toEqual({ at: 2, of: 6, retry: 0 });
  expect(getSessionCounts(gradeCurrentCard(sessionAtSecondCard, 'again'))).toEqual({ at: 3, of: 6, retry: 0 });
  const sessionAtRetry = gradeCurrentCard(gradeCurrentCard(createSession('ab'), 'again'), 'good');
  expect(getSessionCounts(sessionAtRetry)).toEqual({ at: 2, of: 2, retry: 1 });
  expect(getSessionCounts(gradeCurrentCard(sessionAtRetry, 'again'))).toEqual({ at: 2, of: 2, retry: 2 });
});

test('only the first grade of a card counts, and a removed card doesn’t', () => {
  const sessionAfterMiss = gradeCurrentCard(removeCard(createSession('ab'), 'a'), 'again');
  expect([...getFirstGrades(gradeCurrentCard(sessionAfterMiss, 'good'))]).toEqual([['b', 'again']]);
});

test('when the session is finished, the counter stays at the last answer and no card is shown', () => {
  const finishedSession = gradeCurrentCard(createSession('a'), 'easy');
  expect(getCurrentCard(finishedSession)).toBeUndefined();
  expect(getSessionCounts(finishedSession)).toEqual({ at: 1, of: 1, retry: 0 });
  expect(gradeCurrentCard(finishedSession, 'good')).toBe(finishedSession);
});

test('a suspended or buried card leaves the session, whether it’s the current card or a waiting one, and the total drops by one', () => {
  expect(formatQueue(removeCard(createSession('abc'), 'a'))).toBe('bc');
  expect(formatQueue(removeCard(createSession('abc'), 'c'))).toBe('ab');
  expect(getSessionCounts(removeCard(createSession('abc'), 'b'))).toEqual({ at: 1, of: 2, retry: 0 });
});

test('the session records which step an undo would reverse', () => {
  expect(gradeCurrentCard(createSession('ab'), 'good').past?.step).toEqual({
    kind: 'graded',
    card: 'a',
    grade: 'good',
  });
  expect(removeCard(createSession('ab'), 'b').past?.step).toEqual({ kind: 'removed', card: 'b' });
  expect(createSession('ab').past).toBeNull();
});

test('no card is in a session twice, a move removes at most one card, and Again removes none', async () => {
  await fc.assert(
    fc.property(fc.array(anyMove, { maxLength: 30 }), (moves) => {
      let session = createSession('abcdef');
      for (const move of moves) {
        const countBefore = session.waiting.length;
        session = applyMove(session, move);
        expect(new Set(formatQueue(session)).size).toBe(session.waiting.length);
        if (move === 'again') expect(session.waiting.length).toBe(countBefore);
        else expect(countBefore - session.waiting.length).toBeLessThanOrEqual(1);
      }
    }),
  );
});
