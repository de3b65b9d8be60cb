import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import { isArticle } from '#content/lessons/lesson.ts';
import { SUMMARY_ID } from '#content/lessons/summary.ts';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { QuestionBanner } from '#view/features/questions/question-banner.tsx';
import { ReferencesProvider } from '#view/features/reading/references-provider.tsx';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { useServices } from '#device/services/services.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { onReturnOrDayChange } from '#device/services/device/return-or-day-change.ts';
import { loadFigures } from './article/load-figures.ts';
import { BookmarkButton } from './bookmark-button.tsx';
import { useBookmarks } from './bookmarks.tsx';
import { CardFromSelection } from './card-from-selection.tsx';
import { LessonEnd } from './lesson-end.tsx';
import { createLessonModel, type LessonModel } from './lesson-model.ts';
import {
  loadLesson,
  findMovedBlockPath,
  findFragmentPosition,
  getSummaryPath,
  type LessonData,
} from './lesson-positions.ts';
import styles from './lesson-screen.module.css';
import { hasLessonEnded, isExtraStep, isInArticle } from './lesson-state.ts';
import { OnePageButton } from './one-page-button.tsx';
import { RecallPrompts } from './recall-prompts.tsx';
import { StepBar } from './step-bar.tsx';
import type { StepNavigation } from './step/step-frame.tsx';
import { prepareStep, StepView } from './step/step-view.tsx';
import { ShareSummaryButton } from './summary-screen.tsx';
import { useStepNavigation } from './use-step-navigation.ts';
import { useStepFocus } from './use-step-focus.ts';

const loadQuestions = async () => (await import('./section-questions.tsx')).SectionQuestions;
const loadArticle = async () => (await import('./article/article.tsx')).Article;
const loadOnePage = async () => (await import('./one-page.tsx')).OnePage;
const loadPrintedSection = async () => (await import('#view/features/print/printed-reading.tsx')).PrintedSection;

const NO_SOURCES = [] as const;

export const lessonScreen: Screen<LessonData> = {
  isFocused: true,
  load: async (params, content) => {
    const data = await loadLesson(params, content);
    if (!data || !isArticle(data.section)) return data;
    const [withFigures] = await Promise.all([loadFigures(data, content), preloadComponent(loadArticle)]);
    return withFigures;
  },
  title: ({ section }) => section.title,
  View: LessonView,
};

function LessonView({ data }: { readonly data: LessonData }) {
  const services = useServices();
  const { navigation } = services;
  const { content, section } = data;
  const model = useMemo(() => createLessonModel(services, content, section), []);
  const { at, error, onePageAt } = model.state.value;
  const step = model.step.value;
  const isOnePage = onePageAt !== null;
  const isReading = isInArticle(model.state.value);
  const page = useRef<HTMLDivElement>(null);
  useStepFocus(model, page);
  useLessonAddress(model);
  usePreparedSteps(model);
  useEffect(() => onReturnOrDayChange(model.hideOldAnswer), []);
  // We do not ask the learner to reload in the middle of a card, or while something cannot be saved.
  const isHeld = error !== null || at === 'cards';
  useEffect(() => (isHeld ? navigation.holdUpdates() : undefined), [isHeld]);

  const turnPage = (move: () => void) => {
    // Otherwise the next step would open at the footnote or paragraph that the address names.
    navigation.rewriteUrl({ fragment: '' });
    move();
  };
  const exits = useStepNavigation(model, turnPage);

  const title = useTitle(model);
  const bookmarks = useBookmarks(isReading ? 0 : at);
  const question = isOnePage ? undefined : content.questions.find(({ id }) => id === step?.question);
  // The focus goes to the words of the step, which stand below the question.
  useEffect(() => {
    if (question) announce(question.text);
  }, [question]);
  const isAtEnd = at === 'end' && !isOnePage;
  return (
    <>
      <StudyFrame
        class={styles.lesson}
        hue={content.module.hue}
        isLong={isOnePage || isReading}
        elementRef={page}
        header={
          <PageHeader
            isHeading={false}
            title={isReading ? content.module.title : title}
            back={{ path: `/learn/${content.module.id}/`, name: content.module.title }}
            end={
              <>
                {step && !isOnePage && !isReading && <OnePageButton model={model} />}
                {isAtEnd ? (
                  <ShareSummaryButton section={section} />
                ) : (
                  <BookmarkButton {...{ section, model, bookmarks }} />
                )}
              </>
            }
          />
        }
        progress={!isOnePage && !isArticle(section) && <StepBar model={model} turnPage={turnPage} />}
      >
        {question && (
          <div class={styles.question}>
            <QuestionBanner question={question} />
          </div>
        )}

        {isOnePage || isReading ? (
          <Deferred load={isReading ? loadArticle : loadOnePage} props={{ ...data, model, bookmarks, turnPage }} />
        ) : (
          <OpenPlace {...data} {...{ model, exits }} />
        )}

        {(step || isOnePage) && <CardFromSelection module={content.module.id} section={section.id} />}
        <StorageNotice error={error} onRetry={() => void model.retry()} />
      </StudyFrame>
      <PrintOnly load={loadPrintedSection} props={{ content, section }} />
    </>
  );
}

/** Opens what the address names, also in the section to which it has moved, and gives the ending its address. */
function useLessonAddress(model: LessonModel): void {
  const { content, navigation } = useServices();
  const { section, at, isLoaded, onePageAt } = model.state.value;
  useEffect(() => {
    const { fragment } = navigation.currentUrl();
    void model.load(fragment);
    void findMovedBlockPath(content, section, fragment).then((path) => {
      if (path !== null && navigation.currentUrl().fragment === fragment) navigation.replace(path);
    });
    return model.followLog();
  }, []);
  useUrlSync({
    onChange: ({ fragment }) => {
      // The browser cannot scroll to a block that is still folded.
      if (!document.getElementById(fragment)) {
        requestAnimationFrame(() => document.getElementById(fragment)?.scrollIntoView({ block: 'center' }));
      }
      model.showBlock(fragment);
    },
  });
  useLayoutEffect(() => {
    if (!isLoaded || onePageAt !== null) return;
    const { fragment } = navigation.currentUrl();
    if (at === 'end' && !hasLessonEnded(model.state.value)) navigation.replace(getSummaryPath(section));
    else if (at === 'end' && fragment === '') navigation.rewriteUrl({ fragment: SUMMARY_ID });
    else if (at !== 'end' && findFragmentPosition(model.state.value, fragment) === 'end') {
      navigation.rewriteUrl({ fragment: '' });
    }
  }, [at, isLoaded, onePageAt]);
}

/** In the round of the missed steps, the title says how far that is, to a listener too. */
function useTitle({ state }: LessonModel): string {
  const { section, at, repeated, onePageAt } = state.value;
  const inRound = onePageAt === null ? repeated.findIndex((index) => index === at) : -1;
  const roundTitle = inRound < 0 ? undefined : `Retry: ${inRound + 1} of ${repeated.length}`;
  useEffect(() => void (roundTitle && announce(roundTitle)), [roundTitle]);
  return (
    roundTitle ?? (isExtraStep(section, at) && onePageAt === null ? section.extraTitle : undefined) ?? section.title
  );
}

/** While the reader is at one place, loads and works out what the next one needs. */
function usePreparedSteps({ state }: LessonModel): void {
  const { section, at, hasQuestions, isLoaded } = state.value;
  useEffect(() => {
    // On a slow network, the code of a board would hold up what the first step still needs.
    if (!isLoaded) return;
    // If something cannot be loaded now, its step tries again when it is shown.
    if (typeof at === 'number') {
      for (const step of section.steps.slice(at, at + 2)) prepareStep(section, step).catch(() => {});
    } else if (hasQuestions) preloadComponent(loadQuestions).catch(() => {});
  }, [at, isLoaded]);
}

interface OpenPlaceProps extends LessonData {
  readonly model: LessonModel;
  readonly exits: StepNavigation;
}

function OpenPlace(props: OpenPlaceProps) {
  const { content, section, model, exits } = props;
  const { at } = model.state.value;
  const step = model.step.value;
  if (step) {
    return (
      // A step has no room for the numbers of its sources, which the one page shows.
      <ReferencesProvider sources={NO_SOURCES} meanings={content.meanings}>
        <h1 class="hidden-text">{section.title}</h1>
        <StepView key={step.id} step={step} model={model} exits={exits} />
      </ReferencesProvider>
    );
  }
  if (at === 'cards') return <RecallPrompts section={section} model={model} />;
  if (at === 'questions' && content.bank) {
    return <Deferred load={loadQuestions} props={{ bank: content.bank, model }} />;
  }
  return hasLessonEnded(model.state.value) && <LessonEnd {...props} />;
}
