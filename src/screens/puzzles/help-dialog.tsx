import { useEffect, useRef, useState } from 'preact/hooks';
import { plainText } from '#content/markup.ts';
import { Prose } from '#figures/prose.tsx';
import { brokenOff } from '#figures/proof/use-proof.ts';
import { isClaimRight } from '#puzzles/judge.ts';
import { MOST_STATES } from '#puzzles/prove.ts';
import type { WayOutcome } from '#services/simulation/search-service.ts';
import { useServices } from '#services/services.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { pathOf } from './attempt.ts';
import type { PlaceProps } from './place-props.ts';
import styles from './puzzle-screen.module.css';

/** After this time, the search says that it does not know. */
const PATIENCE_MS = 2_000;

interface HelpDialogProps extends PlaceProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
  /** Points at a move on the table, which the player then makes. */
  readonly onShowMove: (index: number) => void;
}

/** Two hints in words, whether the goal is still in reach, and the next move. Each of them counts as a hint. */
export function HelpDialog({ isOpen, onClose, onShowMove, ...place }: HelpDialogProps) {
  const { model, roundInPlay, attempt } = place;
  const { round } = roundInPlay;
  const { answer, isSearching, findWay } = useWay(place);
  const hint = () => {
    const next = round.hints[attempt.hints];
    model.apply({ kind: 'readHint' });
    if (next !== undefined) announce(plainText(next));
  };
  const showMove = async () => {
    const way = await findWay();
    if (way?.kind === 'open' || way?.kind === 'lost') model.apply({ kind: 'useHelp' });
    if (way?.kind !== 'open') return;
    onShowMove(way.next);
    onClose();
  };
  const ask = async () => {
    const way = await findWay();
    if (way?.kind === 'open' || way?.kind === 'lost') model.apply({ kind: 'useHelp' });
  };
  return (
    <Dialog title="Hints" isOpen={isOpen} onClose={onClose}>
      {attempt.hints > 0 && (
        <ol class={styles.whys}>
          {round.hints.slice(0, attempt.hints).map((text, index) => (
            <li key={index}>
              <Prose text={text} />
            </li>
          ))}
        </ol>
      )}
      {answer && <Answer answer={answer} onGoBack={(length) => (model.apply({ kind: 'goBack', length }), onClose())} />}
      <Button isOff={attempt.hints === round.hints.length} onClick={hint}>
        {['Give me a nudge', 'Tell me the idea', 'You have read both hints'][attempt.hints]}
      </Button>
      <Button isOff={isSearching} onClick={() => void ask()}>
        Can I still get there?
      </Button>
      <Button isOff={isSearching} onClick={() => void showMove()}>
        Show me one move
      </Button>
      <p class="quiet">Each of these counts as a hint. A solution without hints counts as clean.</p>
    </Dialog>
  );
}

/** What the search has found, and whether it is still running. A move makes the answer old. */
function useWay({ roundInPlay: { round }, attempt }: PlaceProps) {
  const { searches } = useServices();
  const { indexes } = attempt.play.replay;
  const [answer, setAnswer] = useState<WayOutcome | null>(null);
  const [isSearching, setSearching] = useState(false);
  const latest = useRef(indexes);
  latest.current = indexes;
  useEffect(() => setAnswer(null), [indexes]);
  const findWay = async (): Promise<WayOutcome | null> => {
    const way = known() ?? (await search());
    if (latest.current !== indexes) return null;
    setAnswer(way);
    announce(answerWords(way));
    return way;
  };
  /** What has been proven already needs no search. */
  const known = (): WayOutcome | null => {
    const path = pathOf(round);
    if (isClaimRight(round)) return { kind: 'lost', openUntil: 0 };
    const isOnPath = indexes.every((index, place) => path[place] === index);
    return isOnPath ? { kind: 'open', next: path[indexes.length] ?? 0, left: path.length - indexes.length } : null;
  };
  const search = async (): Promise<WayOutcome> => {
    setSearching(true);
    const patience = new AbortController();
    const { signal } = patience;
    const timer = setTimeout(() => patience.abort(), PATIENCE_MS);
    const question = { system: round.system, goal: round.goal, limit: MOST_STATES, made: indexes };
    const way = await searches.findWay(question, { signal, onProgress: () => undefined }).catch(brokenOff);
    clearTimeout(timer);
    setSearching(false);
    return way;
  };
  return { answer, isSearching, findWay };
}

function Answer({ answer, onGoBack }: { readonly answer: WayOutcome; readonly onGoBack: (length: number) => void }) {
  return (
    <div class={styles.answer}>
      <p>{answerWords(answer)}</p>
      {answer.kind === 'lost' && answer.openUntil > 0 && (
        <Button onClick={() => onGoBack(answer.openUntil)}>Go back to move {answer.openUntil}</Button>
      )}
    </div>
  );
}

function answerWords(answer: WayOutcome): string {
  switch (answer.kind) {
    case 'open':
      return `Yes. The shortest way from here takes ${answer.left} more ${answer.left === 1 ? 'move' : 'moves'}.`;
    case 'lost':
      return answer.openUntil === 0
        ? 'No. It was out of reach before the first move that you made.'
        : `No. You could still reach it after move ${answer.openUntil}, and no longer after the next one.`;
    case 'failed':
      return answer.why;
    default:
      return 'There are too many ways to try them all in two seconds, so this device does not know.';
  }
}
