import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ModuleSummary, ProvenPuzzle, PuzzlePages, PuzzleSummary } from '#content/compiled.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import type { Source } from '#content/reference/source.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { focusGoal, RoundGoal } from './play/round-goal.tsx';
import { PlayStage } from './play/play-stage.tsx';
import { PuzzleEnd } from './ending/puzzle-end.tsx';
import { createPuzzleModel, type PuzzleLinkError, type PuzzleModel } from './puzzle-model.ts';
import styles from './puzzle-screen.module.css';
import { RepairRound } from './repair/repair-round.tsx';
import { RoundSituation } from './play/round-situation.tsx';
import { PuzzleStory } from './puzzle-story.tsx';
import { getActionAfterPuzzle } from './puzzle-next-action.ts';
import pageStyles from '#view/features/page/board-page.module.css';

export interface PuzzleData {
  readonly puzzle: ProvenPuzzle;
  readonly module: ModuleSummary | undefined;
  /** All the course's puzzles, from which the next one is chosen. */
  readonly puzzles: readonly PuzzleSummary[];
  readonly pages: Pick<PuzzlePages, 'meanings' | 'sources'>;
}

export const puzzleScreen: Screen<PuzzleData> = {
  isFocused: true,
  load: async ({ puzzle: id = '' }, content) => {
    const [{ puzzles }, { modules }] = await Promise.all([content.puzzles(), content.track()]);
    const summary = puzzles.find((candidate) => candidate.id === id);
    const pages = summary && (await content.modulePuzzles(summary.module));
    const puzzle = pages?.puzzles.find((candidate) => candidate.id === id);
    return (
      pages && puzzle && { puzzle, puzzles, pages, module: modules.find((candidate) => candidate.id === puzzle.module) }
    );
  },
  title: ({ puzzle }) => puzzle.title,
  View: PuzzleView,
};

function PuzzleView({ data }: { readonly data: PuzzleData }) {
  const { puzzle, module, pages } = data;
  const services = useServices();
  const model = useMemo(() => createPuzzleModel(services, puzzle), []);
  const { roundInPlay, attempt, error, linkError, round, isRepairing, arrival } = model.state.value;
  useLoadAndSavePuzzle(model);
  const backLink = useBackLink(puzzle);
  // Only the ending has room for the source list, so citations are only shown there.
  const sources = useMemo(
    () => (attempt?.isSolved ? listCitedSources([puzzle.story, round], pages.sources) : []),
    [attempt?.isSolved, round],
  );
  // Hold back the app's update prompt, which would cover the situation or the verdict. Only do so once the game has
  // loaded, because a game that fails to load may need the update.
  const isLoaded = roundInPlay !== null;
  useEffect(() => (isLoaded ? services.navigation.suppressUpdatePrompt() : undefined), [isLoaded]);
  return (
    <ReferencesProvider sources={sources} meanings={pages.meanings}>
      <StudyFrame
        class={classNames(
          pageStyles.page,
          styles.page,
          isRepairing || attempt?.isSolved ? styles.solved : styles.playing,
        )}
        hue={module?.hue}
        isRestoring={arrival === null}
        header={
          <PageHeader
            title={puzzle.title}
            back={backLink}
            end={attempt && <PuzzleStory model={model} bounds={roundInPlay?.game.bounds ?? []} />}
          />
        }
      >
        {linkError && <Notice>{LINK_ERROR_MESSAGES[linkError]}</Notice>}
        <CurrentStage data={data} model={model} sources={sources} />
        <StorageNotice error={error} onRetry={() => void model.retry()} />
      </StudyFrame>
    </ReferencesProvider>
  );
}

/**
 * Links back to the lesson if the URL has `from=lesson`. That's read in an effect, because a prerendered page can't
 * know its query string.
 */
function useBackLink({ module, section }: ProvenPuzzle): { readonly path: string; readonly name: string } {
  const { navigation } = useServices();
  const [isFromLesson, setFromLesson] = useState(false);
  useEffect(() => setFromLesson(new URLSearchParams(navigation.currentUrl().query).get('from') === 'lesson'), []);
  if (isFromLesson) return { path: `/learn/${module}/${section}/#${SUMMARY_ID}`, name: 'Section' };
  return { path: '/puzzles/', name: 'Puzzles' };
}

const LINK_ERROR_MESSAGES: Readonly<Record<PuzzleLinkError, string>> = {
  stale:
    'This puzzle has changed since the link was made, so its moves no longer lead where they did. They weren’t loaded.',
  broken: 'This link is invalid or incomplete, so its moves weren’t loaded.',
};

interface CurrentStageProps {
  readonly data: PuzzleData;
  readonly model: PuzzleModel;
  readonly sources: readonly Source[];
}

/**
 * Shows whichever stage the puzzle is in: the repair round, an error, a placeholder, the ending or the round in play.
 */
function CurrentStage({ data, model, sources }: CurrentStageProps) {
  const { rows, round, roundInPlay, attempt, gameError, isRepairing } = model.state.value;
  useResetOnStageChange(`${round.id} ${attempt?.isSolved} ${isRepairing}`, Boolean(rows && attempt));
  const { repair } = data.puzzle;
  const { navigation } = useServices();
  const dayOverview = useTodayOverview();
  const getNextAction = () => getActionAfterPuzzle(model, dayOverview, data.puzzles, navigation.currentUrl().query);
  if (isRepairing && repair) return <RepairRound model={model} repair={repair} nextAction={getNextAction()} />;
  if (gameError !== null) return <p>Couldn’t load this puzzle: {gameError}.</p>;
  // There's no board to show until the log has been read. Placeholders reserve its space, to avoid a layout shift.
  if (rows === null || !roundInPlay || !attempt) {
    return (
      <>
        <RoundSituation model={model} />
        <RoundGoal round={round} />
        <div data-diagram="board" />
        <div data-foot="words" />
      </>
    );
  }
  const stageProps = { model, roundInPlay, attempt };
  if (attempt.isSolved) return <PuzzleEnd {...stageProps} {...data} sources={sources} nextAction={getNextAction()} />;
  return <PlayStage key={round.id} {...stageProps} />;
}

/** Treats each new stage like a new page, by scrolling to the top and focusing the goal. */
function useResetOnStageChange(stageKey: string, isReady: boolean): void {
  const isFirstStage = useRef(true);
  useLayoutEffect(() => {
    if (!isReady) return;
    window.scrollTo(0, 0);
    // On the first stage, the puzzle's title keeps the focus.
    if (!isFirstStage.current) focusGoal();
    isFirstStage.current = false;
  }, [stageKey, isReady]);
}

/**
 * Loads the puzzle, and saves the position when the player leaves or the tab is hidden. If the URL fragment holds a
 * shared position, it's opened once and then removed from the URL.
 */
function useLoadAndSavePuzzle(model: PuzzleModel) {
  const { navigation } = useServices();
  const openFragment = (fragment: string) => {
    navigation.rewriteUrl({ fragment: '' });
    void model.load(fragment);
  };
  // Ignore fragments that name an element on this page, such as a citation's link to its source.
  useUrlSync({ onChange: ({ fragment }) => fragment && !document.getElementById(fragment) && openFragment(fragment) });
  useEffect(() => {
    openFragment(navigation.currentUrl().fragment);
    const saveIfHidden = () => document.visibilityState === 'hidden' && model.savePosition();
    document.addEventListener('visibilitychange', saveIfHidden);
    const stopWatching = model.watch();
    return () => {
      document.removeEventListener('visibilitychange', saveIfHidden);
      stopWatching();
    };
  }, []);
}
