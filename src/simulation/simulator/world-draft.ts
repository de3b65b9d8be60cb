import type { AnyProtocol, NodeId } from './protocol.ts';
import type { FaultBudget, NodeState, Packet, World } from './world.ts';

type Writable<Value> = { -readonly [Key in keyof Value]: Value[Key] };

/**
 * A world that a move is still changing. Until you hand out the draft, you may replace its fields, but never mutate the
 * objects in them.
 */
export class WorldDraft<P extends AnyProtocol> implements World<P> {
  nodes: World<P>['nodes'];
  network: readonly Packet<P>[];
  cuts: World<P>['cuts'];
  budget: FaultBudget;
  requestsMade: readonly number[];
  waiting: World<P>['waiting'];
  history: World<P>['history'];

  constructor({ nodes, network, cuts, budget, requestsMade, waiting, history }: World<P>) {
    this.nodes = nodes;
    this.network = network;
    this.cuts = cuts;
    this.budget = budget;
    this.requestsMade = requestsMade;
    this.waiting = waiting;
    this.history = history;
  }

  /**
   * Takes one from a budget. An infinite budget stays infinite, and one that is used up stays at 0, because the timed
   * driver does not keep to budgets.
   */
  spend(what: keyof FaultBudget): void {
    const left = this.budget[what];
    if (left > 0 && left < Infinity) this.budget = { ...this.budget, [what]: left - 1 };
  }

  /** Replaces a node with a copy, and returns the copy for you to change. */
  changeNode(id: NodeId): Writable<NodeState<P>> {
    const { status, durable, volatile, timers, clock } = this.nodes[id] as NodeState<P>;
    const node = { status, durable, volatile, timers, clock };
    const nodes = this.nodes.slice();
    nodes[id] = node;
    this.nodes = nodes;
    return node;
  }
}
