/**
 * Carries the luck of one run over to another. A seed hands out its numbers in order, so a single extra message would
 * shift all later ones. Here each number belongs to its message, timer or request instead.
 */
import { groupBy } from '#base/group-by.ts';
import { hashText, createRandom } from '#base/random.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { MovePlanningContext, RandomPurpose, ScheduleOptions } from '#simulation/simulator/schedule-options.ts';

type Chance = NonNullable<ScheduleOptions<AnyProtocol>['chance']>;

/** The numbers that a run has drawn for one message, timer or request. */
export interface RecordedDraw extends Subject {
  readonly at: number;
  readonly numbers: Partial<Record<RandomPurpose, number>>;
}

interface Subject {
  /** One timer of one node, the requests of one client, or the messages of one kind from one node to another. */
  readonly series: string;
  /** What tells it from others of its series: the message itself, or the number of the request. */
  readonly content: string;
}

/** Leaves the run as its seed makes it, and adds what it draws to `drawn`. */
export function createRecordingChance(names: readonly string[], drawn: RecordedDraw[]): Chance {
  const subjectOf = createSubjects(names);
  return (planning, seeded) => {
    const numbers: RecordedDraw['numbers'] = {};
    drawn.push({ ...subjectOf(planning), at: planning.at, numbers });
    return (purpose) => (numbers[purpose] = seeded());
  };
}

/** Gives everything the luck of its counterpart in `drawn`. What has no counterpart gets numbers made from `seed`. */
export function createReplayingChance(names: readonly string[], drawn: readonly RecordedDraw[], seed: string): Chance {
  const subjectOf = createSubjects(names);
  const byTime = groupBy(drawn, ({ series, at }) => `${series} ${at}`);
  const byContent = groupBy(drawn, ({ series, content }) => `${series} ${content}`);
  const used = new Set<RecordedDraw>();
  const counts = new Map<string, number>();
  return (planning) => {
    const { series, content } = subjectOf(planning);
    const alike = byContent.get(`${series} ${content}`) ?? [];
    const draw =
      byTime.get(`${series} ${planning.at}`)?.shift() ??
      (planning.move.kind === 'fire' ? longestTimerNear(alike, planning) : nearestUnused(alike, planning.at, used));
    if (draw) used.add(draw);
    const count = countUp(counts, series);
    return (purpose) => draw?.numbers[purpose] ?? createRandom(hashText(`${seed} ${series} ${count} ${purpose}`))();
  };
}

/** Nodes go by their names, because a client has another number in a larger cluster. */
function createSubjects(names: readonly string[]): (planning: MovePlanningContext<AnyProtocol>) => Subject {
  const requests = new Map<string, number>();
  return ({ move }) => {
    if ('packet' in move) {
      const { from, to, message } = move.packet;
      return { series: `${names[from]}>${names[to]} ${message.kind}`, content: JSON.stringify(message) };
    }
    if (move.kind === 'fire') return { series: `${names[move.node]} timer ${move.timer}`, content: '' };
    const series = `${'node' in move ? names[move.node] : ''} requests`;
    return { series, content: `${countUp(requests, series)}` };
  };
}

/**
 * Every heartbeat sets an election timer again, and the heartbeats of two runs are seldom in step. Of the times that the
 * timer was set around this moment, the one that counts is the one that was left to run longest.
 */
function longestTimerNear(
  timers: readonly RecordedDraw[],
  { at, least }: MovePlanningContext<AnyProtocol>,
): RecordedDraw | undefined {
  let longest: { readonly draw: RecordedDraw; readonly lasted: number } | undefined;
  for (let index = indexAt(timers, at - least / 2); index < timers.length; index++) {
    const draw = timers[index] as RecordedDraw;
    if (draw.at > at + least / 2) break;
    const lasted = (timers[index + 1]?.at ?? Infinity) - draw.at;
    if (longest === undefined || lasted > longest.lasted) longest = { draw, lasted };
  }
  return longest?.draw;
}

/** So many equal messages are looked at before a moment, and so many after it. */
const NEIGHBOURS = 4;

/** Each is used only once, or else one lost message would be lost with every retry. */
function nearestUnused(
  alike: readonly RecordedDraw[],
  at: number,
  used: ReadonlySet<RecordedDraw>,
): RecordedDraw | undefined {
  const index = indexAt(alike, at);
  return alike
    .slice(Math.max(0, index - NEIGHBOURS), index + NEIGHBOURS)
    .filter((draw) => !used.has(draw))
    .toSorted((one, other) => Math.abs(one.at - at) - Math.abs(other.at - at))[0];
}

/** The position of the first that is not earlier than `at`. */
function indexAt(sorted: readonly RecordedDraw[], at: number): number {
  let low = 0;
  let high = sorted.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((sorted[middle] as RecordedDraw).at < at) low = middle + 1;
    else high = middle;
  }
  return low;
}

function countUp(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}
