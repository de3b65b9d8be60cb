import type { ComponentChildren, VNode } from 'preact';
import { describeInbox } from '#view/figures/board-model/describe-messages.ts';
import { describeNodeView, buildNodeView, omitFacts } from '#view/figures/board-model/node-view.ts';
import { hasMarkedTag } from '#view/figures/board-model/node-tags.ts';
import { getNodeMarks, type BoardMarking } from '#view/figures/board-model/marks.ts';
import type { BoardNode, BoardState } from '#simulation/simulator/board.ts';

export interface BoardPositionProps {
  readonly state: BoardState;
  /** The state one move earlier. */
  readonly before?: BoardState | undefined;
  readonly marks?: BoardMarking | undefined;
}

interface NodeItemProps extends BoardPositionProps {
  readonly nodeIndex: number;
  /** The names of facts to leave out of the description, because screen readers find them in the fact table. */
  readonly factNamesInTable?: readonly string[];
  readonly class?: string | undefined;
  readonly style?: Record<string, string>;
  readonly children: ComponentChildren;
}

const markDescriptions = { broken: 'This is where it went wrong. ', safe: 'This is what prevents it. ' } as const;

/** An item in a board's list of nodes. It starts with a description of the node's state for screen readers. */
export function NodeItem({
  nodeIndex,
  state,
  before,
  marks,
  factNamesInTable = [],
  children,
  ...styleProps
}: NodeItemProps): VNode {
  const node = state.nodes[nodeIndex] as BoardNode;
  const meaning = marks && hasMarkedTag(node, getNodeMarks(nodeIndex, marks)) ? marks.meaning : undefined;
  return (
    <li {...styleProps} data-machine={nodeIndex} data-name={node.name} data-status={node.status} data-marked={meaning}>
      <p class="hidden-text">
        {describeNodeView(omitFacts(buildNodeView(node, before?.nodes[nodeIndex]), factNamesInTable))}{' '}
        {node.timing !== undefined && `Its request ${node.timing}. `}
        {meaning && markDescriptions[meaning]}
        {describeInbox(state.messages.filter(({ to }) => to === nodeIndex))}
      </p>
      {children}
    </li>
  );
}
