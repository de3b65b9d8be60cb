/**
 * Replays one run's random numbers in another run. A seeded generator produces its numbers in sequence, so one extra
 * message would shift all the later ones. Instead, each number is tied to the message, timer or request it was drawn
 * for.
 */
import { groupBy } from '#base/group-by.ts';
import { hashText, createRandom } from '#base/random.ts';
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { MovePlanningContext, RandomPurpose, ScheduleOptions } from '#simulation/simulator/schedule-options.ts';

type RandomSource = NonNullable<ScheduleOptions<AnyProtocol>['createRandomDraw']>;

/** The random numbers that a run drew for one message, timer or request. */
export interface RecordedDraw extends DrawSubject {
  /** The virtual time at which the move was planned. */
  readonly at: number;
  readonly numbers: Partial<Record<RandomPurpose, number>>;
}

/** Identifies the message, timer or request that a draw is for, in a way that can be matched across runs. */
interface DrawSubject {
  /** Identifies one timer on one node, one client's requests, or all messages of one kind from one node to another. */
  readonly series: string;
  /**
   * Distinguishes the subjects in a series: the serialised message, or the request's sequence number. Empty for a
   * timer.
   */
  readonly content: string;
}

/** Appends every draw to `recordedDraws`, without changing the run that the seed produces. */
export function createRecordingChance(names: readonly string[], recordedDraws: RecordedDraw[]): RandomSource {
  const getSubject = createSubjectResolver(names);
  return (planning, seededRandom) => {
    const numbers: RecordedDraw['numbers'] = {};
    recordedDraws.push({ ...getSubject(planning), at: planning.at, numbers });
    return (purpose) => (numbers[purpose] = seededRandom());
  };
}

/**
 * Gives each move the random numbers of its counterpart in `recordedDraws`, or derives them from `seed` if it has none.
 */
export function createReplayingChance(
  names: readonly string[],
  recordedDraws: readonly RecordedDraw[],
  seed: string,
): RandomSource {
  const getSubject = createSubjectResolver(names);
  const drawsByTime = groupBy(recordedDraws, ({ series, at }) => `${series} ${at}`);
  const drawsByContent = groupBy(recordedDraws, ({ series, content }) => `${series} ${content}`);
  const usedDraws = new Set<RecordedDraw>();
  const countsBySeries = new Map<string, number>();
  return (planning) => {
    const { series, content } = getSubject(planning);
    const matchingDraws = drawsByContent.get(`${series} ${content}`) ?? [];
    // Prefer the draw from exactly the same time in the same series. Otherwise, look for a nearby one with the same
    // content.
    const draw =
      drawsByTime.get(`${series} ${planning.at}`)?.shift() ??
      (planning.move.kind === 'fire'
        ? findLongestRunningTimer(matchingDraws, planning)
        : findNearestUnusedDraw(matchingDraws, planning.at, usedDraws));
    if (draw) usedDraws.add(draw);
    const positionInSeries = incrementCount(countsBySeries, series);
    return (purpose) =>
      draw?.numbers[purpose] ?? createRandom(hashText(`${seed} ${series} ${positionInSeries} ${purpose}`))();
  };
}

/** Identifies nodes by name, because a client's node ID is different in a larger cluster. */
function createSubjectResolver(names: readonly string[]): (planning: MovePlanningContext<AnyProtocol>) => DrawSubject {
  const requestCounts = new Map<string, number>();
  return ({ move }) => {
    if ('packet' in move) {
      const { from, to, message } = move.packet;
      return { series: `${names[from]}>${names[to]} ${message.kind}`, content: JSON.stringify(message) };
    }
    if (move.kind === 'fire') return { series: `${names[move.node]} timer ${move.timer}`, content: '' };
    const series = `${'node' in move ? names[move.node] : ''} requests`;
    return { series, content: `${incrementCount(requestCounts, series)}` };
  };
}

/**
 * Picks the recorded draw for a timer that's being set now. Every heartbeat resets an election timer, and two runs'
 * heartbeats are rarely in sync. So among the draws made around this moment (within half the timer's minimum duration),
 * it picks the one whose timer ran longest before being reset.
 */
function findLongestRunningTimer(
  timerDraws: readonly RecordedDraw[],
  { at, minDelay: minDuration }: MovePlanningContext<AnyProtocol>,
): RecordedDraw | undefined {
  let longestTimer: { readonly draw: RecordedDraw; readonly lasted: number } | undefined;
  for (let index = findLowerBound(timerDraws, at - minDuration / 2); index < timerDraws.length; index++) {
    const draw = timerDraws[index] as RecordedDraw;
    if (draw.at > at + minDuration / 2) break;
    const lasted = (timerDraws[index + 1]?.at ?? Infinity) - draw.at;
    if (longestTimer === undefined || lasted > longestTimer.lasted) longestTimer = { draw, lasted };
  }
  return longestTimer?.draw;
}

/** How many identical messages to consider on each side of the target time. */
const SEARCH_RADIUS_DRAWS = 4;

/**
 * Returns the unused draw that's closest to `time`, if there's one within the search radius. Draws aren't reused,
 * because a lost message would then be lost again on every retry.
 */
function findNearestUnusedDraw(
  matchingDraws: readonly RecordedDraw[],
  time: number,
  usedDraws: ReadonlySet<RecordedDraw>,
): RecordedDraw | undefined {
  const index = findLowerBound(matchingDraws, time);
  return matchingDraws
    .slice(Math.max(0, index - SEARCH_RADIUS_DRAWS), index + SEARCH_RADIUS_DRAWS)
    .filter((draw) => !usedDraws.has(draw))
    .toSorted((a, b) => Math.abs(a.at - time) - Math.abs(b.at - time))[0];
}

/** Binary search for the index of the first draw that's at or after `time`. */
function findLowerBound(sortedDraws: readonly RecordedDraw[], time: number): number {
  let low = 0;
  let high = sortedDraws.length;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if ((sortedDraws[middle] as RecordedDraw).at < time) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Adds one to the key's count, and returns the new count. */
function incrementCount(counts: Map<string, number>, key: string): number {
  const count = (counts.get(key) ?? 0) + 1;
  counts.set(key, count);
  return count;
}
