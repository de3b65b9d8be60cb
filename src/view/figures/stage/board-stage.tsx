/** Puts a position on the stage, with a target over each node. */
import { getNodeMarks, type BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardState, MoveHandle } from '#simulation/simulator/board.ts';
import { Wire } from '#view/ui/drawing/wire.tsx';
import { findBendPoint, getCrownPosition, isWireUnobstructed, type NodeSeat } from './board-layout.ts';
import styles from './board.module.css';
import { FlyingMessage } from './flying-message.tsx';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import { ChipTargets, MessageButtons, MessageRoutes, type MessageLayerProps } from './messages.tsx';
import { getPointBetweenNodes, dedupeStageLinks, boxToStyle, getNodeHitBox, type StageLink } from './stage-geometry.ts';
import { Stage, type StageNode } from './stage.tsx';
import { hasMarkedTag } from '#view/figures/board/node-tags.ts';
import { useIsPointing } from './target.tsx';

interface BoardStageProps extends MessageLayerProps {
  readonly before: BoardState | undefined;
  readonly lastMove: MoveHandle | undefined;
  readonly wires: readonly StageLink[];
  readonly marks: BoardMarking | undefined;
}

export function BoardStage(props: BoardStageProps) {
  const { state, seats, wires, marks, controls } = props;
  const { open, toggle } = controls;
  const subject = subjectOf(props);
  const isPointing = useIsPointing();
  const placeOf = (self: number) => (seats[self] as NodeSeat).place;
  const nodes = state.nodes.map((node, self): StageNode => {
    const { place, label } = seats[self] as NodeSeat;
    const isInCharge = node.summary.isInCharge === true && node.status !== 'down';
    return {
      place,
      label,
      status: node.status,
      isInCharge,
      crown: isInCharge ? getCrownPosition(seats[self] as NodeSeat) : null,
      isSubject: self === subject,
      mark: marks && hasMarkedTag(node, getNodeMarks(self, marks)) ? marks.meaning : undefined,
    };
  });
  // A move between two nodes shows as a wire while it's possible.
  const possible = controls.moves.flatMap(({ handles: [one, other] }): readonly StageLink[] =>
    one?.on === 'node' && other?.on === 'node' ? [[one.node, other.node]] : [],
  );
  const used = dedupeStageLinks([
    ...wires,
    ...possible,
    ...state.messages.map(({ from, to }): StageLink => [from, to]),
  ]);
  const trails = [...new Map(state.trails?.map((trail) => [trail.join(), trail])).values()];
  const drawn = new Set(dedupeStageLinks(trails).map(String));
  // The servers of a table stand in one row, where wires between neighbours would look like a chain.
  const hasWire = (link: StageLink): boolean =>
    isWireUnobstructed(link, seats) &&
    !link.every((self) => seats[self]?.isInTable) &&
    !isCutBetween(state, ...link) &&
    !drawn.has(String(link));
  return (
    <>
      <Stage
        nodes={nodes}
        wires={used.filter(hasWire)}
        cuts={(state.cuts ?? []).filter((link) => isWireUnobstructed(link, seats))}
        background={trails.map((link) => (
          <Trail key={link.join()} link={link} seats={seats} />
        ))}
      >
        <MessageRoutes {...props} />
      </Stage>
      <div aria-hidden="true">
        {open !== null && <div class={styles.outside} onClick={() => toggle(null)} />}
        {state.nodes.map(({ name }, self) => (
          <button
            key={self}
            type="button"
            class={styles.node}
            style={boxToStyle(getNodeHitBox(placeOf(self)))}
            tabIndex={-1}
            title={name}
            data-opens={self}
            data-chosen={open === self}
            onClick={() => toggle(self)}
          />
        ))}
        <MessageButtons {...props} />
        <FlyingMessage {...props} />
      </div>
      {isPointing && <ChipTargets {...props} />}
    </>
  );
}

/** An arrow for something that one node has told another. */
function Trail({ link, seats }: { readonly link: StageLink; readonly seats: readonly NodeSeat[] }) {
  const from = (seats[link[0]] as NodeSeat).place;
  const to = (seats[link[1]] as NodeSeat).place;
  const at = findBendPoint(link, seats);
  if (!at) return <Wire from={getPointBetweenNodes(from, to, 0)} tip={getPointBetweenNodes(from, to, 1)} hasArrow />;
  return (
    <>
      <Wire from={getPointBetweenNodes(from, { at, half: 0 }, 0)} tip={at} />
      <Wire from={at} tip={getPointBetweenNodes(to, { at, half: 0 }, 0)} hasArrow />
    </>
  );
}

/** The node at which the last move has happened. */
function subjectOf({ before, lastMove }: BoardStageProps): number | undefined {
  if (lastMove?.on === 'node') return lastMove.node;
  if (lastMove?.on !== 'message' || lastMove.kind === 'drop') return undefined;
  return before?.messages.find(({ key }) => key === lastMove.key)?.to;
}
