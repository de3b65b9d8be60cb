import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import { counted } from '#base/counted.ts';
import type { ProvenPuzzle, ProvenRound } from '#content/compiled.ts';
import { OtherPaths } from '#figures/play/other-paths.tsx';
import type { MovePath } from '#puzzles/play.ts';
import { boardMoves } from '#figures/play/run-of-game.ts';
import { boardOfReplay } from '#figures/play/board-of-replay.ts';
import { testOf } from '#puzzles/condition.ts';
import { goalParts, type GoalPart } from '#puzzles/judge.ts';
import { lastState } from '#simulator/replay.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { useShortcuts } from '#ui/controls/shortcuts.ts';
import { useIsSplit } from '#ui/layout/use-media.ts';
import { focusMove, withSelectedMove } from '#figures/stage/move-list.tsx';
import { Prose } from '#figures/prose.tsx';
import { givenMoves, isAtStart } from '#puzzles/attempt.ts';
import { ClaimDialog } from './claim-dialog.tsx';
import { Claiming } from './claiming.tsx';
import { Goal } from './goal.tsx';
import { GoodTry } from './good-try.tsx';
import { Guess } from './guess.tsx';
import { HelpDialog } from './help-dialog.tsx';
import { lastMoveWords } from '#figures/play/last-move-words.ts';
import { ShareLink } from './share-link.tsx';
import type { StageProps } from './stage-props.ts';
import { StartAgain } from './start-again.tsx';
import { useClaim } from './use-claim.ts';
import { useRefutation } from './use-refutation.ts';
import { useRest } from './use-rest.ts';
import styles from './puzzle-screen.module.css';
import page from '#features/page/board-page.module.css';
import { RunHistory } from './run-history.tsx';
import { tellingOf } from './telling.ts';
import { hasTimeline } from '#figures/timeline/story.ts';
import { RoundStage } from './round-stage.tsx';
import { RoundTimeline } from './round-timeline.tsx';

type OpenDialog = 'moves' | 'help' | 'claim' | null;

/** A move that the player asked to be shown, and the moves that had been made by then. */
interface ShownMove {
  readonly after: MovePath;
  readonly index: number;
}

/** The board, with the goal above it and everything else that one may want below, within reach of the thumb. */
export function Playing(stage: StageProps) {
  const { model, roundInPlay, attempt } = stage;
  const { game, round } = roundInPlay;
  const { replay } = attempt.play;
  const [dialog, setDialog] = useState<OpenDialog>(null);
  const [shown, setShown] = useState<ShownMove | null>(null);
  const state = lastState(replay);
  const count = replay.moves.length;
  const countText = countWords(count, givenMoves(roundInPlay, attempt));
  const { claim, refutation } = useRefutation(stage);
  const parts = goalParts(game, round, replay);
  const moves = useMemo(() => boardMoves(game, state, testOf(round.goal, game)), [game, state]);
  const board = useMemo(() => boardOfReplay(game, replay), [game, replay]);
  const { letArrive, undo } = useRest(stage);
  const last = lastMoveWords(game, replay);
  // Once another move has been made or taken back, what was shown no longer applies.
  const next = shown?.after === replay.indexes ? moves.find(({ index }) => index === shown.index) : undefined;
  const showMove = (index: number) => {
    setShown({ after: replay.indexes, index });
    announce(nextWords(game.say(state, game.system.moves(state)[index])));
  };
  // This waits until the dialog has closed, which returns the focus to its own button.
  useEffect(() => {
    if (shown) focusMove(shown.index);
  }, [shown]);
  const { asked, isWatching, watch, button: claimButton, open: openClaim, end: endClaim } = useClaim(stage);
  const isOpening = isAtStart(roundInPlay, attempt);
  const caption = () => {
    if (!model.state.value.hasBegun) return <Guess {...stage} />;
    if (next) return nextWords(next.sentence);
    if (refutation !== null) return <Prose as="p" class={styles.refutation} text={refutation} />;
    if (moves.length === 0) return count === 0 ? DEAD_END : `${last}. ${DEAD_END}`;
    return count > 0 && `${last}.`;
  };
  const onMove = (index: number) => model.apply({ kind: 'move', index });
  const RoundBoard = hasTimeline(game) ? RoundTimeline : RoundStage;
  const isSplit = useIsSplit();
  useSpokenMoves(replay.indexes, { last, countText }, parts, moves.length === 0);
  useShortcuts(asked ? {} : { u: undo, z: undo, h: () => setDialog('help') });
  if (isWatching) return <GoodTry {...stage} onWatched={() => watch(false)} />;
  if (asked) return <Claiming {...stage} claim={asked} onWatch={() => watch(true)} onEnd={endClaim} />;
  const close = () => setDialog(null);
  return (
    <>
      <Goal round={round} rule={isOpening ? undefined : round.rule} parts={parts} canFold={!isOpening} />
      <RoundBoard
        {...stage}
        board={{ ...board, ...(isOpening && { before: undefined }), moves, shown: next?.index, onMove }}
        opening={(isOpening || isSplit) && <Told texts={openingOf(model.puzzle, round)} />}
        caption={caption()}
        letArrive={letArrive}
      />
      {isSplit && !hasTimeline(game) && (
        <aside class={styles.history} aria-label="Messages over time">
          <RunSoFar {...stage} />
        </aside>
      )}
      <div class={page.bottom} data-foot="words">
        <div class={`${page.actions} ${styles.wide}`} data-whole>
          <button type="button" class={styles.count} onClick={() => setDialog('moves')}>
            <b>History</b> <span>{countText}</span>
          </button>
          <Button isOff={count === 0} onClick={undo} shortcut="Z">
            Undo
          </Button>
          <Button onClick={() => setDialog('help')} shortcut="H">
            Hint
          </Button>
          <Button onClick={() => (round.claim ? openClaim() : setDialog('claim'))} elementRef={claimButton}>
            Impossible
          </Button>
        </div>
      </div>
      <MovesDialog {...stage} isOpen={dialog === 'moves'} onClose={close} />
      <HelpDialog {...stage} isOpen={dialog === 'help'} onClose={close} onShowMove={showMove} />
      {round.reasons && (
        <ClaimDialog reasons={round.reasons} isOpen={dialog === 'claim'} onClose={close} onClaim={claim} />
      )}
    </>
  );
}

function openingOf({ intro, story }: ProvenPuzzle, { change, rules }: ProvenRound): readonly string[] {
  const summary = change ?? intro;
  return summary === undefined ? [...story, ...(rules === undefined ? [] : [rules])] : [summary];
}

const DEAD_END = 'No moves left. Undo, get a hint, or declare it impossible.';

const Told = ({ texts }: { readonly texts: readonly string[] }) => (
  <div class={styles.told}>
    {texts.map((text) => (
      <Prose key={text} as="p" text={text} />
    ))}
  </div>
);

const nextWords = (sentence: string): string => `A good next move: ${sentence}.`;

const moveCount = (count: number): string => counted(count, 'move');

/** Once the player has moved, only their own moves are counted. */
const countWords = (count: number, given: number): string =>
  count > 0 && count === given ? `${moveCount(given)} made for you` : moveCount(count - given);

/** Screen readers hear what a move did, which parts of the goal it has reached, and then what they can do next. */
function useSpokenMoves(
  path: MovePath,
  { last, countText }: Readonly<Record<'last' | 'countText', string>>,
  parts: readonly GoalPart[],
  isDeadEnd: boolean,
): void {
  const before = useRef({ path, parts });
  useEffect(() => {
    const known = before.current;
    before.current = { path, parts };
    if (known.path === path) return;
    const reached = parts.filter(({ isReached }, index) => isReached && !known.parts[index]?.isReached);
    const result =
      path.length < known.path.length
        ? [`Back at ${countText}.`]
        : [`${last}.`, ...reached.map(({ text }) => `Reached: ${text}.`)];
    announce(isDeadEnd ? [...result, DEAD_END].join(' ') : withSelectedMove(result.join(' ')));
  }, [path]);
}

const RunSoFar = ({ model, roundInPlay: { game }, attempt }: StageProps) => (
  <RunHistory game={game} replay={attempt.play.replay} telling={tellingOf(model.puzzle)} title="The run so far" />
);

interface MovesDialogProps extends StageProps {
  readonly isOpen: boolean;
  readonly onClose: () => void;
}

/** The moves made so far as messages over time, and the ways back. */
function MovesDialog({ isOpen, onClose, ...stage }: MovesDialogProps) {
  const { model, attempt } = stage;
  return (
    <Dialog title="What happened" isOpen={isOpen} onClose={onClose}>
      <RunSoFar {...stage} />
      <OtherPaths
        play={attempt.play}
        onFollow={(path) => {
          model.apply({ kind: 'follow', path });
          onClose();
        }}
      />
      <StartAgain {...stage} onClose={onClose} />
      <ShareLink {...stage} />
    </Dialog>
  );
}
