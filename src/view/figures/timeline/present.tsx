import { longRow, nodeSentences, nodeView } from '#figures/stage/node-view.ts';
import { tagsOf, type Hidden, type Tag } from '#figures/stage/tags.ts';
import type { BoardNode, BoardState } from '#simulator/board.ts';
import css from './timeline-board.module.css';
import type { CellRow } from '#simulator/node-summary.ts';
import { unbroken } from './unbroken.ts';

interface PresentProps {
  readonly state: BoardState;
  readonly before?: BoardState | undefined;
  readonly lanes: readonly number[];
  readonly hides: Hidden;
  /** Whether a machine can restart, so that it matters what is on disk. */
  readonly showsDisk: boolean;
}

/** The strip below the lanes, which says what each machine holds now. */
export function Present({ state, before, lanes, hides, showsDisk }: PresentProps) {
  return (
    <div class={css.present} role="group" aria-label="Now">
      <small aria-hidden="true">now</small>
      {lanes.map((self) => {
        const node = state.nodes[self] as BoardNode;
        const view = nodeView(node, before?.nodes[self]);
        const tags = shownTags(node, before?.nodes[self], hides);
        const onDisk = tags.filter(({ isOnDisk }) => showsDisk && isOnDisk);
        return (
          <div key={self} data-machine={self} data-name={node.name} data-status={node.status}>
            <p class="hidden-text">
              {nodeSentences(view)} {longRow(view)} {node.timing !== undefined && `Its request ${node.timing}.`}
            </p>
            <div aria-hidden="true">
              <strong>{node.name}</strong>
              {tags.filter((tag) => !onDisk.includes(tag)).map(tagLine)}
              {onDisk.length > 0 && <i>on disk:</i>}
              {onDisk.map(tagLine)}
            </div>
          </div>
        );
      })}
    </div>
  );
}

/** The past shows how requests lie in time. The role of whoever is in charge is never hidden, because its crown may have scrolled away. */
function shownTags(node: BoardNode, before: BoardNode | undefined, hides: Hidden): readonly Tag[] {
  const tags = tagsOf(node, before, hides, []).filter(({ kind }) => kind !== 'timing');
  if (!node.summary.isInCharge || tags.some(({ kind }) => kind === 'role')) return tags;
  return [...tagsOf(node, before, [], []).filter(({ kind }) => kind === 'role'), ...tags];
}

function tagLine({ kind, name, value = '', row, isNew }: Tag) {
  const hasChanged = row ? row.goneCount > 0 || row.cells.some((cell) => cell.isNew) : isNew;
  return (
    <p key={name} data-tag={kind} data-new={hasChanged}>
      {kind === 'role' || kind === 'trouble' ? <b>{name}</b> : name}
      {row && ':'} <b>{row ? entriesOf(row) : unbroken(value)}</b>
    </p>
  );
}

function entriesOf({ cells }: CellRow) {
  if (cells.length === 0) return 'empty';
  return cells.map(({ text, tag, mark }, index) => {
    const words = unbroken(tag === undefined ? text : `${text} (${tag})`);
    return [index > 0 && ', ', mark === 'removed' ? <s key={index}>{words}</s> : `${words} ${mark ?? ''}`.trim()];
  });
}
