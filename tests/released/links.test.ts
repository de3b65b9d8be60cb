import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { startLabRun } from '#optional/lab/rules/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { replaySharedRun, parseSharedRun } from '#simulation/puzzles/shared-run.ts';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { allLinks, newerLinks } from './samples.ts';

const links = allLinks.map((link) => link.split('#'));
const listFragments = (pathPrefix: string) =>
  links.filter(([path]) => path?.startsWith(pathPrefix)).map(([, fragment = '']) => fragment);
const protocolEntries = await Promise.all(Object.values(protocolCatalog).map((load) => load()));

async function openPuzzle(fragment: string) {
  const sharedRun = parseSharedRun(fragment);
  const file = new URL(`../../content/distributed-systems/puzzles/${sharedRun?.puzzle}.json`, import.meta.url);
  const round = puzzle.parse(JSON.parse(readFileSync(file, 'utf8'))).rounds.find(({ id }) => id === sharedRun?.round);
  const gameResult = round && (await loadGame(round.system));
  return sharedRun && gameResult?.ok && replaySharedRun(gameResult.value.system, sharedRun);
}

// A link without a fragment has no position to replay.
const puzzleFragments = listFragments('/puzzles/').filter((fragment) => fragment !== '');

/** These links have the digest of an `etcd-watch` state with a preset key, which only the lab accepts. */
const hasPresetKeyDigest = (fragment: string) =>
  /^told-compacted\.(from-now-on|list-then-watch)\./.test(fragment) &&
  !newerLinks.some((link) => link.includes(fragment));

test.each(puzzleFragments.filter((fragment) => !hasPresetKeyDigest(fragment)))(
  'the puzzle link %s replays',
  async (fragment) => {
    expect(await openPuzzle(fragment)).toMatchObject({ ok: true });
  },
);

test.each(puzzleFragments.filter(hasPresetKeyDigest))('the puzzle link %s is reported as stale', async (fragment) => {
  expect(await openPuzzle(fragment)).toMatchObject({ ok: false, error: { kind: 'stale' } });
});

function openLab(fragment: string) {
  const settings = parseLabFragment(fragment);
  if (settings === undefined) throw new Error(`${fragment} names no protocol`);
  const { error, started } = startLabRun(protocolEntries, settings);
  return { error, movesByHand: started?.run.currentPath().made.length };
}

/**
 * These two lab configurations reach different states than in the first release, so the lab must reject that release's
 * moves.
 */
const isOutdatedLink = (fragment: string) =>
  /protocol=kubernetes-lease&|without=votesAreNotSaved&/.test(fragment) &&
  !newerLinks.some((link) => link.includes(fragment));

test.each(listFragments('/lab/').filter(isOutdatedLink))(
  'the lab link %s says that the lab may have changed',
  (fragment) => {
    expect(openLab(fragment).error).toContain('or the lab has changed');
  },
);

test.each(listFragments('/lab/').filter((fragment) => !isOutdatedLink(fragment)))(
  'the lab link %s replays its moves',
  (fragment) => {
    // A link lists its moves either after `hand=`, separated by hyphens, or after `at=`, separated by underscores.
    const encodedMoves = /hand=lab\.[^.]+\.([\d-]+)|at=\d+\.\w+\.(.+)/.exec(fragment)?.slice(1).join('');
    expect(openLab(fragment)).toEqual({ error: null, movesByHand: encodedMoves?.split(/[-_]/).length ?? 0 });
  },
);

test.each([
  ['hand=lab.raft.0-14.00000000', 'or the lab has changed'],
  ['hand=lab.raft.0-9999.f3aca335', 'or the lab has changed'],
  ['hand=lab.raft.0-14.f3a', 'invalid or incomplete'],
  ['at=0.7ea12b20.0~0_0~', 'invalid or incomplete'],
])('a lab link with %s says why its moves can’t be replayed', (parameter, expectedError) => {
  expect(openLab(`protocol=raft&seed=1&${parameter}`)).toEqual({
    error: expect.stringContaining(expectedError),
    movesByHand: 0,
  });
});
