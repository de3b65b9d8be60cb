import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { formatIssue } from '#authoring/issue.ts';
import { bumpMinorRevision } from '#authoring/release/bump-revision.ts';
import { computeReleaseDigest } from '#authoring/release/digests.ts';
import {
  buildNextLedger,
  checkRevisions,
  checkRemovedIds,
  checkTombstoneConcepts,
  findUnversionedEdits,
} from '#authoring/release/releases.ts';
import type { SourceCase } from '#content/questions/case.ts';
import type { Round } from '#content/puzzles/puzzle.ts';
import { compareRevisions } from '#content/revision.ts';
import { addCase } from '../case-fixture.ts';
import {
  casePath,
  parseFixture,
  fixturePaths,
  puzzlePath,
  validFixture,
  validPuzzle,
  type CourseFixture,
} from '../fixture.ts';

/** Releases the fixture course, applies `editFixture`, and returns the issues about revisions and removed IDs. */
function findIssuesAfterRelease(editFixture: (fixture: CourseFixture) => void): string[] {
  const fixture = validFixture();
  fixture.released = buildNextLedger(parseFixture(fixture));
  editFixture(fixture);
  const course = parseFixture(fixture);
  return [...checkRevisions(course), ...checkRemovedIds(course)].map(formatIssue);
}

const editCardAnswer = (revisionFields: object) => (fixture: CourseFixture) =>
  Object.assign(fixture.cards[1] ?? {}, { answer: 'Either of the two.' }, revisionFields);
const buildRevisionIssues = (reason: string) => [`${fixturePaths.cards}: cards[1].rev: ${reason}`];

describe('after a release', () => {
  test('an unchanged course has no issues', () => expect(findIssuesAfterRelease(() => undefined)).toEqual([]));

  test('an edit must bump the revision', () => {
    expect(findIssuesAfterRelease(editCardAnswer({}))).toEqual(
      buildRevisionIssues(
        'it was edited since revision 1.0 was released; if the old answer is no longer right, give it a new id and the old id a tombstone, and otherwise raise rev, or let npm run content:release do it',
      ),
    );
    expect(findIssuesAfterRelease(editCardAnswer({ rev: '1.1' }))).toEqual([]);
  });

  test('the author of an edited check question is told that a new answer needs a new ID', () => {
    expect(findIssuesAfterRelease(({ items }) => Object.assign(items[0] ?? {}, { prompt: 'Which is it?' }))).toEqual([
      expect.stringMatching(/new id.*tombstone/),
    ]);
  });

  test('a major revision must give its reason', () => {
    expect(findIssuesAfterRelease(editCardAnswer({ rev: '2.0' }))).toEqual(
      buildRevisionIssues('revision 2.0 starts the card again, so revReason must say why'),
    );
    expect(findIssuesAfterRelease(editCardAnswer({ rev: '2.0', revReason: 'The old answer was wrong.' }))).toEqual([]);
  });

  test('a revision may not be lowered', () => {
    const issues = findIssuesAfterRelease((fixture) => {
      Object.assign(fixture.released, { 'reply-is-lost': { ...fixture.released['reply-is-lost'], rev: '1.10' } });
      editCardAnswer({ rev: '1.9' })(fixture);
    });
    expect(issues).toEqual(buildRevisionIssues('revision 1.9 is below 1.10, which was released'));
  });

  test('removed content needs a tombstone', () => {
    const removeCard = (fixture: CourseFixture) => fixture.cards.splice(2, 1);
    expect(findIssuesAfterRelease(removeCard)).toEqual([
      `${fixturePaths.released}: the card water-is-between was released and is gone; it needs a tombstone`,
    ]);
    const issues = findIssuesAfterRelease((fixture) => {
      removeCard(fixture);
      fixture.tombstones.push({ id: 'water-is-between', kind: 'card', reason: 'Too easy.' });
    });
    expect(issues).toEqual([]);
  });

  test('a tombstone can only name a key concept', () => {
    const fixture = validFixture();
    for (const keyConcept of ['crossing', 'crosing']) {
      fixture.tombstones.push({ id: `old-${keyConcept}`, kind: 'card', reason: 'Too easy.', keyConcept });
    }
    expect(checkTombstoneConcepts(parseFixture(fixture)).map(formatIssue)).toEqual([
      expect.stringMatching(/there is no key concept crosing$/),
    ]);
  });

  test('editing a puzzle requires a new revision, but a new proof doesn’t', () => {
    const findIssuesAfterRoundEdit = (edit: (round: Round) => void) => {
      const fixture = validFixture();
      fixture.puzzles.push(validPuzzle());
      fixture.released = buildNextLedger(parseFixture(fixture));
      edit(fixture.puzzles[0]?.rounds[0] as Round);
      return checkRevisions(parseFixture(fixture)).map(formatIssue);
    };
    expect(
      findIssuesAfterRoundEdit((round) => (round.truth = { kind: 'possible', par: 1, path: [1], states: 2 })),
    ).toEqual([]);
    expect(findIssuesAfterRoundEdit((round) => (round.ask = 'Let three meet.'))).toEqual([
      `${puzzlePath('both-ways-at-once')}: rev: it was edited since revision 1.0 was released; raise rev, or let npm run content:release do it`,
    ]);
  });

  test('an ID with a tombstone can’t be reused', () => {
    expect(
      findIssuesAfterRelease(({ tombstones }) =>
        tombstones.push({ id: 'reply-is-lost', kind: 'card', reason: 'Wrong.' }),
      ),
    ).toEqual(buildRevisionIssues('the id reply-is-lost has a tombstone and must not be used again'));
  });

  test('an ID can’t be reused for another kind of content', () => {
    const issues = findIssuesAfterRelease((fixture) => {
      fixture.cards.splice(2, 1);
      Object.assign(fixture.concepts[1] ?? {}, { id: 'water-is-between', rev: '1.1' });
      fixture.tombstones.push({ id: 'bridge', kind: 'concept', reason: 'Renamed.' });
    });
    expect(issues).toEqual([
      `${fixturePaths.concepts}: concepts[1].rev: the id water-is-between was released as a card`,
    ]);
  });
});

test('there are no issues while the ledger is empty', () => {
  expect(checkRevisions(parseFixture(validFixture()))).toEqual([]);
});

test('the ledger keeps the IDs of removed content', () => {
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
  const reversedCard = Object.fromEntries(Object.entries(card).toReversed());
  expect(computeReleaseDigest('card', { ...reversedCard, id: card.id, rev: '1.4', revReason: 'Why not.' })).toBe(
    computeReleaseDigest('card', card),
  );
  const rewordedCard = { ...card, answer: 'Something else.' };
  const unsourcedCard = { ...card, sources: [] };
  expect(
    new Set([card, rewordedCard, unsourcedCard].map((variant) => computeReleaseDigest('card', variant))).size,
  ).toBe(3);
});

test('revisions are compared as numbers, not as strings', async () => {
  const anyRevisionPart = fc.nat({ max: 300 });
  await fc.assert(
    fc.property(
      anyRevisionPart,
      anyRevisionPart,
      anyRevisionPart,
      anyRevisionPart,
      (majorA, minorA, majorB, minorB) => {
        expect(Math.sign(compareRevisions(`${majorA}.${minorA}`, `${majorB}.${minorB}`))).toBe(
          // Each part is at most 300, so `major * 1000 + minor` sorts revisions correctly.
          Math.sign(majorA * 1000 + minorA - (majorB * 1000 + minorB)),
        );
      },
    ),
  );
});

describe('a released pair of cases', () => {
  function editReleasedCase(editPair: (pair: SourceCase, fixture: CourseFixture) => unknown): CourseFixture {
    const fixture = validFixture();
    const pair = addCase(fixture);
    fixture.released = buildNextLedger(parseFixture(fixture));
    editPair(pair, fixture);
    return fixture;
  }
  const findIssues = (fixture: CourseFixture): string[] =>
    [checkRevisions, checkRemovedIds].flatMap((check) => check(parseFixture(fixture))).map(formatIssue);

  test('needs a new ID for a design whose answer changes, but not for the other design', () => {
    const fixture = editReleasedCase(({ twin, flaw }) => (twin.flaw = { ...flaw!, sentence: 'board' }));
    expect(findIssues(fixture)).toEqual([expect.stringMatching(/: twin\.rev: .*new id.*tombstone/)]);
  });

  test('gets a new revision for both designs when their shared text is reworded', () => {
    const fixture = editReleasedCase((pair) => (pair.title = 'Tickets for the ferry'));
    const edits = findUnversionedEdits(parseFixture(fixture));
    expect(edits.map(({ file }) => file)).toEqual([casePath('ferry-tickets'), casePath('ferry-tickets')]);
    const bumped: SourceCase = JSON.parse(edits.reduce(bumpMinorRevision, JSON.stringify(fixture.cases[0])));
    expect(bumped).toMatchObject({ rev: '1.1', twin: { rev: '1.1' } });
    expect(findIssues({ ...fixture, cases: [bumped] })).toEqual([]);
  });

  test('needs a tombstone for each design once it’s removed', () => {
    const fixture = editReleasedCase((_, { cases, tombstones }) => {
      cases.pop();
      tombstones.push({ id: 'ferry-tickets', kind: 'item', reason: 'It had a second answer.' });
    });
    expect(findIssues(fixture)).toEqual([
      `${fixturePaths.released}: the item ferry-tickets-with-keys was released and is gone; it needs a tombstone`,
    ]);
  });
});
