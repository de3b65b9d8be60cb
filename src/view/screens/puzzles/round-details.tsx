import { useEffect, useMemo, useState } from 'preact/hooks';
import type { DeckCard, ModuleSummary, ProvenPuzzle } from '#content/compiled.ts';
import type { Source } from '#content/reference/source.ts';
import { gameToRun } from '#view/figures/play/game-to-run.ts';
import { formatLargeCount } from '#view/figures/proof/proof-text.ts';
import { Prose } from '#view/figures/prose.tsx';
import { RunView } from '#view/figures/player/run-view.tsx';
import { useRunPlayer } from '#view/figures/player/use-run-player.ts';
import { hasTimeline } from '#view/figures/timeline/story.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { replayAll, type Replay } from '#simulation/simulator/replay.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { renderHiddenBlank } from '#view/ui/text/markup.tsx';
import { SourceList } from '#view/ui/text/source-list.tsx';
import { ReferenceLinks } from '#view/features/reading/reference-links.tsx';
import page from '#view/features/page/board-page.module.css';
import { getSolutionPath } from '#simulation/puzzles/attempt.ts';
import type { RoundInPlay } from '#simulation/puzzles/round-in-play.ts';
import { explainSolutionPaths, type ExplainedStep } from './explain-paths.ts';
import { LazyDisclosure } from './lazy-disclosure.tsx';
import { ProofSection } from './proof-section.tsx';
import details from './round-details.module.css';
import styles from './puzzle-screen.module.css';
import { PuzzleShareLink } from './share-link.tsx';
import type { PuzzleStageProps } from './stage-props.ts';
import { RunPlayback } from './run-playback.tsx';
import { getRoundTimelineOptions } from './timeline-options.ts';

export interface RoundDetailsProps extends PuzzleStageProps {
  readonly puzzle: ProvenPuzzle;
  readonly module: ModuleSummary | undefined;
  readonly sources: readonly Source[];
}

/** Everything else about a solved round, folded below its lesson: the run, why each step was needed, and the proof. */
export function RoundDetails({ puzzle, module, sources, ...stage }: RoundDetailsProps) {
  const { model, roundInPlay, attempt } = stage;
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
          {wasOpened && <Replays {...stage} />}
          <Whys roundInPlay={roundInPlay} attempt={attempt} />
          <Traps roundInPlay={roundInPlay} />
          <ProofSection round={round} shouldAutoStart={wasOpened && attempt.isClaimed} />
          <Cards ids={puzzle.cards} />
          <p class="quiet">
            Read more in <a href={href(`/learn/${puzzle.module}/${puzzle.section}/`)}>the section of {module?.id}</a>{' '}
            that this puzzle belongs to, or on <a href={href(`/concepts/${puzzle.concept}/`)}>its concept page</a>.
          </p>
          <ReferenceLinks of={{ section: puzzle.section }} />
          {sources.length > 0 && <SourceList sources={sources} />}
          <PuzzleShareLink {...stage} />
          <Button onClick={() => void model.playAgain()}>Play it again</Button>
        </>
      )}
    </LazyDisclosure>
  );
}

/** The player’s own path, and a shortest one if that is shorter. */
function Replays({ model, roundInPlay: { round, game }, attempt }: PuzzleStageProps) {
  const own = attempt.play.replay;
  const shortest = useMemo(() => replayAll(game.system, getSolutionPath(round)).replay, [game, round]);
  const [isOwn, setOwn] = useState(!attempt.isClaimed);
  if (own.moves.length === 0 && shortest.moves.length === 0) return null;
  const isOther = !attempt.isClaimed && shortest.moves.length < own.moves.length;
  const replay = isOwn || shortest.moves.length === 0 ? own : shortest;
  const title = isOwn ? 'Your run' : 'A shortest run';
  return (
    <>
      {isOther && (
        <div class={page.actions} role="group" aria-label="Solution to show">
          <Button isPressed={isOwn} onClick={() => setOwn(true)}>
            Your solution
          </Button>
          <Button isPressed={!isOwn} onClick={() => setOwn(false)}>
            Shortest solution
          </Button>
        </div>
      )}
      {hasTimeline(game) ? (
        <RunPlayback
          key={isOwn}
          {...{ game, title }}
          path={replay.indexes}
          startAtMove={replay.moves.length}
          marks={undefined}
          evidence={round.evidence}
          telling={getRoundTimelineOptions(model.puzzle, round)}
        />
      ) : (
        <Replayed key={isOwn} game={game} replay={replay} title={title} />
      )}
    </>
  );
}

interface ReplayedProps extends Pick<RoundInPlay, 'game'> {
  readonly replay: Replay<unknown, unknown>;
  readonly title: string;
}

function Replayed({ game, replay, title }: ReplayedProps) {
  const run = useMemo(() => gameToRun(game, replay), [game, replay]);
  const player = useRunPlayer(run.events.length, run.events.length);
  return run.events.length === 0 ? null : <RunView run={run} title={title} player={player} isPlayable />;
}

/**
 * What each move was for. The player’s own path is explained if it is as short as the stored one. But what was written
 * about a move is only true in the position in which the stored path makes it, so the rest is told about that other path.
 */
function Whys({ roundInPlay: { round, game }, attempt }: Pick<PuzzleStageProps, 'roundInPlay' | 'attempt'>) {
  const { own, stored } = useMemo(() => {
    const ownPath = attempt.isClaimed ? [] : attempt.play.replay.indexes;
    return explainSolutionPaths(game, round, ownPath);
  }, [game, round]);
  return (
    <>
      {own.length > 0 && <Steps title="Each move explained" steps={own} />}
      {stored.length > 0 && (
        <Steps
          title={own.length > 0 ? 'Another solution, equally short' : 'Shortest solution explained'}
          steps={stored}
        />
      )}
    </>
  );
}

function Steps({ title, steps }: { readonly title: string; readonly steps: readonly ExplainedStep[] }) {
  return (
    <section class="stack">
      <h2>{title}</h2>
      <ol class={styles.whys}>
        {steps.map(({ move, why, reached }, index) => (
          <li key={index}>
            <strong>{move}.</strong> {why !== undefined && <Prose text={why} />}
            {reached.map((part) => (
              <span key={part} class={details.reached}>
                ✓ {part}
              </span>
            ))}
          </li>
        ))}
      </ol>
    </section>
  );
}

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

/** What solving it added to the reviews. */
function Cards({ ids }: { readonly ids: readonly string[] }) {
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
