import { useEffect, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import type { ModuleSummary, ProvenPuzzle, PuzzlePages, PuzzleSummary } from '#content/compiled.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import type { Source } from '#content/reference/source.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { classNames } from '#view/ui/styles/class-names.ts';
import { Notice } from '#view/ui/layout/notice.tsx';
import { useDay } from '#view/features/day/use-day.ts';
import { listCitedSources } from '#view/features/reading/cited-sources.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { focusGoal, RoundGoal } from './round-goal.tsx';
import { PlayStage } from './play-stage.tsx';
import { PuzzleEnd } from './puzzle-end.tsx';
import { createPuzzleModel, type PuzzleLinkError, type PuzzleModel } from './puzzle-model.ts';
import styles from './puzzle-screen.module.css';
import { RepairRound } from './repair-round.tsx';
import { RoundSituation } from './round-situation.tsx';
import { PuzzleStory } from './puzzle-story.tsx';
import { getActionAfterPuzzle } from './puzzle-next-action.ts';
import page from '#view/features/page/board-page.module.css';

export interface PuzzleData {
  readonly puzzle: ProvenPuzzle;
  readonly module: ModuleSummary | undefined;
  /** All puzzles of the course, of which one is offered next. */
  readonly puzzles: readonly PuzzleSummary[];
  readonly pages: Pick<PuzzlePages, 'meanings' | 'sources'>;
}

export const puzzleScreen: Screen<PuzzleData> = {
  isFocused: true,
  load: async ({ puzzle: id = '' }, content) => {
    const [{ puzzles }, { modules }] = await Promise.all([content.puzzles(), content.track()]);
    const summary = puzzles.find((each) => each.id === id);
    const pages = summary && (await content.puzzlesOf(summary.module));
    const puzzle = pages?.puzzles.find((each) => each.id === id);
    return pages && puzzle && { puzzle, puzzles, pages, module: modules.find((each) => each.id === puzzle.module) };
  },
  title: ({ puzzle }) => puzzle.title,
  View: PuzzleView,
};

function PuzzleView({ data }: { readonly data: PuzzleData }) {
  const { puzzle, module, pages } = data;
  const services = useServices();
  const model = useMemo(() => createPuzzleModel(services, puzzle), []);
  const { roundInPlay, attempt, error, linkError, round, isRepairing } = model.state.value;
  useSharedPosition(model);
  const back = useWayBack(puzzle);
  // Only the end has room for a list of sources, so only there do the texts show the numbers of their sources.
  const sources = useMemo(
    () => (attempt?.isSolved ? listCitedSources([puzzle.story, round], pages.sources) : []),
    [attempt?.isSolved, round],
  );
  // The update prompt would cover the situation or the verdict. A game that fails to load may need that update, though.
  const isLoaded = roundInPlay !== null;
  useEffect(() => (isLoaded ? services.navigation.holdUpdates() : undefined), [isLoaded]);
  return (
    <ReferencesProvider sources={sources} meanings={pages.meanings}>
      <StudyFrame
        class={classNames(page.page, styles.page, (isRepairing || attempt?.isSolved) && styles.solved)}
        hue={module?.hue}
        header={
          <PageHeader
            title={puzzle.title}
            back={back}
            end={attempt && <PuzzleStory model={model} bounds={roundInPlay?.game.bounds ?? []} />}
          />
        }
      >
        {linkError && <Notice>{linkWords[linkError]}</Notice>}
        <Stage data={data} model={model} sources={sources} />
        <StorageNotice error={error} onRetry={() => void model.retry()} />
      </StudyFrame>
    </ReferencesProvider>
  );
}

/** The ending of a section says in its link that the player comes from there. A prerendered page cannot know that. */
function useWayBack({ module, section }: ProvenPuzzle): { readonly path: string; readonly name: string } {
  const { navigation } = useServices();
  const [isFromLesson, setFromLesson] = useState(false);
  useEffect(() => setFromLesson(new URLSearchParams(navigation.currentUrl().query).get('from') === 'lesson'), []);
  if (isFromLesson) return { path: `/learn/${module}/${section}/#${SUMMARY_ID}`, name: 'Lesson' };
  return { path: '/puzzles/', name: 'Puzzles' };
}

const linkWords: Readonly<Record<PuzzleLinkError, string>> = {
  stale:
    'This puzzle has changed since the link was made, so its moves no longer lead where they did. They weren’t loaded.',
  broken: 'This link is invalid or incomplete, so its moves weren’t loaded.',
};

interface StageProps {
  readonly data: PuzzleData;
  readonly model: PuzzleModel;
  readonly sources: readonly Source[];
}

function Stage({ data, model, sources }: StageProps) {
  const { rows, round, roundInPlay, attempt, gameError, isRepairing } = model.state.value;
  useNewStage(`${round.id} ${attempt?.isSolved} ${isRepairing}`, Boolean(rows && attempt));
  const { repair } = data.puzzle;
  const { navigation } = useServices();
  const day = useDay();
  const way = () => getActionAfterPuzzle(model, day, data.puzzles, navigation.currentUrl().query);
  if (isRepairing && repair) return <RepairRound model={model} repair={repair} way={way()} />;
  if (gameError !== null) return <p>Couldn’t load this puzzle: {gameError}.</p>;
  // Until the log has been read, there's no board to show. Its place is kept, so that nothing moves.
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
  const stage = { model, roundInPlay, attempt };
  if (attempt.isSolved) return <PuzzleEnd {...stage} {...data} sources={sources} way={way()} />;
  return <PlayStage key={round.id} {...stage} />;
}

/** Another stage is another page: it begins at its top, and the sentence of its goal gets the focus. */
function useNewStage(stage: string, isReady: boolean): void {
  const isArrival = useRef(true);
  useLayoutEffect(() => {
    if (!isReady) return;
    window.scrollTo(0, 0);
    // On arrival, the title of the puzzle keeps the focus.
    if (!isArrival.current) focusGoal();
    isArrival.current = false;
  }, [stage, isReady]);
}

/** The #hash is a shared position. It is opened once, and then the address is the puzzle's again. */
function useSharedPosition(model: PuzzleModel) {
  const { navigation } = useServices();
  const open = (fragment: string) => {
    navigation.rewriteUrl({ fragment: '' });
    void model.load(fragment);
  };
  // A citation leads to its source on this page.
  useUrlSync({ onChange: ({ fragment }) => fragment && !document.getElementById(fragment) && open(fragment) });
  useEffect(() => {
    open(navigation.currentUrl().fragment);
    const leave = () => document.visibilityState === 'hidden' && model.savePosition();
    document.addEventListener('visibilitychange', leave);
    const stop = model.watch();
    return () => {
      document.removeEventListener('visibilitychange', leave);
      stop();
    };
  }, []);
}
