import { useIsSplit } from '#ui/layout/use-media.ts';
import page from '#features/page/board-page.module.css';
import { Board } from '#figures/stage/board.tsx';
import type { BoardState } from '#simulator/board.ts';
import { Button } from '#ui/controls/button.tsx';
import styles from './puzzle-screen.module.css';
import type { RoundBoardProps } from './round-timeline.tsx';
import { useScenery } from './use-scenery.ts';

/** The board of a game that is written by hand. */
export function RoundStage({ board, opening, caption, letArrive, ...stage }: RoundBoardProps) {
  const scenery = useScenery(stage);
  // Beside the words, the caption stays with the board, and the story with the goal.
  const isSplit = useIsSplit();
  const hasRoom = isBare(board.state);
  const free = board.moves.flatMap(({ index, handles }) =>
    handles.flatMap((handle) => (handle.on === 'board' ? [{ index, verb: handle.verb }] : [])),
  );
  const line = (
    <div class={styles.line}>
      {!hasRoom && !isSplit && opening}
      {caption || <p aria-hidden="true">Tap a machine to see its state and actions.</p>}
      {free.map(({ index, verb }) => (
        <Button key={index} variant={index === board.shown ? 'go' : 'plain'} onClick={() => board.onMove(index)}>
          {verb}
        </Button>
      ))}
      {letArrive && <Button onClick={letArrive}>Deliver the rest</Button>}
    </div>
  );
  return (
    <>
      <div class={page.board} data-diagram="board" data-table="stage">
        <Board {...board} note={hasRoom && !isSplit && opening} scenery={scenery} />
        {isSplit && line}
      </div>
      {isSplit ? opening : line}
    </>
  );
}

/** Whether nothing stands between the nodes. */
const isBare = ({ messages, distances, trails }: BoardState): boolean =>
  messages.length === 0 && distances === undefined && trails === undefined;
