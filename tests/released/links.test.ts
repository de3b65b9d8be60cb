import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { puzzle } from '#content/puzzles/puzzle.ts';
import { startLabRun } from '#simulation/lab/start-run.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { loadGame } from '#simulation/puzzles/load-game.ts';
import { replaySharedRun, parseSharedRun } from '#simulation/puzzles/shared-run.ts';
import { parseLabFragment } from '#view/screens/lab/settings-link.ts';
import { allLinks, newerLinks } from './samples.ts';

const links = allLinks.map((link) => link.split('#'));
const hashesOf = (path: string) => links.filter(([start]) => start?.startsWith(path)).map(([, hash = '']) => hash);
const entries = await Promise.all(Object.values(protocolCatalog).map((load) => load()));

// A link without a hash has no position to replay.
test.each(hashesOf('/puzzles/').filter((hash) => hash !== ''))('the puzzle link %s replays', async (hash) => {
  const shared = parseSharedRun(hash);
  const file = new URL(`../../content/distributed-systems/puzzles/${shared?.puzzle}.json`, import.meta.url);
  const round = puzzle.parse(JSON.parse(readFileSync(file, 'utf8'))).rounds.find(({ id }) => id === shared?.round);
  const game = round && (await loadGame(round.system));
  expect(shared && game?.ok && replaySharedRun(game.value.system, shared)).toMatchObject({ ok: true });
});

function openLab(hash: string) {
  const settings = parseLabFragment(hash);
  if (settings === undefined) throw new Error(`${hash} names no protocol`);
  const { error, started } = startLabRun(entries, settings);
  return { error, movesByHand: started?.run.currentPath().made.length };
}

/** These two reach other states than in the first release, so the lab must refuse its moves. */
const hasChanged = (hash: string) =>
  /protocol=kubernetes-lease&|without=votesAreNotSaved&/.test(hash) && !newerLinks.some((link) => link.includes(hash));

test.each(hashesOf('/lab/').filter(hasChanged))('the lab link %s says that the lab has changed', (hash) => {
  expect(openLab(hash).error).toContain('The lab has changed');
});

test.each(hashesOf('/lab/').filter((hash) => !hasChanged(hash)))('the lab link %s replays its moves', (hash) => {
  const listed = /hand=lab\.[^.]+\.([\d-]+)|at=\d+\.\w+\.(.+)/.exec(hash)?.slice(1).join('');
  expect(openLab(hash)).toEqual({ error: null, movesByHand: listed?.split(/[-_]/).length ?? 0 });
});

test.each([
  ['hand=lab.raft.0-14.00000000', 'The lab has changed'],
  ['hand=lab.raft.0-9999.f3aca335', 'The lab has changed'],
  ['hand=lab.raft.0-14.f3a', 'invalid or incomplete'],
  ['at=0.7ea12b20.0~0_0~', 'invalid or incomplete'],
])('a lab link with %s says why its moves cannot be made', (part, words) => {
  expect(openLab(`protocol=raft&seed=1&${part}`)).toEqual({ error: expect.stringContaining(words), movesByHand: 0 });
});
