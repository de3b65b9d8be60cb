import { findFactValue, getNodeRole, getNodeSummary } from '#optional/lab/rules/guides/guide.ts';
import type { LabMoment } from '#optional/lab/rules/moment.ts';
import type { FactColumn, NodeSummary } from '#simulation/simulator/node-summary.ts';
import { getTermHue } from '#content/figures/term-hues.ts';
import styles from './pictures.module.css';

/**
 * A node's row is a list of cells, such as its log. Only this many of the newest cells are shown, with the newest last.
 */
const MAX_CELLS = 7;
const MAX_CELLS_BESIDE_FACTS = 3;

/**
 * Shows the data that each node holds. If `showsReplicas` is set, the nodes are shown in a table with a column per
 * fact, and those in the same state share a colour. Otherwise, the nodes hold different kinds of data, so each
 * gets its own line.
 */
export function HoldingsPicture({
  moment,
  showsReplicas,
}: {
  readonly moment: LabMoment;
  readonly showsReplicas: boolean;
}) {
  const { setUp, world } = moment;
  const { config, names, order, clients, guide } = setUp;
  const nodes = order
    .filter((node) => !showsReplicas || !clients.includes(node))
    .map((node) => ({ node, summary: getNodeSummary(config, world, node) }));
  if (!showsReplicas) {
    return (
      <dl class={styles.holdings}>
        {nodes.map(({ node, summary }) => (
          <div key={node}>
            <dt>{names[node]}</dt>
            <dd>
              {summary.facts?.map(({ name, value }) => (
                <span key={name}>
                  {name}{' '}
                  <b key={value} class={styles.value}>
                    {value}
                  </b>{' '}
                </span>
              ))}
              {summary.row && (
                <span>
                  {summary.row.name} <Cells summary={summary} isShort />
                </span>
              )}
              {!summary.row && !summary.facts?.length && (
                <span>{getNodeRole(config, world, node) ?? 'holds nothing'}</span>
              )}
            </dd>
          </div>
        ))}
      </dl>
    );
  }
  const { columns = {}, extraColumn } = guide;
  const cellsHeading = nodes.find(({ summary }) => summary.row)?.summary.row?.name;
  const headings = [...Object.values(columns), extraColumn?.heading, cellsHeading].filter(Boolean);
  const values = nodes.map(({ node, summary }) => {
    const facts = (Object.keys(columns) as FactColumn[]).map((column) => findFactValue(summary, column));
    const nodeState = world.nodes[node];
    return extraColumn && nodeState ? [...facts, extraColumn.getValue(nodeState)] : facts;
  });
  const states = nodes.map(({ summary }, index) => JSON.stringify([values[index], summary.row?.cells]));
  const distinctStates = [...new Set(states)];
  return (
    <>
      <table
        class={styles.replicas}
        aria-label="The replicas"
        data-pair={nodes.length < 3}
        style={{ '--rows': nodes.length }}
      >
        <thead>
          <tr>
            <th scope="col">
              <span class="hidden-text">Replica</span>
            </th>
            {headings.map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ node, summary }, index) => (
            // The offset of 3 starts the cycle of colours at indigo.
            <tr key={node} data-hue={getTermHue(3 + distinctStates.indexOf(states[index] ?? ''))}>
              <th scope="row">{names[node]}</th>
              {values[index]?.map((value, column) => (
                <td key={headings[column]}>
                  {value === undefined ? (
                    '–'
                  ) : (
                    <b key={value} class={styles.value}>
                      {value}
                    </b>
                  )}
                </td>
              ))}
              {cellsHeading && (
                <td>
                  <Cells summary={summary} />
                </td>
              )}
            </tr>
          ))}
        </tbody>
      </table>
      {nodes.length > 1 && (
        <p class={styles.legend}>
          {distinctStates.length === 1
            ? 'The table’s rows all match.'
            : `The table shows ${distinctStates.length} different states.`}
        </p>
      )}
    </>
  );
}

function Cells({ summary: { row }, isShort = false }: { readonly summary: NodeSummary; readonly isShort?: boolean }) {
  const cells = row?.cells ?? [];
  if (cells.length === 0) return <>none</>;
  const maxCells = isShort ? MAX_CELLS_BESIDE_FACTS : MAX_CELLS;
  return (
    <>
      {cells.length > maxCells && `${cells.length - maxCells} earlier, then `}
      {cells.slice(-maxCells).map(({ text, tag, mark }, index) => (
        <b key={`${index} ${text} ${tag}`} class={styles.value} data-mark={mark}>
          {text}
          {tag !== undefined && <small> {tag}</small>}
          <span class="hidden-text">{mark ? `, ${mark}; ` : '; '}</span>
        </b>
      ))}
    </>
  );
}
