import { nodeSentences, nodeView } from '#figures/stage/node-view.ts';
import { tagPhrase, tagsOf, type Hidden, type Tag } from '#figures/stage/tags.ts';
import type { BoardNode, BoardState } from '#simulator/board.ts';
import css from './timeline-board.module.css';

interface PresentProps {
  readonly state: BoardState;
  readonly before: BoardState | undefined;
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
        return (
          <div key={self}>
            <p class="hidden-text">{nodeSentences(nodeView(node, before?.nodes[self]))}</p>
            {shownTags(node, hides).map((tag) => (
              <p key={tag.name} aria-hidden="true" data-tag={tag.kind}>
                <TagWords {...tag} />
                {showsDisk && tag.isOnDisk && ' (on disk)'}
              </p>
            ))}
          </div>
        );
      })}
    </div>
  );
}

/** The role of whoever is in charge is never hidden, because its crown may have scrolled away. */
function shownTags(node: BoardNode, hides: Hidden): readonly Tag[] {
  const tags = tagsOf(node, undefined, hides, []);
  if (!node.summary.isInCharge || tags.some(({ kind }) => kind === 'role')) return tags;
  return [...tagsOf(node, undefined, [], []).filter(({ kind }) => kind === 'role'), ...tags];
}

function TagWords(tag: Tag) {
  const { name = '', row } = tag;
  const value = tagPhrase(tag).slice(name.length);
  if (value === '') return <b>{name}</b>;
  return (
    <>
      {row ? `${name}:` : name}
      <b>{value}</b>
    </>
  );
}
