import { shuffle, type Random } from '#base/random.ts';
import type { PictureOf } from '#content/figures/picture.ts';
import { randomIntBetween, sampleUntil } from '../sampling.ts';
import type { DrillLevel } from '#study/assessment/drill-metadata.ts';
import type { DrillFamily } from '../family.ts';

/** A read or write that starts at the time `at` and finishes at `until`. */
interface Operation {
  readonly at: number;
  readonly until: number;
  readonly value: number;
}

/**
 * `first` is the initial value, and each write increments it. `reads` has one read per person, in the order of
 * `readers`.
 */
interface History {
  readonly first: number;
  readonly writes: readonly Operation[];
  readonly reads: readonly Operation[];
}

const readers = ['Ann', 'Ben', 'Eva'];

/** Shows two writes and three reads on a timeline, and asks which read returned a stale value. */
export const linearizableReads: DrillFamily<History> = {
  id: 'linearizable-reads',
  title: 'Which operation breaks linearizability?',

  draw(random, level) {
    const initialValue = randomIntBetween(random, 1, 7);
    const writes = [
      { at: 0, until: 2, value: initialValue + 1 },
      { at: level === 3 ? 4 : 6, until: 8, value: initialValue + 2 },
    ];
    // The stale read is equally likely to start first, second or third.
    const staleStartRank = randomIntBetween(random, 0, readers.length - 1);
    const reads = sampleUntil(
      () => drawReads(random, level, writes),
      (candidates) =>
        candidates.toSorted((a, b) => a.at - b.at).findIndex((read) => isStale(writes, read)) === staleStartRank,
    );
    return { first: initialValue, writes, reads };
  },

  ask({ first: initialValue, writes, reads }) {
    const namedReads = reads.map((read, readerIndex) => ({ ...read, name: readers[readerIndex] as string }));
    const staleRead = namedReads.find((read) => isStale(writes, read)) as (typeof namedReads)[number];
    const missedValue = getLastAcknowledgedValue(writes, staleRead);
    const picture = buildPicture(writes, reads);
    return {
      kind: 'single',
      text: `A value starts at ${initialValue}. Each bar runs from request to response.`,
      prompt: 'Which read breaks linearizability?',
      picture,
      options: namedReads.map((read) => ({
        id: read.name.toLowerCase(),
        text: `${read.name}’s read`,
        isRight: read === staleRead,
        why: explainRead(writes, read),
      })),
      solution: {
        text: `For each read, find the last write that was acknowledged before the read started. ${staleRead.name}’s read started after the write of ${missedValue} was acknowledged, but still returned ${staleRead.value}.`,
        picture: {
          ...picture,
          spans: picture.spans?.map((span) =>
            span.row === staleRead.name.toLowerCase() ? { ...span, tone: 'bad' } : span,
          ),
          lines: writes
            .filter(({ value }) => value === missedValue)
            .map(({ until }) => ({ id: 'acknowledged', at: until, label: `${missedValue} acknowledged` })),
        },
      },
    };
  },
};

/** Returns one stale read and two valid ones, in random order. At level 1, the stale read doesn't overlap a write. */
function drawReads(random: Random, level: DrillLevel, writes: readonly Operation[]): readonly Operation[] {
  const sampleRead = (predicate: (read: Operation) => boolean) =>
    sampleUntil(() => drawRead(random, writes), predicate);
  const hasNoOverlap = (read: Operation) => findOverlappingWrites(writes, read).length === 0;
  const staleRead = sampleRead((read) => isStale(writes, read) && (level > 1 || hasNoOverlap(read)));
  // Of the two valid reads, none overlaps a write at level 1, one does at level 2, and both do at level 3.
  const validReads = sampleUntil(
    () =>
      [level === 1, level < 3].map((mustNotOverlap) =>
        sampleRead((read) => !isStale(writes, read) && hasNoOverlap(read) === mustNotOverlap),
      ),
    // A later read mustn't return an older value than an earlier one, or either of them could be blamed.
    (reads) => reads.every((a) => reads.every((b) => a.until > b.at || a.value <= b.value)),
  );
  return shuffle([staleRead, ...validReads], random);
}

/** Reads start and end at odd times and writes at even times, so it's always clear which came first. */
function drawRead(random: Random, writes: readonly Operation[]): Operation {
  const at = 2 * randomIntBetween(random, 0, 4) + 1;
  const until = Math.min(11, at + 2 * randomIntBetween(random, 1, 2));
  const startedWrites = writes.filter((write) => write.at < until);
  // The read returns the initial value, or that of any write that starts before the read ends.
  return { at, until, value: (startedWrites.at(-1)?.value ?? 0) - randomIntBetween(random, 0, startedWrites.length) };
}

/**
 * Returns the value of the last write that finished before the read started, or 0 (below every real value) if none did.
 */
const getLastAcknowledgedValue = (writes: readonly Operation[], read: Operation): number =>
  writes.findLast(({ until }) => until < read.at)?.value ?? 0;
const isStale = (writes: readonly Operation[], read: Operation): boolean =>
  read.value < getLastAcknowledgedValue(writes, read);
const findOverlappingWrites = (writes: readonly Operation[], read: Operation) =>
  writes.filter(({ at, until }) => at < read.until && read.at < until);

function explainRead(writes: readonly Operation[], read: Operation): string {
  if (isStale(writes, read)) {
    return `This read is stale: on a single copy, ${read.value} would have been overwritten before the read started.`;
  }
  const [write] = findOverlappingWrites(writes, read);
  if (!write) return `It returns ${read.value}, the last value written before the read.`;
  return read.value < write.value
    ? `It started before the write of ${write.value} was acknowledged, so it’s still allowed to return ${read.value}.`
    : `It overlaps the write of ${read.value}, which can take effect before it’s acknowledged.`;
}

function buildPicture(writes: readonly Operation[], reads: readonly Operation[]): PictureOf<'timeline'> {
  const bars = [
    ...writes.map((write) => ({ ...write, name: 'Writer', verb: 'writes' })),
    ...reads.map((read, readerIndex) => ({ ...read, name: readers[readerIndex] as string, verb: 'reads' })),
  ].toSorted((a, b) => a.at - b.at);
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
