/**
 * Lays out each node's recent beliefs as bars on a time axis. Two simultaneous lock holders show up as stacked bars.
 */
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { getNodeRole, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { getNodeCountdown, type LabMoment } from '../moment.ts';

/** `from` and `until` are fractions of the picture's width. */
export interface LeaseBar {
  /** `stopped` means that the node is down or paused, and `left` is the time remaining on its lease or timer. */
  readonly kind: 'inCharge' | 'plain' | 'stopped' | 'left';
  readonly label: string;
  readonly from: number;
  readonly until: number;
}

export interface LeaseBars {
  /** The position of the current time, as a fraction of the picture's width. */
  readonly now: number;
  /** `state` describes what the node currently believes. */
  readonly rows: readonly { readonly node: NodeId; readonly state: string; readonly bars: readonly LeaseBar[] }[];
}

/** The current time is drawn at this fraction of the width, which leaves room for the remainder of a lease. */
const NOW_POSITION = 0.75;
/** No time passes in a run that's played by hand, so its axis shows this many moves instead. */
const VISIBLE_MOVE_COUNT = 16;

export function layOutLeaseBars(moment: LabMoment): LeaseBars {
  const { setUp, run, cursor, world, at } = moment;
  const isMoveAxis = at === 0;
  // On a move axis, history entry `i` starts at `i + 1`, and the latest one is drawn one move wide.
  const now = isMoveAxis ? cursor + 2 : at;
  const maxSpan = isMoveAxis ? VISIBLE_MOVE_COUNT : (setUp.guide.bars?.span ?? 100);
  // Zoom in on a run that has only just started, so that its history fills the picture.
  const visibleSpan = Math.min(maxSpan, now / NOW_POSITION);
  const windowStart = now - NOW_POSITION * visibleSpan;
  const toPosition = (time: number): number =>
    time === now ? NOW_POSITION : Math.max(0, Math.min(1, (time - windowStart) / visibleSpan));
  const snapshots = [{ from: toPosition(isMoveAxis ? now - 1 : now), world }];
  // Walk back through the history until the picture's left edge. Index -1 is the world before the first entry.
  for (let index = cursor; index >= -1 && (snapshots.at(-1)?.from ?? 0) > 0; index--) {
    const historyEntry = run.history()[index];
    snapshots.push({
      from: toPosition(isMoveAxis ? index + 1 : (historyEntry?.at ?? 0)),
      world: run.getStateAt(index).world,
    });
  }
  snapshots.reverse();
  const rows = setUp.order.map((node) => {
    const buildBars = (getState: typeof getBeliefState) =>
      mergeIntoBars(
        snapshots.map((snapshot) => ({ from: snapshot.from, state: getState(setUp, snapshot.world, node) })),
        toPosition(now),
      );
    const countdown = getBeliefState(setUp, world, node) && !isMoveAxis ? getNodeCountdown(moment, node) : null;
    const remainingTimeBars: LeaseBar[] = countdown?.left
      ? [{ kind: 'left', label: '', from: toPosition(now), until: toPosition(now + countdown.left) }]
      : [];
    const state = [
      getNodeRole(setUp.config, world, node) ?? getBeliefState(setUp, world, node)?.label,
      getStoppedState(setUp, world, node)?.label,
    ]
      .filter(Boolean)
      .join(', ');
    return { node, state, bars: [...buildBars(getBeliefState), ...buildBars(getStoppedState), ...remainingTimeBars] };
  });
  return { now: toPosition(now), rows };
}

type BarState = Pick<LeaseBar, 'kind' | 'label'> | null;

/** Returns the guide's label for the node, or else its role. `null` means that there's no bar. */
function getBeliefState({ config, guide, names }: LabConfig, world: World<AnyProtocol>, node: NodeId): BarState {
  const summary = getNodeSummary(config, world, node);
  const state = world.nodes[node];
  const guideLabel = state && guide.bars?.label?.(state, node, names);
  const label = guideLabel === undefined ? getNodeRole(config, world, node) : guideLabel;
  return label ? { kind: summary.isInCharge ? 'inCharge' : 'plain', label } : null;
}

function getStoppedState(_: LabConfig, { nodes }: World<AnyProtocol>, node: NodeId): BarState {
  const status = nodes[node]?.status ?? 'up';
  return status === 'up' ? null : { kind: 'stopped', label: status };
}

/** Merges consecutive equal states into one bar each. A `null` state leaves a gap. */
function mergeIntoBars(
  states: readonly { readonly from: number; readonly state: BarState }[],
  end: number,
): readonly LeaseBar[] {
  const changes = states.filter(({ state }, index) => {
    const previousState = states[index - 1]?.state;
    return index === 0 || state?.label !== previousState?.label || state?.kind !== previousState?.kind;
  });
  return changes.flatMap(({ from, state }, index) =>
    state ? [{ ...state, from, until: changes[index + 1]?.from ?? end }] : [],
  );
}
