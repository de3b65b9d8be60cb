import type { Distances, BoardNode, Waits } from '#simulator/board.ts';
import css from './distance-table.module.css';
import { waitsWords } from './target-words.ts';
import { Target } from './target.tsx';

interface DistanceTableProps {
  readonly distances: Distances;
  readonly nodes: readonly BoardNode[];
}

/**
 * How far each node is from every other one, as on the back of a road map. The row of the node in charge stands out,
 * because most waits start there.
 */
export function DistanceTable({ distances: { title, unit, shortNames, rows, waits = [] }, nodes }: DistanceTableProps) {
  const longest = Math.max(1, ...waits.flatMap(({ times }) => times));
  return (
    <table class={css.distances} aria-label={title}>
      <thead>
        <tr>
          <td>{unit}</td>
          {nodes.map(({ name }, node) => (
            <th key={name} scope="col">
              <span aria-hidden="true">{shortNames[node]}</span>
              <span class="hidden-text">{name}</span>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes.map(({ name, summary }, node) => (
          <tr key={name} data-leads={summary.isInCharge}>
            <th scope="row">{name}</th>
            {rows[node]?.map((distance, to) => (
              <td key={to} data-self={to === node}>
                {distance}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      <tfoot>
        {waits.map((each) => (
          <WaitsRow key={each.name} waits={each} unit={unit} longest={longest} />
        ))}
      </tfoot>
    </table>
  );
}

interface WaitsRowProps {
  readonly waits: Waits;
  readonly unit: string;
  /** The time that fills a cell with its bar. */
  readonly longest: number;
}

/** The time of each customer over a small bar, with the median marked. */
function WaitsRow({ waits, unit, longest }: WaitsRowProps) {
  const { name, times, median, isLowerBound } = waits;
  return (
    <tr>
      <th scope="row">
        {name}
        {isLowerBound ? ' ≥' : ' take'}
        <Target words={waitsWords(waits, unit)} />
      </th>
      {times.map((time, node) => (
        <td key={node} data-median={node === median} style={{ '--share': `${(100 * time) / longest}%` }}>
          {node === median && <small>median </small>}
          {time}
        </td>
      ))}
    </tr>
  );
}
