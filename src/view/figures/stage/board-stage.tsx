/** Puts a position on the stage, with a target over each node. */
import { marksOn, type BoardMarking } from '#view/figures/play/marks.ts';
import type { BoardState, Handle } from '#simulation/simulator/board.ts';
import { Wire } from '#view/ui/drawing/wire.tsx';
import { bendOf, crownOf, isClear, type Seat } from './board-layout.ts';
import styles from './board.module.css';
import { Flight } from './flying-message.tsx';
import { isCutBetween } from '#view/figures/board/describe-messages.ts';
import { ChipTargets, Messages, Routes, type MessagesProps } from './messages.tsx';
import { along, distinctLinks, styleOf, targetOf, type Link } from './stage-geometry.ts';
import { Stage, type StageNode } from './stage.tsx';
import { hasMark } from '#view/figures/board/node-tags.ts';
import { useIsPointing } from './target.tsx';

interface BoardStageProps extends MessagesProps {
  readonly before: BoardState | undefined;
  readonly lastMove: Handle | undefined;
  readonly wires: readonly Link[];
  readonly marks: BoardMarking | undefined;
}

export function BoardStage(props: BoardStageProps) {
  const { state, seats, wires, marks, controls } = props;
  const { open, toggle } = controls;
  const subject = subjectOf(props);
  const isPointing = useIsPointing();
  const placeOf = (self: number) => (seats[self] as Seat).place;
  const nodes = state.nodes.map((node, self): StageNode => {
    const { place, label } = seats[self] as Seat;
    const isInCharge = node.summary.isInCharge === true && node.status !== 'down';
    return {
      place,
      label,
      status: node.status,
      isInCharge,
      crown: isInCharge ? crownOf(seats[self] as Seat) : null,
      isSubject: self === subject,
      mark: marks && hasMark(node, marksOn(self, marks)) ? marks.meaning : undefined,
    };
  });
  // A move between two nodes shows as a wire while it's possible.
  const possible = controls.moves.flatMap(({ handles: [one, other] }): readonly Link[] =>
    one?.on === 'node' && other?.on === 'node' ? [[one.node, other.node]] : [],
  );
  const used = distinctLinks([...wires, ...possible, ...state.messages.map(({ from, to }): Link => [from, to])]);
  const trails = [...new Map(state.trails?.map((trail) => [trail.join(), trail])).values()];
  const drawn = new Set(distinctLinks(trails).map(String));
  // The servers of a table stand in one row, where wires between neighbours would look like a chain.
  const hasWire = (link: Link): boolean =>
    isClear(link, seats) &&
    !link.every((self) => seats[self]?.isInTable) &&
    !isCutBetween(state, ...link) &&
    !drawn.has(String(link));
  return (
    <>
      <Stage
        nodes={nodes}
        wires={used.filter(hasWire)}
        cuts={(state.cuts ?? []).filter((link) => isClear(link, seats))}
        ground={trails.map((link) => (
          <Trail key={link.join()} link={link} seats={seats} />
        ))}
      >
        <Routes {...props} />
      </Stage>
      <div aria-hidden="true">
        {open !== null && <div class={styles.outside} onClick={() => toggle(null)} />}
        {state.nodes.map(({ name }, self) => (
          <button
            key={self}
            type="button"
            class={styles.node}
            style={styleOf(targetOf(placeOf(self)))}
            tabIndex={-1}
            title={name}
            data-opens={self}
            data-chosen={open === self}
            onClick={() => toggle(self)}
          />
        ))}
        <Messages {...props} />
        <Flight {...props} />
      </div>
      {isPointing && <ChipTargets {...props} />}
    </>
  );
}

/** An arrow for something that one node has told another. */
function Trail({ link, seats }: { readonly link: Link; readonly seats: readonly Seat[] }) {
  const from = (seats[link[0]] as Seat).place;
  const to = (seats[link[1]] as Seat).place;
  const at = bendOf(link, seats);
  if (!at) return <Wire from={along(from, to, 0)} tip={along(from, to, 1)} hasArrow />;
  return (
    <>
      <Wire from={along(from, { at, half: 0 }, 0)} tip={at} />
      <Wire from={at} tip={along(to, { at, half: 0 }, 0)} hasArrow />
    </>
  );
}

/** The node at which the last move has happened. */
function subjectOf({ before, lastMove }: BoardStageProps): number | undefined {
  if (lastMove?.on === 'node') return lastMove.node;
  if (lastMove?.on !== 'message' || lastMove.kind === 'drop') return undefined;
  return before?.messages.find(({ key }) => key === lastMove.key)?.to;
}
