import type { BoardNode } from '#simulator/board.ts';
import css from './board.module.css';
import { LogEntryCell, UNSURE } from './log-entry.tsx';
import { logWords } from './target-words.ts';
import { Target } from './target.tsx';

const LEAST_COLUMNS = 2;

/** The logs of all nodes, with a column for each index. */
export function BoardLogs({ nodes }: { readonly nodes: readonly BoardNode[] }) {
  const longest = Math.max(LEAST_COLUMNS, ...nodes.map(({ summary }) => summary.row?.cells.length ?? 0));
  const indexes = Array.from({ length: longest }, (_, index) => index);
  return (
    <table class={css.logs} aria-label="Logs" data-logs>
      <caption>Filled entries were declared committed.</caption>
      <thead>
        <tr>
          <th scope="col">log</th>
          {indexes.map((index) => (
            <th key={index} scope="col">
              entry {index + 1}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {nodes.map((node) => (
          <tr key={node.name}>
            <th scope="row">
              {node.name}
              <Target words={logWords(node)} />
            </th>
            {indexes.map((index) => {
              const cell = node.summary.row?.cells[index];
              const state = cell?.mark === 'committed' ? 'committed' : UNSURE;
              return (
                <td key={index} data-mark={cell?.mark}>
                  {cell && <LogEntryCell key={cell.text} cell={cell} state={state} beginsTerm />}
                </td>
              );
            })}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
