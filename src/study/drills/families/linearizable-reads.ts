import { shuffle, type Random } from '#base/random.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

interface Operation {
  readonly at: number;
  readonly until: number;
  readonly value: number;
}

/** The value starts at `first`, and each write raises it by one. */
interface History {
  readonly first: number;
  readonly writes: readonly Operation[];
  readonly reads: readonly Operation[];
}

const readers = ['Ann', 'Ben', 'Eva'];

export const linearizableReads: DrillFamily<History> = {
  id: 'linearizable-reads',
  title: 'Which operation breaks linearizability?',

  draw(random, level) {
    const first = randomIntBetween(random, 1, 7);
    const writes = [
      { at: 0, until: 2, value: first + 1 },
      { at: level === 3 ? 4 : 6, until: 8, value: first + 2 },
    ];
    const index = randomIntBetween(random, 0, readers.length - 1);
    const reads = sampleUntil(
      () => drawReads(random, level, writes),
      (drawn) => drawn.toSorted((one, other) => one.at - other.at).findIndex((read) => isStale(writes, read)) === index,
    );
    return { first, writes, reads };
  },

  ask({ first, writes, reads }) {
    const named = reads.map((read, reader) => ({ ...read, name: readers[reader] as string }));
    const stale = named.find((read) => isStale(writes, read)) as (typeof named)[number];
    const missed = confirmedBefore(writes, stale);
    const picture = pictureOf(writes, reads);
    return {
      kind: 'single',
      text: `A value starts at ${first}. Each bar runs from request to response.`,
      prompt: 'Which read breaks linearizability?',
      picture,
      options: named.map((read) => ({
        id: read.name.toLowerCase(),
        text: `${read.name}’s read`,
        isRight: read === stale,
        why: whyOf(writes, read),
      })),
      solution: {
        text: `For each read, find the last write that was acknowledged before the read started. ${stale.name}’s read started after the write of ${missed} was acknowledged, but still returned ${stale.value}.`,
        picture: {
          ...picture,
          spans: picture.spans?.map((span) =>
            span.row === stale.name.toLowerCase() ? { ...span, tone: 'bad' } : span,
          ),
          lines: writes
            .filter(({ value }) => value === missed)
            .map(({ until }) => ({ id: 'acknowledged', at: until, label: `${missed} acknowledged` })),
        },
      },
    };
  },
};

function drawReads(random: Random, level: DrillLevel, writes: readonly Operation[]): readonly Operation[] {
  const read = (fits: (read: Operation) => boolean) => sampleUntil(() => drawRead(random, writes), fits);
  const isAlone = (one: Operation) => overlapping(writes, one).length === 0;
  const stale = read((one) => isStale(writes, one) && (level > 1 || isAlone(one)));
  // Each level has one more correct read that overlaps a write.
  const correct = sampleUntil(
    () => [level === 1, level < 3].map((alone) => read((one) => !isStale(writes, one) && isAlone(one) === alone)),
    // If two reads contradicted each other, either of them could be blamed.
    (reads) => reads.every((one) => reads.every((other) => one.until > other.at || one.value <= other.value)),
  );
  return shuffle([stale, ...correct], random);
}

/** Reads begin and end at odd times and writes at even ones, so it is always clear which came first. */
function drawRead(random: Random, writes: readonly Operation[]): Operation {
  const at = 2 * randomIntBetween(random, 0, 4) + 1;
  const until = Math.min(11, at + 2 * randomIntBetween(random, 1, 2));
  const begun = writes.filter((write) => write.at < until);
  return { at, until, value: (begun.at(-1)?.value ?? 0) - randomIntBetween(random, 0, begun.length) };
}

const confirmedBefore = (writes: readonly Operation[], read: Operation): number =>
  writes.findLast(({ until }) => until < read.at)?.value ?? 0;
const isStale = (writes: readonly Operation[], read: Operation): boolean => read.value < confirmedBefore(writes, read);
const overlapping = (writes: readonly Operation[], read: Operation) =>
  writes.filter(({ at, until }) => at < read.until && read.at < until);

function whyOf(writes: readonly Operation[], read: Operation): string {
  if (isStale(writes, read)) {
    return `This read is stale: on a single copy, ${read.value} would have been overwritten before the read started.`;
  }
  const [write] = overlapping(writes, read);
  if (!write) return `It returns ${read.value}, the last value written before the read.`;
  return read.value < write.value
    ? `It started before the write of ${write.value} was acknowledged, so it’s still allowed to return ${read.value}.`
    : `It overlaps the write of ${read.value}, which can take effect before it’s acknowledged.`;
}

function pictureOf(writes: readonly Operation[], reads: readonly Operation[]): PictureOf<'timeline'> {
  const bars = [
    ...writes.map((write) => ({ ...write, name: 'Writer', verb: 'writes' })),
    ...reads.map((read, reader) => ({ ...read, name: readers[reader] as string, verb: 'reads' })),
  ].toSorted((one, other) => one.at - other.at);
  return {
    kind: 'timeline',
    meaning: bars
      .map(({ name, verb, value, at, until }) => `${name} ${verb} ${value}, from time ${at} to ${until}.`)
      .join(' '),
    rows: [
      { id: 'writer', label: 'Writes' },
      ...readers.map((name) => ({ id: name.toLowerCase(), label: `${name} reads` })),
    ],
    spans: bars.map(({ name, value, at, until }, index) => ({
      id: `bar-${index}`,
      row: name.toLowerCase(),
      from: at,
      to: until,
      label: String(value),
    })),
  };
}
