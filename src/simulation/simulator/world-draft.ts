import type { AnyProtocol, NodeId } from './protocol.ts';
import type { FaultBudget, NodeState, Packet, World } from './world.ts';

type Writable<Value> = { -readonly [Key in keyof Value]: Value[Key] };

/**
 * A mutable world for a move to work on. You can reassign its fields until you return the draft as a `World`, but never
 * mutate the objects in them.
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
   * Decrements a budget. An infinite budget stays infinite. An exhausted one stays at 0, because the timed driver
   * ignores budgets.
   */
  spend(kind: keyof FaultBudget): void {
    const remaining = this.budget[kind];
    if (remaining > 0 && remaining < Infinity) this.budget = { ...this.budget, [kind]: remaining - 1 };
  }

  /** Replaces a node with a shallow copy, and returns the copy for the caller to mutate. */
  editNode(id: NodeId): Writable<NodeState<P>> {
    const { status, durable, volatile, timers, clock } = this.nodes[id] as NodeState<P>;
    const node = { status, durable, volatile, timers, clock };
    const nodes = this.nodes.slice();
    nodes[id] = node;
    this.nodes = nodes;
    return node;
  }
}
