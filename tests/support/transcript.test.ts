import { expect, it } from 'vitest';
import { initialWorld } from '#simulation/simulator/apply.ts';
import { listPossibleMoves } from '#simulation/simulator/moves.ts';
import { schedule } from '#simulation/simulator/schedule.ts';
import { formatScriptLine } from '#simulation/simulator/script-line.ts';
import { formatTranscript } from './transcript.ts';
import { noFaults } from '#simulation/simulator/world.ts';
import { toyConfig } from '../simulation/simulator/toy-protocol.ts';

it('a transcript describes each move in a sentence, followed by its effects', () => {
  const config = toyConfig(1);
  const link = { latency: [1, 1], loss: 0, duplication: 0 } as const;
  const timedMoves = schedule(config, 1, { link, thinkTime: [2, 2] });
  expect(formatTranscript(config, timedMoves)).toBe(`At the start
2.0  Client 1 asks: add 1
    Client 1 is now: waits, try 1
    Client 1 sends Add(1) to Counter
3.0  Deliver Add(1) from Client 1 to Counter
    Counter: total 1
    Counter sends Added(total 1) to Client 1
4.0  Deliver Added(total 1) from Counter to Client 1
    Client 1 is no longer: waits, try 1
    Client 1 has its answer: the total is 1
`);
});

it('every possible move has its own sentence', () => {
  const config = toyConfig(2, {
    budget: { ...noFaults, crashes: 1, drops: 1, duplicates: 1, pauses: 1, cuts: 1, ticks: 1 },
  });
  const world = initialWorld(config);
  const sentences = listPossibleMoves(config, world).map((move) => formatScriptLine(config, world, move));
  expect(new Set(sentences).size).toBe(sentences.length);
  expect(sentences).toContain('Client 2 asks: add 2');
  expect(sentences).toContain('Cut the link between Counter and Client 1');
});
