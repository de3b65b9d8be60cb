import { expect, test } from 'vitest';
import type { Grid } from '#content/questions/item.ts';
import { committedEntries } from '#study/drills/families/committed-entries.ts';
import { drillLevels } from '#study/assessment/drill-metadata.ts';
import { receiveAppendEntriesReply } from '#simulation/protocols/raft/replication.ts';
import { becomeLeader } from '#simulation/protocols/raft/server.ts';
import { generateSituation } from '#study/drills/build-drill.ts';
import { testFamily } from '../family-properties.ts';
import { getCorrectAnswerTexts } from '../guessers.ts';
import { buildRaftServer } from '../raft-server.ts';
import { sampleDrill } from '../sample-drill.ts';

testFamily(committedEntries, ({ term, commitIndex, logs: [own, ...followers] }) => {
  const leader = { ...buildRaftServer(0, followers.length + 1, term, own), commitIndex };
  becomeLeader(leader);
  for (const [follower, log] of followers.entries()) {
    const matchIndex = log.filter((entry, index) => entry === own[index]).length;
    receiveAppendEntriesReply(leader, follower + 1, { kind: 'AppendEntriesReply', term, success: true, matchIndex });
  }
  return [`${leader.commitIndex}`];
});

/** The rule of figure 2 in the Raft paper, applied to nothing but what the learner sees. */
function commitIndexShownBy(prompt: string, { rows }: Grid): number {
  const [term, commitIndex = 0] = Array.from(prompt.matchAll(/\d+/g), ([digits]) => Number(digits));
  const logs = rows.map(({ cells }) => cells.map(({ text }) => Number(text)));
  const [leader = []] = logs;
  for (let index = leader.length; index > commitIndex; index--) {
    const copies = logs.filter((log) => log[index - 1] === term).length;
    if (leader[index - 1] === term && copies > logs.length / 2) return index;
  }
  return commitIndex;
}

test.each(drillLevels)(
  'at level %i, the key and the marks of the solution follow from the prompt and the grid',
  (level) => {
    for (let seed = 0; seed < 200; seed++) {
      const drill = sampleDrill(committedEntries, level, seed);
      const { prompt, grid, solution } = committedEntries.ask(generateSituation(committedEntries, level, seed));
      const committed = commitIndexShownBy(prompt, grid!);
      expect(getCorrectAnswerTexts(drill), drill.id).toEqual([`${committed}`]);
      const { commitIndex, logs } = generateSituation(committedEntries, level, seed);
      expect(drill.picture).toMatchObject({ hues: { 1: 'teal' }, rows: logs.map(() => ({ committed: commitIndex })) });
      const leader = grid!.rows[0]!.cells;
      for (const { cells } of solution.grid!.rows) {
        const marked = cells.map(({ mark }) => mark === 'committed');
        expect(marked, drill.id).toEqual(
          cells.map(({ text }, index) => index < committed && text === leader[index]?.text),
        );
      }
    }
  },
);
