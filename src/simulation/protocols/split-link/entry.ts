import type { CatalogEntry } from '#simulation/protocols/kit/catalog-entry.ts';
import {
  findLinearizabilityViolation,
  findReadsAfterWrites,
  describeRegisterAnomalies,
  registerObservations,
} from '#simulation/protocols/kit/families/register-history.ts';
import type { Invariant } from '#simulation/simulator/checkers/invariants.ts';
import { isLinkCut, noFaults, type RunConfig, type World } from '#simulation/simulator/world.ts';
import { primaryNode, secondaryNode, splitLink, type PartitionBehavior, type SplitLink } from './protocol.ts';

/** Whether the link between the replicas is cut. */
export const isPartitioned = (world: Pick<World<SplitLink>, 'cuts'>): boolean =>
  isLinkCut(world, primaryNode, secondaryNode);

const linearizability: Invariant<World<SplitLink>> = {
  name: 'Linearizability',
  violation: findLinearizabilityViolation,
};

/** `alone` is what replica B may do when it can't reach A. */
const defaultOptions: { readonly alone: PartitionBehavior } = { alone: 'refuses' };

export const splitLinkEntry: CatalogEntry<SplitLink> = {
  id: 'split-link',
  name: 'Split link',
  source:
    'Gilbert & Lynch 2002, Brewer’s Conjecture and the Feasibility of Consistent, Available, Partition-Tolerant Web Services',
  brokenRules: { answersAlone: 'A replica that hears nothing from the other answers from its own copy.' },
  options: defaultOptions,
  notes: describeRegisterAnomalies,
  observations: {
    ...registerObservations,
    /** The number of completed reads that started after the other client's write was acknowledged. */
    laterReads: (world) => findReadsAfterWrites(world).length,
    refusals: ({ history }) =>
      history.filter((event) => event.kind === 'returned' && event.response.kind === 'refused').length,
    split: isPartitioned,
    /** Whether both replicas hold the same value. */
    copiesAgree: ({ nodes }) => nodes[primaryNode]?.durable.value === nodes[secondaryNode]?.durable.value,
  },
  example: (broken, _size, overrides) => {
    const { alone } = {
      ...defaultOptions,
      ...(broken === 'answersAlone' && { alone: 'answers' as const }),
      ...overrides,
    };
    const config: RunConfig<SplitLink> = {
      protocol: splitLink({ alone }),
      // Replicas A and B, followed by their clients.
      size: 4,
      budget: { ...noFaults, drops: 1 },
      requests: [
        [],
        [],
        [{ kind: 'write', value: 'x' }, { kind: 'read' }],
        [{ kind: 'read' }, { kind: 'write', value: 'y' }],
      ],
      sheltered: [2, 3],
      comparesHistory: true,
    };
    return {
      config,
      timed: {
        link: { latency: [2, 10], loss: 0, duplication: 0 },
        thinkTime: [5, 30],
        faults: [
          { at: 20, move: { kind: 'cut', between: [primaryNode, secondaryNode] } },
          { at: 120, move: { kind: 'heal', between: [primaryNode, secondaryNode] } },
        ],
      },
      invariants: [linearizability],
      hasSettled: ({ waiting, history }) => waiting.every((operation) => operation === null) && history.length > 0,
    };
  },
};
