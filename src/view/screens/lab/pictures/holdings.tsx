import { findFactValue, getNodeRole, getNodeSummary } from '#simulation/lab/guides/guide.ts';
import type { LabMoment } from '#simulation/lab/moment.ts';
import type { FactColumn, NodeSummary } from '#simulation/simulator/node-summary.ts';
import { getTermHue } from '#content/figures/term-hues.ts';
import styles from './pictures.module.css';

/** So many cells of a row are shown, the newest last. */
const MOST_CELLS = 7;
const MOST_CELLS_BESIDE_FACTS = 3;

/**
 * What each node holds. Replicas stand in a table with a column for each fact, and those that hold the same have the
 * same colour. Other nodes hold different things, so each gets a line of its own.
 */
export function HoldingsPicture({ moment, isCompared }: { readonly moment: LabMoment; readonly isCompared: boolean }) {
  const { setUp, world } = moment;
  const { config, names, order, clients, guide } = setUp;
  const nodes = order
    .filter((node) => !isCompared || !clients.includes(node))
    .map((node) => ({ node, summary: getNodeSummary(config, world, node) }));
  if (!isCompared) {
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
  const headings = guide.columns ?? {};
  const columns = Object.keys(headings) as FactColumn[];
  const rowName = nodes.find(({ summary }) => summary.row)?.summary.row?.name;
  const states = nodes.map(({ summary }) =>
    JSON.stringify([columns.map((column) => findFactValue(summary, column)), summary.row?.cells]),
  );
  const groups = [...new Set(states)];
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
            {[...Object.values(headings), ...(rowName ? [rowName] : [])].map((name) => (
              <th key={name} scope="col">
                {name}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map(({ node, summary }, index) => (
            <tr key={node} data-hue={getTermHue(3 + groups.indexOf(states[index] ?? ''))}>
              <th scope="row">{names[node]}</th>
              {columns.map((column) => {
                const value = findFactValue(summary, column);
                return (
                  <td key={column}>
                    {value === undefined ? (
                      '–'
                    ) : (
                      <b key={value} class={styles.value}>
                        {value}
                      </b>
                    )}
                  </td>
                );
              })}
              {rowName && (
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
          {groups.length === 1 ? 'They’re all in the same state.' : `They’re in ${groups.length} different states.`}
        </p>
      )}
    </>
  );
}

function Cells({ summary: { row }, isShort = false }: { readonly summary: NodeSummary; readonly isShort?: boolean }) {
  const cells = row?.cells ?? [];
  if (cells.length === 0) return <>none</>;
  const most = isShort ? MOST_CELLS_BESIDE_FACTS : MOST_CELLS;
  return (
    <>
      {cells.length > most && `${cells.length - most} earlier, then `}
      {cells.slice(-most).map(({ text, tag, mark }, index) => (
        <b key={`${index} ${text} ${tag}`} class={styles.value} data-mark={mark}>
          {text}
          {tag !== undefined && <small> {tag}</small>}
          <span class="hidden-text">{mark ? `, ${mark}; ` : '; '}</span>
        </b>
      ))}
    </>
  );
}
