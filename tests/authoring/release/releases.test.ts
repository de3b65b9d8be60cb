import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { computeReleaseDigest } from '#authoring/release/digests.ts';
import { buildNextLedger, checkRevisions, checkRemovedIds } from '#authoring/release/releases.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { compareRevisions } from '#content/revision.ts';
import { parseFixture, fixturePaths, puzzlePath, validFixture, validPuzzle, type CourseFixture } from '../fixture.ts';

/** The issues of the sound course if it is changed after a release. */
function issuesOnceReleased(change: (fixture: CourseFixture) => void): string[] {
  const fixture = validFixture();
  fixture.released = buildNextLedger(parseFixture(fixture));
  change(fixture);
  const course = parseFixture(fixture);
  return [...checkRevisions(course), ...checkRemovedIds(course)].map(formatIssue);
}

const edited = (revision: object) => (fixture: CourseFixture) =>
  Object.assign(fixture.cards[1] ?? {}, { answer: 'Either of the two.' }, revision);
const at = (reason: string) => [`${fixturePaths.cards}: cards[1].rev: ${reason}`];

describe('after a release', () => {
  test('an unchanged course has no issues', () => expect(issuesOnceReleased(() => undefined)).toEqual([]));

  test('an edit must raise the revision', () => {
    expect(issuesOnceReleased(edited({}))).toEqual(
      at(
        'it was edited since revision 1.0 was released; if its fact has changed, set rev to 2.0 with a revReason, so that it is learnt again, and otherwise raise rev, or let npm run content:release do it',
      ),
    );
    expect(issuesOnceReleased(edited({ rev: '1.1' }))).toEqual([]);
  });

  test('the author of an edited check question is told that a new answer needs a new id', () => {
    expect(issuesOnceReleased(({ items }) => Object.assign(items[0] ?? {}, { prompt: 'Which is it?' }))).toEqual([
      expect.stringContaining('if its facts or its answer have changed, give it a new id and the old id a tombstone'),
    ]);
  });

  test('a major revision must give its reason', () => {
    expect(issuesOnceReleased(edited({ rev: '2.0' }))).toEqual(
      at('revision 2.0 starts the card again, so revReason must say why'),
    );
    expect(issuesOnceReleased(edited({ rev: '2.0', revReason: 'The old answer was wrong.' }))).toEqual([]);
  });

  test('a revision may not be lowered', () => {
    const issues = issuesOnceReleased((fixture) => {
      Object.assign(fixture.released, { 'reply-is-lost': { ...fixture.released['reply-is-lost'], rev: '1.10' } });
      edited({ rev: '1.9' })(fixture);
    });
    expect(issues).toEqual(at('revision 1.9 is below 1.10, which was released'));
  });

  test('whatever is removed needs a tombstone', () => {
    const remove = (fixture: CourseFixture) => fixture.cards.splice(2, 1);
    expect(issuesOnceReleased(remove)).toEqual([
      `${fixturePaths.released}: the card water-is-between was released and is gone; it needs a tombstone`,
    ]);
    const issues = issuesOnceReleased((fixture) => {
      remove(fixture);
      fixture.tombstones.push({ id: 'water-is-between', kind: 'card', reason: 'Too easy.' });
    });
    expect(issues).toEqual([]);
  });

  test('an edit of a puzzle must raise its revision, but a new proof need not', () => {
    const issues = (edit: (round: Round) => void) => {
      const fixture = validFixture();
      fixture.puzzles.push(validPuzzle());
      fixture.released = buildNextLedger(parseFixture(fixture));
      edit(fixture.puzzles[0]?.rounds[0] as Round);
      return checkRevisions(parseFixture(fixture)).map(formatIssue);
    };
    expect(issues((round) => (round.truth = { kind: 'possible', par: 1, path: [1], states: 2 }))).toEqual([]);
    expect(issues((round) => (round.ask = 'Let three meet.'))).toEqual([
      `${puzzlePath('both-ways-at-once')}: rev: it was edited since revision 1.0 was released; raise rev, or let npm run content:release do it`,
    ]);
  });

  test('an id with a tombstone may not be used again', () => {
    expect(
      issuesOnceReleased(({ tombstones }) => tombstones.push({ id: 'reply-is-lost', kind: 'card', reason: 'Wrong.' })),
    ).toEqual(at('the id reply-is-lost has a tombstone and must not be used again'));
  });

  test('an id may not be used for another kind of content', () => {
    const issues = issuesOnceReleased((fixture) => {
      fixture.cards.splice(2, 1);
      Object.assign(fixture.concepts[1] ?? {}, { id: 'water-is-between', rev: '1.1' });
      fixture.tombstones.push({ id: 'bridge', kind: 'concept', reason: 'Renamed.' });
    });
    expect(issues).toEqual([
      `${fixturePaths.concepts}: concepts[1].rev: the id water-is-between was released as a card`,
    ]);
  });
});

test('as long as the ledger is empty, there are no issues', () => {
  expect(checkRevisions(parseFixture(validFixture()))).toEqual([]);
});

test('the ledger keeps the ids of removed content', () => {
  const fixture = validFixture();
  fixture.released = { 'old-card': { kind: 'card', rev: '1.2', digest: 'x' } };
  fixture.tombstones.push({ id: 'old-card', kind: 'card', reason: 'Wrong.' });
  expect(buildNextLedger(parseFixture(fixture))).toMatchObject({
    'old-card': { kind: 'card', rev: '1.2' },
    'ferry-needs-two': { kind: 'card', rev: '1.0' },
  });
});

test('a digest depends on the content, but not on the revision or the order of the keys', () => {
  const card = { ...validFixture().cards[1], id: 'reply-is-lost' };
  const backwards = Object.fromEntries(Object.entries(card).toReversed());
  expect(computeReleaseDigest('card', { ...backwards, id: card.id, rev: '1.4', revReason: 'Why not.' })).toBe(
    computeReleaseDigest('card', card),
  );
  const reworded = { ...card, answer: 'Something else.' };
  const unsourced = { ...card, sources: [] };
  expect(new Set([card, reworded, unsourced].map((each) => computeReleaseDigest('card', each))).size).toBe(3);
});

test('revisions are compared as numbers, and not as texts', () => {
  const part = fc.nat({ max: 300 });
  fc.assert(
    fc.property(part, part, part, part, (a, b, c, d) => {
      expect(Math.sign(compareRevisions(`${a}.${b}`, `${c}.${d}`))).toBe(Math.sign(a * 1000 + b - (c * 1000 + d)));
    }),
  );
});
