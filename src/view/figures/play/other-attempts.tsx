import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import styles from './history.module.css';
import { commonPrefixLength, listAlternativePaths, type PlayState, type MovePath } from '#simulation/puzzles/play.ts';

interface OtherPathsProps {
  readonly play: PlayState;
  readonly onFollow: (path: MovePath) => void;
}

/**
 * Lists the sequences of moves that the learner has tried and left, and the one that continues from here after a step
 * back.
 */
export function OtherAttempts({ play, onFollow }: OtherPathsProps) {
  const paths = listAlternativePaths(play);
  if (paths.length === 0) return null;
  return (
    <Disclosure summary={`Other attempts (${paths.length})`}>
      <ul class={styles.paths}>
        {paths.map((path) => (
          <li key={path.join('-')}>
            <Button onClick={() => onFollow(path)}>{pathWords(path, play)}</Button>
          </li>
        ))}
      </ul>
    </Disclosure>
  );
}

function pathWords(path: MovePath, { replay }: PlayState): string {
  const shared = commonPrefixLength(replay.indexes, path);
  const length = formatCount(path.length, 'move');
  if (shared === replay.indexes.length) return `Continues from here: ${length}`;
  return shared === 0 ? `Different opening: ${length}` : `Branches after move ${shared}: ${length}`;
}
