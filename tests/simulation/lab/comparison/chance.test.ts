import { expect, test } from 'vitest';
import { createReplayingChance, createRecordingChance, type RecordedDraw } from '#simulation/lab/comparison/chance.ts';

const names = ['A', 'B'];

/** A sends the same message to B at this time. */
const sentAt = (at: number) =>
  ({
    move: { kind: 'deliver', packet: { key: 'ping', from: 0, to: 1, message: { kind: 'ping' } } },
    at,
    least: 1,
  }) as const;

const notSeeded = (): number => expect.unreachable('a following run does not draw from its seed');

/** A run whose only message, at the time 100, has drawn the number 0 for its loss. */
function runWithLoss(): readonly RecordedDraw[] {
  const drawn: RecordedDraw[] = [];
  createRecordingChance(names, drawn)(sentAt(100), () => 0)('loss');
  return drawn;
}

test.each([100, 110])('a message at %i is lost like its counterpart, but its retries are not', (at) => {
  const chance = createReplayingChance(names, runWithLoss(), 'seed');
  const [first, ...retries] = [at, 150, 200, 250].map((time) => chance(sentAt(time), notSeeded)('loss'));
  expect(first).toBe(0);
  expect(retries).not.toContain(0);
  expect(new Set(retries).size).toBe(retries.length);
});
