import { formatList } from '#base/format-list.ts';
import { shuffle, type Random } from '#base/random.ts';
import { toGridCells } from '../cells.ts';
import { randomIntBetween, sampleUntil, pickRandom } from '../sampling.ts';
import type { DrillFamily } from '../family.ts';

interface Write {
  readonly colour: string;
  /** The true time of the write. */
  readonly second: number;
  readonly skewSeconds: number;
  readonly readVersion: number;
  /** The earlier write that its copy had received. */
  readonly received: string | null;
}
interface Banner {
  readonly rule: 'clock' | 'version' | 'hybrid';
  readonly showsVersions: boolean;
  readonly version: number;
  readonly writes: readonly Write[];
}

export const keepOneWrite: DrillFamily<Banner> = {
  id: 'keep-one-write',
  title: 'Which of these writes survives?',

  draw(random, level) {
    const rule = ({ 1: 'clock', 2: random() < 0.6 ? 'version' : 'clock', 3: 'hybrid' } as const)[level];
    const version = randomIntBetween(random, 3, 8);
    const wanted = randomIntBetween(random, 0, 2);
    return sampleUntil(
      (): Banner => ({ rule, version, showsVersions: level === 2, writes: drawWrites(random, rule, version) }),
      (banner) => {
        const stamps = banner.writes.map((write) => stampOf(banner, write));
        return (
          survivor(banner) === banner.writes[wanted] &&
          new Set(stamps).size === stamps.length &&
          (rule !== 'hybrid' || !stamps.every(Number.isInteger))
        );
      },
    );
  },

  ask(banner) {
    const { rule, version, writes } = banner;
    const store = {
      clock: 'Each stamps its write with its own clock, and the last writer wins.',
      version: `They write directly to one leader, and each write checks the version its server read. The row starts at version ${version}, and nobody retries.`,
      hybrid: 'They use hybrid logical clocks, and the last writer wins.',
    }[rule];
    const steps = writes.map((write, at) => {
      if (rule !== 'version') return `${write.colour}’s is ${stampText(banner, write)}`;
      if (!isAccepted(banner, at)) return `rejects ${write.colour}`;
      return `stores ${write.colour} as version ${write.readVersion + 1}`;
    });
    const lastColumn = lastColumnOf(banner);
    return {
      kind: 'single',
      prompt: `Three servers each set a banner’s colour. ${store} Which colour wins?`,
      grid: {
        caption: 'Each write and its server’s clock',
        columns: ['Real time', 'Clock', ...(lastColumn ? [lastColumn.title] : [])],
        rows: writes.map((write) => ({
          name: write.colour,
          cells: toGridCells([`${write.second} s`, skewText(write), ...(lastColumn ? [lastColumn.cellOf(write)] : [])]),
        })),
      },
      options: writes.map((write, at) => ({
        id: write.colour.toLowerCase(),
        text: write.colour,
        isRight: write === survivor(banner),
        why: rule === 'version' ? whyByVersion(banner, write, at) : whyByStamp(banner, write),
      })),
      solution: {
        text:
          rule === 'version'
            ? `The leader ${formatList(steps)}. It only compares versions, so the clocks don’t matter.`
            : `Compare the timestamps: ${formatList(steps)}. All three writes were acknowledged, but only the one with the highest timestamp survives.`,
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
      readVersion: randomIntBetween(random, version, versionAfter(version, writes)),
      received: rule === 'hybrid' ? pickRandom(random, [null, ...writes.map((write) => write.colour)]) : null,
    });
  }
  return writes;
}

const versionAfter = (first: number, writes: readonly Write[]) =>
  writes.reduce((version, { readVersion }) => version + Number(readVersion === version), first);
const isAccepted = ({ version, writes }: Banner, at: number) =>
  writes[at]?.readVersion === versionAfter(version, writes.slice(0, at));

/** A fraction stands for the counter that a hybrid logical clock adds to the time. */
function stampOf(banner: Banner, { second, skewSeconds, received }: Write): number {
  const seen = banner.writes.find(({ colour }) => colour === received);
  return Math.max(second + skewSeconds, seen ? stampOf(banner, seen) + 0.25 : 0);
}

function stampText(banner: Banner, write: Write): string {
  const stamp = stampOf(banner, write);
  return Number.isInteger(stamp) ? `${stamp}` : `just above ${write.received}’s`;
}

const survivor = (banner: Banner) =>
  (banner.rule === 'version'
    ? banner.writes.findLast((_, at) => isAccepted(banner, at))
    : banner.writes.toSorted((one, other) => stampOf(banner, other) - stampOf(banner, one))[0]) as Write;

function whyByVersion(banner: Banner, write: Write, at: number): string {
  if (write === survivor(banner)) return 'It’s the last write that specified the current version.';
  return isAccepted(banner, at)
    ? 'It was accepted, but a later writer had read its result and was allowed to replace it.'
    : `Writing later doesn’t help here: version ${write.readVersion} had already been replaced, so the write was rejected.`;
}

function whyByStamp(banner: Banner, write: Write): string {
  const winner = survivor(banner);
  if (write === winner) return `Its timestamp, ${stampText(banner, write)}, is the highest.`;
  if (winner.received === write.colour) {
    return `${winner.colour}’s server had seen this write, so it chose a higher timestamp regardless of its clock.`;
  }
  if (write.second < winner.second) {
    return `Being first doesn’t protect a write, and ${winner.colour} has a higher timestamp.`;
  }
  return `It was written after ${winner.colour}, but ${banner.rule === 'hybrid' ? 'its server hadn’t seen that write and assigned a lower timestamp' : 'the store only compares timestamps, and this one is lower'}.`;
}

const skewText = ({ skewSeconds }: Write): string =>
  skewSeconds === 0 ? 'exact' : `${Math.abs(skewSeconds)} s ${skewSeconds > 0 ? 'fast' : 'slow'}`;

/** The column that shows what a server knew before it wrote, if the question has one. */
function lastColumnOf({ rule, showsVersions }: Banner): { title: string; cellOf: (write: Write) => string } | null {
  if (showsVersions) return { title: 'Had read', cellOf: ({ readVersion }) => `v${readVersion}` };
  if (rule === 'hybrid') return { title: 'Had seen', cellOf: ({ received }) => received ?? 'neither' };
  return null;
}
