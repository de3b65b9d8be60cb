import { Fragment, type VNode } from 'preact';
import { groupBy } from '#base/group-by.ts';
import { describeLongRow, describeNodeView, buildNodeView } from '#view/figures/board/node-view.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';
import { buildStripLines, type StripLine, type StripConfig } from './strip-lines.ts';
import styles from './timeline-board.module.css';

interface PresentProps {
  readonly state: BoardState;
  readonly before?: BoardState | undefined;
  readonly lanes: readonly number[];
  /** The strip is as tall as the `longestFacts` need, so that the messages above it don't move. */
  readonly setting: StripConfig & { readonly longestFacts?: readonly (readonly string[])[] };
}

/** The strip below the lanes, which says what each machine holds now. A screen reader gets all its facts. */
export function StateStrip({ state, before, lanes, setting }: PresentProps): VNode {
  return (
    <div class={styles.present} role="group" aria-label="Now">
      {lanes.map((self) => {
        const node = state.nodes[self] as BoardNode;
        const view = buildNodeView(node, before?.nodes[self]);
        return (
          <div key={self} data-machine={self} data-name={node.name} data-status={node.status}>
            <p class="hidden-text">
              {describeNodeView(view)} {describeLongRow(view)}{' '}
              {node.timing !== undefined && `Its request ${node.timing}.`}
            </p>
            <strong aria-hidden="true">{node.name}</strong>
            <div aria-hidden="true">
              {buildStripLines(node, before?.nodes[self], setting).map(({ text, kind, isNew }, index) => (
                <p key={index} data-tag={kind} data-new={isNew}>
                  {text}
                </p>
              ))}
            </div>
            {setting.longestFacts?.[self]?.map((text) => (
              <i key={text} aria-hidden="true" data-room={text} />
            ))}
          </div>
        );
      })}
    </div>
  );
}

/** The same for more machines than fit side by side. Those that are in the same state share a row. */
export function StateStripRows({ state, before, lanes, setting }: PresentProps): VNode {
  const linesOf = (self: number): readonly StripLine[] =>
    buildStripLines(state.nodes[self] as BoardNode, before?.nodes[self], setting);
  const rows = groupBy(lanes, (self) =>
    linesOf(self)
      .map(({ text }) => text)
      .join(),
  );
  return (
    <div class={styles.present} role="group" aria-label="Now" data-rows>
      {[...rows].map(
        ([key, machines]) =>
          key && (
            <p key={key}>
              <strong>{machines.map((self) => state.nodes[self]?.name).join(', ')}</strong>{' '}
              {linesOf(machines[0] as number).map(({ text, kind }, index, lines) => (
                <Fragment key={index}>
                  {index > 0 && (lines[index - 1]?.kind === 'heading' ? ' ' : ' · ')}
                  <span data-tag={kind} data-new={machines.some((self) => linesOf(self)[index]?.isNew)}>
                    {text}
                  </span>
                </Fragment>
              ))}
            </p>
          ),
      )}
    </div>
  );
}
