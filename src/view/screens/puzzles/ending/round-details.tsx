import { useEffect, useMemo, useState } from 'preact/hooks';
import type { DeckCard, ModuleSummary, ProvenPuzzle } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import { gameToRun } from '#view/figures/game-replay/game-to-run.ts';
import { formatLargeCount } from '#view/figures/proof/proof-text.ts';
import { Prose } from '#view/figures/prose.tsx';
import { RunView } from '#view/figures/run-player/run-view.tsx';
import { useRunPlayer } from '#view/figures/run-player/use-run-player.ts';
import { hasTimeline } from '#view/figures/timeline/events.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { ReferenceLinks } from '#view/features/reading/reference-links.tsx';
import pageStyles from '#view/features/page/board-page.module.css';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { explainSolutionPaths, type ExplainedStep } from './explain-paths.ts';
import { LazyDisclosure } from './lazy-disclosure.tsx';
import { ProofSection } from './proof-section.tsx';
import detailsStyles from './round-details.module.css';
import styles from '../puzzle-screen.module.css';
import { PuzzleShareLink } from './share-link.tsx';
import type { PuzzleStageProps } from '../stage-props.ts';
import { RunPlayback } from './run-playback.tsx';
import { getRoundTimelineOptions } from '../timeline-options.ts';

export interface RoundDetailsProps extends PuzzleStageProps {
  readonly puzzle: ProvenPuzzle;
  readonly module: ModuleSummary | undefined;
  readonly sources: readonly Source[];
}

/** The rest of a solved round, collapsed below its lesson: the replay, why each move was needed, and the proof. */
export function RoundDetails({ puzzle, module, sources, ...stageProps }: RoundDetailsProps) {
  const { model, roundInPlay, attempt } = stageProps;
  const { round } = roundInPlay;
  return (
    <LazyDisclosure summary="Replay and proof">
      {(wasOpened) => (
        <>
          {round.explanation.slice(round.lesson === undefined ? 1 : 0).map((text) => (
            <Prose key={text} as="p" class="read" text={text} />
          ))}
          {roundInPlay.start.length > 0 && (
            <p class="quiet">
              The runs and the proof below include the {formatLargeCount(roundInPlay.start.length, 'move')} that the
              round opens with.
            </p>
          )}
          {wasOpened && <SolutionReplays {...stageProps} />}
          <MoveExplanations roundInPlay={roundInPlay} attempt={attempt} />
          <Traps roundInPlay={roundInPlay} />
          <ProofSection round={round} shouldAutoStart={wasOpened && attempt.isClaimed} />
          <AddedCards ids={puzzle.cards} />
          <p class="quiet">
            Read more in <a href={href(`/learn/${puzzle.module}/${puzzle.section}/`)}>the section of {module?.id}</a>{' '}
            that this puzzle belongs to, or on <a href={href(`/concepts/${puzzle.concept}/`)}>its concept page</a>.
          </p>
          <ReferenceLinks subject={{ section: puzzle.section }} />
          {sources.length > 0 && <SourceList sources={sources} />}
          <PuzzleShareLink {...stageProps} />
          <Button onClick={() => void model.playAgain()}>Play it again</Button>
        </>
      )}
    </LazyDisclosure>
  );
}

/** Replays the player's own solution, and offers a shortest one too if theirs is longer. */
function SolutionReplays({ model, roundInPlay: { round, game }, attempt }: PuzzleStageProps) {
  const ownReplay = attempt.play.replay;
  const shortestReplay = useMemo(() => replayAll(game.system, getSolutionPath(round)).replay, [game, round]);
  const [showsOwn, setShowsOwn] = useState(!attempt.isClaimed);
  if (ownReplay.moves.length === 0 && shortestReplay.moves.length === 0) return null;
  const hasShorterSolution = !attempt.isClaimed && shortestReplay.moves.length < ownReplay.moves.length;
  const replay = showsOwn || shortestReplay.moves.length === 0 ? ownReplay : shortestReplay;
  const title = showsOwn ? 'Your run' : 'A shortest run';
  return (
    <>
      {hasShorterSolution && (
        <div class={pageStyles.actions} role="group" aria-label="Solution to show">
          <Button isPressed={showsOwn} onClick={() => setShowsOwn(true)}>
            Your solution
          </Button>
          <Button isPressed={!showsOwn} onClick={() => setShowsOwn(false)}>
            Shortest solution
          </Button>
        </div>
      )}
      {hasTimeline(game) ? (
        <RunPlayback
          key={showsOwn}
          {...{ game, title }}
          path={replay.indexes}
          startAtMove={replay.moves.length}
          marks={undefined}
          evidence={round.evidence}
          timelineOptions={getRoundTimelineOptions(model.puzzle, round)}
        />
      ) : (
        <CustomGameReplay key={showsOwn} game={game} replay={replay} title={title} />
      )}
    </>
  );
}

interface CustomGameReplayProps extends Pick<RoundInPlay, 'game'> {
  readonly replay: Replay<unknown, unknown>;
  readonly title: string;
}

function CustomGameReplay({ game, replay, title }: CustomGameReplayProps) {
  const run = useMemo(() => gameToRun(game, replay), [game, replay]);
  const player = useRunPlayer(run.events.length, run.events.length);
  return run.events.length === 0 ? null : <RunView run={run} title={title} player={player} isPlayable />;
}

/**
 * Explains what each move was for. The player's own path is used if it's as short as the stored one. An explanation is
 * only true in the position where the stored path makes that move, so the stored path is shown too if any explanations
 * are left over.
 */
function MoveExplanations({
  roundInPlay: { round, game },
  attempt,
}: Pick<PuzzleStageProps, 'roundInPlay' | 'attempt'>) {
  const { own, stored } = useMemo(() => {
    const ownPath = attempt.isClaimed ? [] : attempt.play.replay.indexes;
    return explainSolutionPaths(game, round, ownPath);
  }, [game, round]);
  return (
    <>
      {own.length > 0 && <ExplainedStepList title="Each move explained" steps={own} />}
      {stored.length > 0 && (
        <ExplainedStepList
          title={own.length > 0 ? 'Another solution, equally short' : 'Shortest solution explained'}
          steps={stored}
        />
      )}
    </>
  );
}

function ExplainedStepList({ title, steps }: { readonly title: string; readonly steps: readonly ExplainedStep[] }) {
  return (
    <section class="stack">
      <h2>{title}</h2>
      <ol class={styles.whys}>
        {steps.map(({ move, why, reached }, index) => (
          <li key={index}>
            <strong>{move}.</strong> {why !== undefined && <Prose text={why} />}
            {reached.map((part) => (
              <span key={part} class={detailsStyles.reached}>
                ✓ {part}
              </span>
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

/** Lists the round's traps: strategies that look promising but are proven to fail. */
function Traps({ roundInPlay: { round } }: { readonly roundInPlay: RoundInPlay }) {
  if (round.traps.length === 0) return null;
  return (
    <section class="stack">
      <h2>What doesn’t work</h2>
      <ul class={styles.whys}>
        {round.traps.map(({ id, text }) => (
          <li key={id}>
            <Prose text={text} />
          </li>
        ))}
      </ul>
    </section>
  );
}

/** Lists the cards that solving the puzzle added to the player's reviews. */
function AddedCards({ ids }: { readonly ids: readonly string[] }) {
  const { content } = useServices();
  const [cards, setCards] = useState<readonly DeckCard[]>([]);
  useEffect(() => {
    const load = async () => {
      const deck = await content.deck().catch(nullIfUnavailable);
      setCards(deck?.cards.filter(({ id }) => ids.includes(id)) ?? []);
    };
    void load();
  }, []);
  if (cards.length === 0) return null;
  return (
    <section class="stack">
      <h2>{formatLargeCount(cards.length, 'card')} added to your reviews</h2>
      <ul class={styles.whys}>
        {cards.map(({ id, prompt }) => (
          <li key={id}>
            <Prose text={prompt} blank={renderHiddenBlank} />
          </li>
        ))}
      </ul>
    </section>
  );
}
