import { expect, test } from 'vitest';
import {
  createReplayingChance,
  createRecordingChance,
  type RecordedDraw,
} from '#optional/lab/rules/comparison/chance.ts';

const names = ['A', 'B'];

/** Builds the planning context for A sending a ping to B at the given time. */
const buildPingAt = (at: number) =>
  ({
    move: { kind: 'deliver', packet: { key: 'ping', from: 0, to: 1, message: { kind: 'ping' } } },
    at,
    minDelay: 1,
  }) as const;

const failIfSeedUsed = (): number => expect.unreachable('a following run does not draw from its seed');

/** Records a run whose only message, sent at time 100, draws 0 for its chance of loss and so is lost. */
function recordLostMessage(): readonly RecordedDraw[] {
  const draws: RecordedDraw[] = [];
  createRecordingChance(names, draws)(buildPingAt(100), () => 0)('loss');
  return draws;
}

test.each([100, 110])(
  'a message sent at %i is lost like its counterpart in the original run, but its retries are not',
  (sendTime) => {
    const chance = createReplayingChance(names, recordLostMessage(), 'seed');
    const [firstDraw, ...retryDraws] = [sendTime, 150, 200, 250].map((time) =>
      chance(buildPingAt(time), failIfSeedUsed)('loss'),
    );
    expect(firstDraw).toBe(0);
    expect(retryDraws).not.toContain(0);
    expect(new Set(retryDraws).size).toBe(retryDraws.length);
  },
);
