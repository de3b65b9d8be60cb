/** Plays a run and records how each of its lanes changes over time. */
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { createLabRun, type RunHistoryEntry } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#optional/lab/rules/narration/fault-events.ts';
import type { RunPath } from '../lab-settings.ts';
import { advanceRunTo } from '../start-run.ts';
import type { LabViolation } from '../violations.ts';
import { findNodesInCharge, getTimelineTopic, type LaneState } from './lanes.ts';

/** A moment that the lab can jump to: its virtual time, and the number of scheduled moves made by then. */
export interface TimelineMark {
  readonly at: number;
  readonly steps: number;
}

/** A period in which a lane's state doesn't change. It lasts until the lane's next segment starts. */
export interface LaneSegment extends TimelineMark, LaneState {
  /** The lab's narration of the move that starts the segment. */
  readonly cause: string | null;
}

export interface ClientRequest {
  /** The name of the node that made the request. */
  readonly client: string;
  readonly at: number;
  /** `null` while the client is still waiting. */
  readonly endedAt: number | null;
  readonly hasFailed: boolean;
}

export interface LabTimeline {
  /**
   * `segments` are in chronological order. `name` is `''` for a lane that represents the whole
   * cluster.
   */
  readonly lanes: readonly { readonly name: string; readonly segments: readonly LaneSegment[] }[];
  /** The moments when a node took charge, each with that node's name. */
  readonly takeovers: readonly (TimelineMark & { readonly name: string })[];
  readonly faults: readonly TimelineMark[];
  readonly violation: (TimelineMark & Pick<LabViolation, 'invariant' | 'why'>) | null;
  /** How many times a node stopped being in charge. */
  readonly stepDownCount: number;
  readonly lostMessageCount: number;
  /** Indexed by operation ID. */
  readonly requests: readonly ClientRequest[];
  /** The final world. */
  readonly end: World<AnyProtocol>;
}

/** The responses (or response kinds) that end a request without the result that the client wanted. */
const FAILURE_RESPONSES: ReadonlySet<unknown> = new Set([
  'gave up',
  'unknown',
  'refused',
  'abort',
  'lost the lock',
  'session expired',
]);

/** Replays `path`, lets the run continue until the time `until`, and returns its timeline. */
export function recordLabTimeline(
  labConfig: LabConfig,
  path: RunPath,
  until: number,
  hasTime?: () => boolean,
): LabTimeline {
  const { names, start } = labConfig;
  const lanes = getTimelineTopic(labConfig).lanes.map((lane) => ({
    ...lane,
    segments: [{ ...lane.getState(start), at: 0, steps: 0, cause: null }] as LaneSegment[],
  }));
  const takeovers: (TimelineMark & { readonly name: string })[] = [];
  const faults: TimelineMark[] = [];
  const requests: ClientRequest[] = [];
  /** Maps a move count, which excludes clock ticks, to the number of scheduled moves made by then. */
  const stepsByMoveCount = [0];
  let previousWorld = start;
  let lostMessageCount = 0;
  const recordMove = ({ at, world, event, move, path: { steps } }: RunHistoryEntry): void => {
    // One fault can take several moves at the same time, such as cutting all of a node's links.
    const isSameFault = isFaultMove(move) && faults.at(-1)?.at === at;
    for (const { getState, segments } of lanes) {
      appendSegment(segments, { ...getState(world), at, steps, cause: event?.text ?? null }, isSameFault);
    }
    const previouslyInCharge = findNodesInCharge(labConfig, previousWorld);
    for (const node of findNodesInCharge(labConfig, world)) {
      if (!previouslyInCharge.includes(node)) takeovers.push({ at, steps, name: names[node] ?? '' });
    }
    if (isSameFault) faults.pop();
    if (isFaultMove(move)) faults.push({ at, steps });
    for (const entry of world.history.slice(previousWorld.history.length)) {
      requests[entry.operation] = {
        client: names[entry.node] ?? '',
        at: requests[entry.operation]?.at ?? at,
        endedAt: entry.kind === 'returned' ? at : null,
        hasFailed: entry.kind === 'returned' && FAILURE_RESPONSES.has(entry.response?.kind ?? entry.response),
      };
    }
    if (move.kind !== 'tick') stepsByMoveCount.push(steps);
    if (move.kind === 'drop') lostMessageCount++;
    previousWorld = world;
  };
  const run = createLabRun(labConfig, path, recordMove, hasTime);
  advanceRunTo(run, until, hasTime);
  const violation = run.violation();
  return {
    lanes: lanes.map(({ name, segments }) => ({ name, segments })),
    takeovers,
    faults,
    violation: violation && {
      at: violation.at,
      steps: stepsByMoveCount[violation.step] ?? 0,
      invariant: violation.invariant,
      why: violation.why,
    },
    stepDownCount: run.countEvents('losesCharge'),
    lostMessageCount,
    requests,
    end: run.world(),
  };
}

/**
 * Adds a segment if the label has changed. If the previous segment starts at the same time and has a different label,
 * it would have no length, so it's removed. It's also replaced during a fault that takes several moves, so that the
 * state starts at the fault's last move.
 */
function appendSegment(segments: LaneSegment[], segment: LaneSegment, isSameFault: boolean): void {
  const lastSegment = segments.at(-1);
  if (lastSegment?.at === segment.at && (lastSegment.label !== segment.label || isSameFault)) segments.pop();
  if (segments.at(-1)?.label !== segment.label) segments.push(segment);
}

export const findSegmentAt = (segments: readonly LaneSegment[], time: number): LaneSegment | undefined =>
  segments.findLast((segment) => segment.at <= time);

/** Falls back to the start of the run if it has no faults. */
export const getFirstFaultMark = ({ faults }: LabTimeline): TimelineMark => faults[0] ?? { at: 0, steps: 0 };
