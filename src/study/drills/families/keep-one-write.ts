import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';

interface Write {
  readonly colour: string;
  /** The real time of the write, in seconds. */
  readonly second: number;
  /** How far the server's clock is ahead of real time. Negative if it's behind. */
  readonly skewSeconds: number;
  /** The version of the row that the server read before writing. */
  readonly readVersion: number;
  /** The colour of an earlier write that this write's server had already received, if any. */
  readonly received: string | null;
}
/** A question about three servers that each write to the same row, which holds the colour of a banner. */
interface Banner {
  /**
   * How conflicts are resolved: by the servers' own clocks, by a version check on one leader, or by hybrid logical
   * clocks.
   */
  readonly rule: 'clock' | 'version' | 'hybrid';
  /** Whether the grid shows `readVersion`. At level 2 it does so even for the `clock` rule, where it's irrelevant. */
  readonly showsVersions: boolean;
  /** The row's version before the first write. */
  readonly version: number;
  /** In the order in which they really happen. */
  readonly writes: readonly Write[];
}

/** Asks which of three conflicting writes survives. */
export const keepOneWrite: DrillFamily<Banner> = {
  id: 'keep-one-write',
  title: 'Which of these writes survives?',

  draw(random, level) {
    const rule = ({ 1: 'clock', 2: random() < 0.6 ? 'version' : 'clock', 3: 'hybrid' } as const)[level];
    const version = randomIntBetween(random, 3, 8);
    const winnerIndex = randomIntBetween(random, 0, 2);
    return sampleUntil(
      (): Banner => ({ rule, version, showsVersions: level === 2, writes: drawWrites(random, rule, version) }),
      (banner) => {
        const timestamps = banner.writes.map((write) => computeTimestamp(banner, write));
        return (
          findSurvivor(banner) === banner.writes[winnerIndex] &&
          new Set(timestamps).size === timestamps.length &&
          // With hybrid clocks, at least one timestamp must come from a received write and not from the server's own
          // clock.
          (rule !== 'hybrid' || !timestamps.every(Number.isInteger))
        );
      },
    );
  },

  ask(banner) {
    const { rule, version, writes } = banner;
    const ruleText = {
      clock: 'Each stamps its write with its own clock, and the last writer wins.',
      version: `They write directly to one leader, and each write checks the version its server read. The row starts at version ${version}, and nobody retries.`,
      hybrid: 'They use hybrid logical clocks, and the last writer wins.',
    }[rule];
    const outcomes = writes.map((write, index) => {
      if (rule !== 'version') return `${write.colour}’s is ${formatTimestamp(banner, write)}`;
      if (!isAccepted(banner, index)) return `rejects ${write.colour}`;
      return `stores ${write.colour} as version ${write.readVersion + 1}`;
    });
    const lastColumn = getLastColumn(banner);
    return {
      kind: 'single',
      prompt: `Three servers each set a banner’s colour. ${ruleText} Which colour wins?`,
      grid: {
        caption: 'Each write and its server’s clock',
        columns: ['Real time', 'Clock', ...(lastColumn ? [lastColumn.title] : [])],
        rows: writes.map((write) => ({
          name: write.colour,
          cells: toGridCells([
            `${write.second} s`,
            formatSkew(write),
            ...(lastColumn ? [lastColumn.formatCell(write)] : []),
          ]),
        })),
      },
      options: writes.map((write, index) => ({
        id: write.colour.toLowerCase(),
        text: write.colour,
        isRight: write === findSurvivor(banner),
        why: rule === 'version' ? explainByVersion(banner, write, index) : explainByTimestamp(banner, write),
      })),
      ...(rule === 'version' && { idea: 'A version check accepts a write only if it read the current version' }),
      solution: {
        text:
          rule === 'version'
            ? `The leader ${formatList(outcomes)}. It only compares versions, so the clocks don’t matter.`
            : `Compare the timestamps: ${formatList(outcomes)}. All three writes were acknowledged, but only the one with the highest timestamp survives.`,
      },
    };
  },
};

function drawWrites(random: Random, rule: Banner['rule'], version: number): readonly Write[] {
  const writes: Write[] = [];
  let second = randomIntBetween(random, 10, 40);
  for (const colour of shuffle(['Blue', 'Pink', 'Gold'], random)) {
    second += randomIntBetween(random, 1, 3);
    writes.push({
      colour,
      second,
      skewSeconds: randomIntBetween(random, -6, 6),
      readVersion: randomIntBetween(random, version, computeVersionAfter(version, writes)),
      received: rule === 'hybrid' ? pickRandom(random, [null, ...writes.map((write) => write.colour)]) : null,
    });
  }
  return writes;
}

/** Returns the row's version after these writes. A write only increments it if it read the current version. */
const computeVersionAfter = (initialVersion: number, writes: readonly Write[]) =>
  writes.reduce((version, { readVersion }) => version + Number(readVersion === version), initialVersion);
const isAccepted = ({ version, writes }: Banner, index: number) =>
  writes[index]?.readVersion === computeVersionAfter(version, writes.slice(0, index));

/**
 * Returns the time on the server's own clock or, if that's not later, one tick after the timestamp of the write that
 * the server had received. A tick of the hybrid logical clock's counter is represented as 0.25, so the ticks never add
 * up to a whole second.
 */
function computeTimestamp(banner: Banner, { second, skewSeconds, received }: Write): number {
  const receivedWrite = banner.writes.find(({ colour }) => colour === received);
  return Math.max(second + skewSeconds, receivedWrite ? computeTimestamp(banner, receivedWrite) + 0.25 : 0);
}

function formatTimestamp(banner: Banner, write: Write): string {
  const timestamp = computeTimestamp(banner, write);
  return Number.isInteger(timestamp) ? `${timestamp}` : `just above ${write.received}’s`;
}

const findSurvivor = (banner: Banner) =>
  (banner.rule === 'version'
    ? banner.writes.findLast((_, index) => isAccepted(banner, index))
    : banner.writes.toSorted((a, b) => computeTimestamp(banner, b) - computeTimestamp(banner, a))[0]) as Write;

function explainByVersion(banner: Banner, write: Write, index: number): string {
  if (write === findSurvivor(banner)) return 'It’s the last write that specified the current version.';
  return isAccepted(banner, index)
    ? 'It was accepted, but a later writer had read its result and was allowed to replace it.'
    : `Writing later doesn’t help here: version ${write.readVersion} had already been replaced, so the write was rejected.`;
}

function explainByTimestamp(banner: Banner, write: Write): string {
  const winner = findSurvivor(banner);
  if (write === winner) return `Its timestamp, ${formatTimestamp(banner, write)}, is the highest.`;
  if (winner.received === write.colour) {
    return `${winner.colour}’s server had seen this write, so it chose a higher timestamp regardless of its clock.`;
  }
  if (write.second < winner.second) {
    return `Being first doesn’t protect a write, and ${winner.colour} has a higher timestamp.`;
  }
  return `It was written after ${winner.colour}, but ${banner.rule === 'hybrid' ? 'its server hadn’t seen that write and assigned a lower timestamp' : 'the store only compares timestamps, and this one is lower'}.`;
}

const formatSkew = ({ skewSeconds }: Write): string =>
  skewSeconds === 0 ? 'exact' : `${Math.abs(skewSeconds)} s ${skewSeconds > 0 ? 'fast' : 'slow'}`;

/** Returns the column that shows what a server knew before it wrote, if the question has one. */
function getLastColumn({
  rule,
  showsVersions,
}: Banner): { title: string; formatCell: (write: Write) => string } | null {
  if (showsVersions) return { title: 'Had read', formatCell: ({ readVersion }) => `v${readVersion}` };
  if (rule === 'hybrid') return { title: 'Had seen', formatCell: ({ received }) => received ?? 'neither' };
  return null;
}
