/** What each node has believed lately, as bars in time. Two holders at once are two bars above each other. */
import type { AnyProtocol, NodeId } from '#simulation/simulator/protocol.ts';
import type { World } from '#simulation/simulator/world.ts';
import { getNodeRole, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabConfig } from '../lab-config.ts';
import { getNodeCountdown, type LabMoment } from '../moment.ts';

/** `from` and `until` are shares of the picture's width. */
export interface LeaseBar {
  readonly kind: 'inCharge' | 'plain' | 'stopped' | 'left';
  readonly label: string;
  readonly from: number;
  readonly until: number;
}

export interface LeaseBars {
  readonly now: number;
  /** `state` says in words what the node believes now. */
  readonly rows: readonly { readonly node: NodeId; readonly state: string; readonly bars: readonly LeaseBar[] }[];
}

/** The present stands here, which leaves room for what is left of a lease. */
const PRESENT = 0.75;
/** A run that is made by hand takes no time, so it is drawn by moves. */
const MOVES_SHOWN = 16;

export function layOutLeaseBars(moment: LabMoment): LeaseBars {
  const { setUp, run, cursor, world, at } = moment;
  const isByMoves = at === 0;
  const now = isByMoves ? cursor + 2 : at;
  const longest = isByMoves ? MOVES_SHOWN : (setUp.guide.bars?.span ?? 100);
  // A young run is drawn larger, so that its past fills the picture.
  const span = Math.min(longest, now / PRESENT);
  const start = now - PRESENT * span;
  const shareOf = (time: number): number => (time === now ? PRESENT : Math.max(0, Math.min(1, (time - start) / span)));
  const worlds = [{ from: shareOf(isByMoves ? now - 1 : now), world }];
  for (let index = cursor; index >= -1 && (worlds.at(-1)?.from ?? 0) > 0; index--) {
    const happening = run.history()[index];
    worlds.push({
      from: shareOf(isByMoves ? index + 1 : (happening?.at ?? 0)),
      world: happening?.world ?? run.worldBeforeHistory(),
    });
  }
  worlds.reverse();
  const rows = setUp.order.map((node) => {
    const barsOf = (stateOf: typeof belief) =>
      joined(
        worlds.map((each) => ({ from: each.from, state: stateOf(setUp, each.world, node) })),
        shareOf(now),
      );
    const countdown = belief(setUp, world, node) && !isByMoves ? getNodeCountdown(moment, node) : null;
    const left: LeaseBar[] = countdown?.left
      ? [{ kind: 'left', label: '', from: shareOf(now), until: shareOf(now + countdown.left) }]
      : [];
    const state = [
      getNodeRole(setUp.config, world, node) ?? belief(setUp, world, node)?.label,
      stop(setUp, world, node)?.label,
    ]
      .filter(Boolean)
      .join(', ');
    return { node, state, bars: [...barsOf(belief), ...barsOf(stop), ...left] };
  });
  return { now: shareOf(now), rows };
}

type State = Pick<LeaseBar, 'kind' | 'label'> | null;

function belief({ config, guide, names }: LabConfig, world: World<AnyProtocol>, node: NodeId): State {
  const summary = getNodeSummary(config, world, node);
  const state = world.nodes[node];
  const own = state && guide.bars?.label?.(state, node, names);
  const label = own === undefined ? getNodeRole(config, world, node) : own;
  return label ? { kind: summary.isInCharge ? 'inCharge' : 'plain', label } : null;
}

function stop(_: LabConfig, { nodes }: World<AnyProtocol>, node: NodeId): State {
  const status = nodes[node]?.status ?? 'up';
  return status === 'up' ? null : { kind: 'stopped', label: status };
}

function joined(states: readonly { readonly from: number; readonly state: State }[], end: number): readonly LeaseBar[] {
  const changes = states.filter(({ state }, index) => {
    const earlier = states[index - 1]?.state;
    return index === 0 || state?.label !== earlier?.label || state?.kind !== earlier?.kind;
  });
  return changes.flatMap(({ from, state }, index) =>
    state ? [{ ...state, from, until: changes[index + 1]?.from ?? end }] : [],
  );
}
