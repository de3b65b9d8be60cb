/** Plays a run, and writes down how each of its lanes changes. */
import type { AnyProtocol } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { createLabRun, type RunHistoryEntry } from '../lab-run.ts';
import type { LabConfig } from '../lab-config.ts';
import { isFaultMove } from '#simulation/lab/narration/fault-events.ts';
import type { RunPath } from '../lab-settings.ts';
import { advanceRunTo } from '../start-run.ts';
import type { LabViolation } from '../violations.ts';
import { findNodesInCharge, getTimelineTopic, type LaneState } from './lanes.ts';

/** A moment that can be opened: its time, and how many moves the schedule has made by then. */
export interface TimelineMark {
  readonly at: number;
  readonly steps: number;
}

/** It lasts until the next one of its lane begins. */
export interface LaneSegment extends TimelineMark, LaneState {
  /** What the lab says about the move with which it begins. */
  readonly cause: string | null;
}

export interface ClientRequest {
  /** The name of the node that made it. */
  readonly client: string;
  readonly at: number;
  /** `null` while the client is still waiting. */
  readonly endedAt: number | null;
  readonly hasFailed: boolean;
}

export interface LabTimeline {
  readonly lanes: readonly { readonly name: string; readonly stretches: readonly LaneSegment[] }[];
  /** When a node has taken charge. */
  readonly takeovers: readonly (TimelineMark & { readonly name: string })[];
  readonly faults: readonly TimelineMark[];
  readonly violation: (TimelineMark & Pick<LabViolation, 'invariant' | 'why'>) | null;
  /** How often a node has given up its charge. */
  readonly stepDownCount: number;
  /** How many messages were lost. */
  readonly losses: number;
  readonly requests: readonly ClientRequest[];
  readonly end: World<AnyProtocol>;
}

/** The responses, or their kinds, that end a request without the result that its client wanted. */
const FAILURES: ReadonlySet<unknown> = new Set([
  'gave up',
  'unknown',
  'refused',
  'abort',
  'lost the lock',
  'session expired',
]);

export function recordLabTimeline(setUp: LabConfig, past: RunPath, until: number): LabTimeline {
  const { names, start } = setUp;
  const lanes = getTimelineTopic(setUp).lanes.map((lane) => ({
    ...lane,
    stretches: [{ ...lane.getState(start), at: 0, steps: 0, cause: null }] as LaneSegment[],
  }));
  const crowns: (TimelineMark & { readonly name: string })[] = [];
  const faults: TimelineMark[] = [];
  const requests: ClientRequest[] = [];
  const stepsByCount = [0];
  let before = start;
  let losses = 0;
  const note = ({ at, world, event, move, past: { steps } }: RunHistoryEntry): void => {
    const isFaultGoingOn = isFaultMove(move) && faults.at(-1)?.at === at;
    for (const { getState, stretches } of lanes) {
      extend(stretches, { ...getState(world), at, steps, cause: event?.text ?? null }, isFaultGoingOn);
    }
    const earlier = findNodesInCharge(setUp, before);
    for (const node of findNodesInCharge(setUp, world)) {
      if (!earlier.includes(node)) crowns.push({ at, steps, name: names[node] ?? '' });
    }
    if (isFaultGoingOn) faults.pop();
    if (isFaultMove(move)) faults.push({ at, steps });
    for (const entry of world.history.slice(before.history.length)) {
      requests[entry.operation] = {
        client: names[entry.node] ?? '',
        at: requests[entry.operation]?.at ?? at,
        endedAt: entry.kind === 'returned' ? at : null,
        hasFailed: entry.kind === 'returned' && FAILURES.has(entry.response?.kind ?? entry.response),
      };
    }
    if (move.kind !== 'tick') stepsByCount.push(steps);
    if (move.kind === 'drop') losses++;
    before = world;
  };
  const run = createLabRun(setUp, past, note);
  advanceRunTo(run, until);
  const broken = run.violation();
  return {
    lanes: lanes.map(({ name, stretches }) => ({ name, stretches })),
    takeovers: crowns,
    faults,
    violation: broken && {
      at: broken.at,
      steps: stepsByCount[broken.step] ?? 0,
      invariant: broken.invariant,
      why: broken.why,
    },
    stepDownCount: run.countEvents('losesCharge'),
    losses,
    requests,
    end: run.world(),
  };
}

/** A state that lasts no time is left out, and a state that a split has caused begins with the last of its links. */
function extend(stretches: LaneSegment[], next: LaneSegment, isFaultGoingOn: boolean): void {
  const last = stretches.at(-1);
  if (last?.at === next.at && (last.label !== next.label || isFaultGoingOn)) stretches.pop();
  if (stretches.at(-1)?.label !== next.label) stretches.push(next);
}

export const findSegmentAt = (stretches: readonly LaneSegment[], at: number): LaneSegment | undefined =>
  stretches.findLast((stretch) => stretch.at <= at);

/** A run without faults is opened at its start. */
export const getFirstFaultMark = ({ faults }: LabTimeline): TimelineMark => faults[0] ?? { at: 0, steps: 0 };
