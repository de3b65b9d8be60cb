import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './history.module.css';
import { commonPrefixLength, listAlternativePaths, type PlayState, type MovePath } from '#simulation/puzzles/play.ts';

interface OtherAttemptsProps {
  readonly play: PlayState;
  readonly onFollow: (path: MovePath) => void;
}

/**
 * Lists the move sequences that the learner has tried and abandoned, including the one that continues from the current
 * position after an undo.
 */
export function OtherAttempts({ play, onFollow }: OtherAttemptsProps) {
  const paths = listAlternativePaths(play);
  if (paths.length === 0) return null;
  return (
    <Disclosure summary={`Other attempts (${paths.length})`}>
      <ul class={styles.paths}>
        {paths.map((path) => (
          <li key={path.join('-')}>
            <Button onClick={() => onFollow(path)}>{describePath(path, play)}</Button>
          </li>
        ))}
      </ul>
    </Disclosure>
  );
}

function describePath(path: MovePath, { replay }: PlayState): string {
  const sharedMoveCount = commonPrefixLength(replay.indexes, path);
  const lengthText = formatCount(path.length, 'move');
  if (sharedMoveCount === replay.indexes.length) return `Continues from here: ${lengthText}`;
  return sharedMoveCount === 0
    ? `Different opening: ${lengthText}`
    : `Branches after move ${sharedMoveCount}: ${lengthText}`;
}
