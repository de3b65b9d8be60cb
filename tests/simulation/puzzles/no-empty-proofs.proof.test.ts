/**
 * A search can also find nothing because its limits are too tight for anything to happen. So each impossible round has
 * a control experiment, which shows that the system does its job within the same limits, and that a weaker version of
 * the round can be solved within them.
 */
import { describe, expect, test } from 'vitest';
import { loadedProtocols } from '#authoring/loaded-protocols.ts';
import type { Condition, PuzzleSystem } from '#content/puzzles/puzzle-system.ts';
import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import type { Game } from '#simulation/puzzles/game.ts';
import { compileCondition } from '#simulation/puzzles/game-condition.ts';
import { createGame as gameOfEntry } from '#simulation/puzzles/load-game.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import { search } from '#simulation/simulator/search.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { buildRoundGame, isQuickToSearch, courseRounds } from './course-rounds.ts';

interface Control {
  /** The system's intended outcome, or the closest it can get to the goal. */
  readonly good: Condition;
  /** How to weaken the round: by changing the system or, if no system could do better, by relaxing the goal. */
  readonly weaker: Pick<PuzzleSystem, 'broken' | 'options' | 'size'> & { goal?: Condition; entry?: CatalogEntry };
}

const atLeast = (count: number, of: string): Condition => ({ atLeast: count, of });
const is = (value: number | boolean | string, of: string): Condition => ({ is: value, of });
const all = (...conditions: Condition[]): Condition => ({ all: conditions });
const withinMs = (ms: number) => all({ atMost: ms, of: 'readMs' }, { atMost: ms, of: 'writeMs' });
const writeAndRead = all(atLeast(1, 'writesAcknowledged'), atLeast(1, 'readsAnswered'));

/** Builds a shop that responds to a payment without charging for it. The catalog has no such broken rule. */
function buildShopThatNeverCharges(): CatalogEntry {
  const entry = loadedProtocols.get('request-response') as CatalogEntry;
  const example: CatalogEntry['example'] = (...variation) => {
    const realExample = entry.example(...variation);
    const { protocol } = realExample.config;
    const step: AnyProtocol['step'] = (durable, ...rest) => ({ ...protocol.step(durable, ...rest), durable });
    return { ...realExample, config: { ...realExample.config, protocol: { ...protocol, step } } };
  };
  return { ...entry, example };
}

const controls: Readonly<Record<string, Control>> = {
  'where-to-lead/straight-fibre': { good: all(withinMs(93), is(true, 'overlaps')), weaker: { goal: withinMs(90) } },
  'across-the-ocean/perfect-fibre': {
    good: all(is(4, 'itemsLoaded'), is(176, 'elapsedMs')),
    weaker: { options: { databaseMs: 75 } },
  },
  'charged-or-not/a-false-yes': {
    good: is('charged', 'customerKnows'),
    weaker: { entry: buildShopThatNeverCharges() },
  },
  'accuse-the-living/bounded-delay': { good: atLeast(8, 'time'), weaker: { options: { timeout: 4 } } },
  'charged-twice/with-a-key': {
    good: all(is(1, 'charges'), atLeast(3, 'tries')),
    weaker: { broken: 'noIdempotencyKey' },
  },
  'charged-twice/one-write-and-a-crash': {
    good: all(is(1, 'charges'), is(1, 'crashes')),
    weaker: { broken: 'keyNotSavedWithWork', options: { answersLater: true } },
  },
  'answer-both-sides/want-everything': {
    good: all(writeAndRead, is(true, 'linearizable')),
    weaker: { goal: atLeast(1, 'laterReads') },
  },
  'effect-before-cause/lamport-counts': { good: atLeast(6, 'events'), weaker: { broken: 'receiptDoesNotAdvance' } },
  'reading-the-past/they-overlap': { good: writeAndRead, weaker: { options: { r: 1 } } },
  'new-then-old/stored-first': { good: atLeast(2, 'readsAnswered'), weaker: { options: { writesBack: false } } },
  'the-stand-in/strict': { good: writeAndRead, weaker: { options: { r: 1 } } },
  'the-stand-in/handed-off': { good: writeAndRead, weaker: { options: { r: 1 } } },
  'the-missing-post/session-token': {
    good: all(atLeast(1, 'postsMade'), atLeast(2, 'readsAnswered')),
    weaker: { broken: 'tokenIgnoresReads' },
  },
  'the-later-write/hybrid-seen': {
    good: all(is(2, 'requests asked'), is('lamp, lamp, lamp', 'held')),
    weaker: { broken: 'ignoresSeenStamps' },
  },
  'side-by-side/make-it-lie': { good: all(is(5, 'requests asked'), is('z, z', 'held')), weaker: { broken: 'noDot' } },
  'milk-added-back/a-tag-for-each-add': {
    good: all(is(4, 'requests asked'), is('{milk}, {milk}', 'shown')),
    weaker: { broken: 'tagsAreNotUnique' },
  },
  'counted-differently/the-larger-of-each': { good: is('3, 3', 'shown'), weaker: { broken: 'mergeAdds' } },
  'all-eight/two-rounds': { good: all(is(2, 'rounds'), is(4, 'informed')), weaker: { size: 4 } },
  'two-who-lead/does-it-harm': { good: atLeast(1, 'committedByOldLeader'), weaker: { broken: 'noLogCheckOnVotes' } },
  'one-vote-each/in-one-term': {
    good: all(atLeast(1, 'leaders'), is(1, 'crashes')),
    weaker: { broken: 'votesAreNotSaved' },
  },
  'one-vote-each/three-of-four': { good: atLeast(1, 'leaders'), weaker: { broken: 'quorumIsHalf' } },
  'three-terms-for-nothing/spread-wide': {
    good: all(atLeast(1, 'leaders'), atLeast(2, 'newestTerm')),
    weaker: {
      options: {
        timeouts: [
          [3, 3],
          [3, 3],
          [3, 3],
        ],
      },
    },
  },
  'committed-and-gone/own-term-first': { good: atLeast(2, 'entriesCommitted'), weaker: { broken: 'commitsOldTerms' } },
  'two-values-chosen/by-the-rules': {
    good: all(is(1, 'valuesChosen'), is(2, 'ballotsBegun')),
    weaker: { broken: 'proposersIgnorePromisedValues' },
  },
  'two-primaries/both-rules': {
    good: all(is(1, 'valuesChosen'), is(2, 'ballotsBegun')),
    weaker: { broken: 'acceptorsIgnorePromises' },
  },
  'duelling-proposers/one-leader': { good: is(1, 'valuesChosen'), weaker: { options: { hasLeader: false } } },
  'a-write-too-late/with-a-token': {
    good: all(is(2, 'tokensLent'), is('y', 'stored')),
    weaker: { broken: 'noFencingToken' },
  },
  'stuck-in-doubt/two-outcomes': { good: is(3, 'committed'), weaker: { broken: 'participantAbortsAlone' } },
  'one-pod-twice/by-waiting': { good: all(is(2, 'lives'), is(1, 'runningCopies')), weaker: { broken: 'forceDelete' } },
  'one-pod-twice/switched-off': {
    good: all(is(2, 'lives'), is(1, 'runningCopies')),
    weaker: { broken: 'readsOldCache' },
  },
  'news-that-never-came/acts-on-news': {
    good: all(is(1, 'requests asked'), is(true, 'converged')),
    weaker: { broken: undefined },
  },
  'told-compacted/list-then-watch': {
    good: all(is(4, 'requests asked'), is(true, 'upToDate')),
    weaker: { broken: 'restartsFromNow' },
  },
  'told-compacted/compare-the-revision': {
    good: atLeast(2, 'resultsWritten'),
    weaker: { broken: 'noRevisionCompare' },
  },
  'waking-the-herd/two-at-once': {
    good: all(is(1, 'wokenTogether'), is(1, 'watchesSet')),
    weaker: { broken: 'everyoneWatchesTheLock' },
  },
  'acknowledged-and-lost/quorum': {
    good: all(atLeast(1, 'writesAcknowledged'), is(2, 'primaries')),
    weaker: { broken: 'newestLogIsNotTaken' },
  },
};

function expectReachable(game: Game, goal: Condition): void {
  const { searchSystem, representative } = game;
  const result = search(searchSystem, compileCondition(goal, game), {
    limit: 100_000,
    ...(representative && { representative }),
  });
  expect(result.kind).toBe('found');
}

/** Returns the game's cluster size and fault budget, or an empty list if it isn't a simulated cluster. */
const getLimits = ({ picture }: Game) =>
  picture.kind === 'worlds' ? [picture.config.size, picture.config.budget] : [];

const impossibleRounds = courseRounds.filter(([, , { truth }]) => truth?.kind === 'impossible');

test('every impossible round has a control', () => {
  expect(impossibleRounds.map(([puzzleId, roundId]) => `${puzzleId}/${roundId}`).toSorted()).toEqual(
    Object.keys(controls).toSorted(),
  );
});

describe.each(sampleUntilRelease(impossibleRounds, 6, ([, , round]) => isQuickToSearch(round)))(
  '%s / %s',
  (puzzleId, roundId, round) => {
    const { good, weaker } = controls[`${puzzleId}/${roundId}`] as Control;

    test('the good outcome is reachable within the same limits', () => expectReachable(buildRoundGame(round), good));

    test('a weaker version can be solved within the same limits', () => {
      const { goal = round.goal, entry, options, ...systemChanges } = weaker;
      // Idle packets can only be identified for the correct protocol, so this turns off `withoutIdle`.
      const { withoutIdle: _withoutIdle, ...baseSystem } = round.system;
      const system = { ...baseSystem, ...systemChanges, options: { ...baseSystem.options, ...options } };
      const customGame = entry && gameOfEntry(entry, system);
      const game = customGame?.ok ? customGame.value : buildRoundGame({ system });
      expect(getLimits(game)).toEqual(getLimits(buildRoundGame(round)));
      expectReachable(game, goal);
    });
  },
);
