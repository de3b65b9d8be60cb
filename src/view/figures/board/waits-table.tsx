import type { VNode } from 'preact';
import type { NodeDistances, BoardNode, CustomerLatencies } from '#simulation/simulator/board.ts';
import { formatWaitsTarget } from './target-labels.ts';
import { BoardTarget } from './target.tsx';

interface WaitsTableProps {
  readonly distances: NodeDistances;
  readonly nodes: readonly BoardNode[];
}

/** Shows how long the customer at each site waits for each kind of request. */
export function WaitsTable({ distances: { unit, shortNames, waits = [] }, nodes }: WaitsTableProps): VNode {
  if (waits.length === 0) return <p>Once there’s a leader, you’ll see how long the customer at each site waits.</p>;
  const longestTime = Math.max(1, ...waits.flatMap(({ times }) => times));
  return (
    <table aria-label="How long each customer waits">
      <thead>
        <tr>
          <td>{unit}</td>
          {nodes.map(({ name }, nodeIndex) => (
            <th key={name} scope="col">
              <span aria-hidden="true">{shortNames[nodeIndex]}</span>
              <span class="hidden-text">{name}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {waits.map((latencies) => (
          <WaitsRow key={latencies.name} waits={latencies} unit={unit} longest={longestTime} />
        ))}
      </tbody>
    </table>
  );
}

interface WaitsRowProps {
  readonly waits: CustomerLatencies;
  readonly unit: string;
  /** The longest time in the table, which gets a full-width bar. */
  readonly longest: number;
}

/** Shows each customer's waiting time above a small bar, and marks the median. */
function WaitsRow({ waits, unit, longest }: WaitsRowProps) {
  const { name, times, median, isLowerBound } = waits;
  return (
    <tr>
      <th scope="row">
        {name}
        {isLowerBound ? ' ≥' : ' take'}
        <BoardTarget label={formatWaitsTarget(waits, unit)} />
      </th>
      {times.map((time, nodeIndex) => (
        <td key={nodeIndex} data-median={nodeIndex === median} style={{ '--share': `${(100 * time) / longest}%` }}>
          {nodeIndex === median && <small>median </small>}
          {time}
        </td>
      ))}
    </tr>
  );
}
