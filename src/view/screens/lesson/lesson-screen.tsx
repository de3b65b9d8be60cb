import { useEffect, useLayoutEffect, useMemo, useRef } from 'preact/hooks';
import type { VNode } from 'preact';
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
import { onReturnOrDayChange } from '#device/services/browser/return-or-day-change.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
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
  ONE_PAGE_ID,
  type LessonData,
} from './lesson-positions.ts';
import styles from './lesson-screen.module.css';
import { hasLessonEnded, isExtraStep, isInArticle, hasOpenQuestion } from './lesson-state.ts';
import { RecallPrompts } from './recall-prompts.tsx';
import { StepBar } from './step-bar.tsx';
import type { StepNavigation } from './step/step-frame.tsx';
import { prepareStep, StepView } from './step/step-view.tsx';
import { ShareSummaryButton } from './summary-screen.tsx';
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
    const [dataWithFigures] = await Promise.all([loadFigures(data, content), preloadComponent(loadArticle)]);
    return dataWithFigures;
  },
  title: ({ section }) => section.title,
  View: LessonView,
};

function LessonView({ data }: { readonly data: LessonData }) {
  const services = useServices();
  const { navigation } = services;
  const { content, section } = data;
  const model = useMemo(() => createLessonModel(services, content, section), []);
  const { at: position, error, onePageAt, isLoaded } = model.state.value;
  const step = model.step.value;
  const isOnePage = onePageAt !== null;
  const isReadingArticle = isInArticle(model.state.value);
  const pageRef = useRef<HTMLDivElement>(null);
  useStepFocus(model, pageRef);
  useLessonUrl(model);
  useStepPreloading(model);
  useEffect(() => onReturnOrDayChange(model.hideStaleAnswer), []);
  // Don't ask the learner to reload for an update during the recall prompts, or while a write is failing.
  const shouldHoldUpdates = error !== null || position === 'cards';
  useEffect(() => (shouldHoldUpdates ? navigation.suppressUpdatePrompt() : undefined), [shouldHoldUpdates]);

  const turnPage = (navigate: () => void) => {
    // Clear the fragment, or the next step would open at the footnote or paragraph that it points to.
    navigation.rewriteUrl({ fragment: '' });
    navigate();
  };
  const exits = useStepNavigation(model, turnPage);

  const title = useLessonTitle(model);
  // In an article, the position changes with scrolling, which mustn't cancel bookmarking. So pass a constant there.
  const bookmarks = useBookmarks(isReadingArticle ? 0 : position);
  const question = isOnePage ? undefined : content.questions.find(({ id }) => id === step?.question);
  // The focus goes to the step's text, which is below the question banner, so announce the question separately.
  useEffect(() => {
    if (question) announce(question.text);
  }, [question]);
  const isAtEnd = position === 'end' && !isOnePage;
  return (
    <>
      <StudyFrame
        class={styles.lesson}
        hue={content.module.hue}
        isLong={isOnePage || isReadingArticle}
        // An article's notes change its height, so it can't scroll to its place without them.
        isRestoring={!isLoaded || (isReadingArticle && !bookmarks.isLoaded)}
        elementRef={pageRef}
        header={
          <PageHeader
            isHeading={false}
            title={isReadingArticle ? content.module.title : title}
            back={{ path: `/learn/${content.module.id}/`, name: content.module.title }}
            end={
              <>
                {step && !isOnePage && !isReadingArticle && <OnePageButton model={model} />}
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

        {isOnePage || isReadingArticle ? (
          <Deferred
            load={isReadingArticle ? loadArticle : loadOnePage}
            props={{ ...data, model, bookmarks, turnPage }}
          />
        ) : (
          <CurrentPositionView {...data} {...{ model, exits }} />
        )}

        {(step || isOnePage) && <CardFromSelection module={content.module.id} section={section.id} />}
        <StorageNotice error={error} onRetry={() => void model.retry()} />
      </StudyFrame>
      <PrintOnly load={loadPrintedSection} props={{ content, section }} />
    </>
  );
}

/**
 * Loads the lesson, and keeps it in sync with the URL. Opens the fragment's target, redirects if that target has moved
 * to another section, and gives the wrap-up its own fragment.
 */
function useLessonUrl(model: LessonModel): void {
  const { content, navigation } = useServices();
  const { section, at: position, isLoaded, onePageAt } = model.state.value;
  useEffect(() => {
    const { fragment } = navigation.currentUrl();
    void model.load(fragment);
    void findMovedBlockPath(content, section, fragment).then((path) => {
      if (path !== null && navigation.currentUrl().fragment === fragment) navigation.replace(path);
    });
    return model.watchLog();
  }, []);
  useUrlSync({
    onChange: ({ fragment }) => {
      // The browser can't scroll to a block that isn't rendered yet, so scroll to it on the next frame.
      if (!document.getElementById(fragment)) {
        requestAnimationFrame(() => document.getElementById(fragment)?.scrollIntoView({ block: 'center' }));
      }
      model.followFragment(fragment);
    },
  });
  useLayoutEffect(() => {
    if (!isLoaded || onePageAt !== null) return;
    const { fragment } = navigation.currentUrl();
    // A learner who hasn't finished or skipped the section gets its standalone summary page instead of the wrap-up.
    if (position === 'end' && !hasLessonEnded(model.state.value)) navigation.replace(getSummaryPath(section));
    else if (position === 'end' && fragment === '') navigation.rewriteUrl({ fragment: SUMMARY_ID });
    else if (position !== 'end' && findFragmentPosition(model.state.value, fragment) === 'end') {
      navigation.rewriteUrl({ fragment: '' });
    }
  }, [position, isLoaded, onePageAt]);
}

/**
 * Returns the header's title: the progress during a retry round, the extra steps' title during those, and otherwise the
 * section's title. The retry progress is also announced to screen readers.
 */
function useLessonTitle({ state }: LessonModel): string {
  const { section, at: position, repeated: retryIndexes, onePageAt } = state.value;
  const retryIndex = onePageAt === null ? retryIndexes.findIndex((index) => index === position) : -1;
  const retryTitle = retryIndex < 0 ? undefined : `Retry: ${retryIndex + 1} of ${retryIndexes.length}`;
  useEffect(() => {
    if (retryTitle) announce(retryTitle);
  }, [retryTitle]);
  return (
    retryTitle ??
    (isExtraStep(section, position) && onePageAt === null ? section.extraTitle : undefined) ??
    section.title
  );
}

/** Preloads and precomputes what the current and next steps need. After the steps, preloads the quiz. */
function useStepPreloading({ state }: LessonModel): void {
  const { section, at: position, hasQuestions, isLoaded } = state.value;
  useEffect(() => {
    // Wait for the log, because on a slow network, downloading a board's code would hold up what the first step needs.
    if (!isLoaded) return;
    // Preload failures are ignored, because a step tries again when it's shown.
    if (typeof position === 'number') {
      for (const step of section.steps.slice(position, position + 2)) prepareStep(section, step).catch(() => {});
    } else if (hasQuestions) preloadComponent(loadQuestions).catch(() => {});
  }, [position, isLoaded]);
}

interface CurrentPositionViewProps extends LessonData {
  readonly model: LessonModel;
  readonly exits: StepNavigation;
}

/** Renders the view for the learner's position: a step, the recall prompts, the quiz or the wrap-up. */
function CurrentPositionView(props: CurrentPositionViewProps) {
  const { content, section, model, exits: navigation } = props;
  const { at: position } = model.state.value;
  const step = model.step.value;
  if (step) {
    return (
      // A step has no room for citation numbers, so they only appear in the one-page view.
      <ReferencesProvider sources={NO_SOURCES} meanings={content.meanings}>
        <h1 class="hidden-text">{section.title}</h1>
        <StepView key={step.id} step={step} model={model} navigation={navigation} />
      </ReferencesProvider>
    );
  }
  if (position === 'cards') return <RecallPrompts section={section} model={model} />;
  if (position === 'questions' && content.bank) {
    return <Deferred load={loadQuestions} props={{ bank: content.bank, model }} />;
  }
  return hasLessonEnded(model.state.value) && <LessonEnd {...props} />;
}

/** Switches from the step-by-step view to the one-page view of the section. */
function OnePageButton({ model }: { readonly model: LessonModel }): VNode {
  const { navigation } = useServices();
  const showOnePage = (): void => {
    navigation.rewriteUrl({ fragment: ONE_PAGE_ID });
    model.showOnePage('');
  };
  return (
    <span class={styles.onePage}>
      <IconButton icon="page" label="Read as one page" onClick={showOnePage} />
    </span>
  );
}

/**
 * Returns a step's navigation handlers, and registers their keyboard shortcuts. `turnPage` wraps every navigation, so
 * that the caller can clear the URL's fragment first. Articles and the one-page view get no shortcuts, because the
 * browser needs Space and the arrow keys for scrolling.
 */
function useStepNavigation(model: LessonModel, turnPage: (navigate: () => void) => void): StepNavigation {
  const { at: position, isRead, onePageAt, repeated: retryStepIndexes } = model.state.value;
  const step = model.step.value;
  const goForward = () => turnPage(model.forward);
  const goBack = () => turnPage(model.back);
  // The right arrow can skip an open question, but Space can't.
  const forwardShortcuts = step && {
    ArrowRight: goForward,
    ...(!hasOpenQuestion(model.state.value, step) && { ' ': goForward }),
  };
  useShortcuts(onePageAt !== null || isInArticle(model.state.value) ? {} : { ...forwardShortcuts, ArrowLeft: goBack });
  const isAtStart = position === 0 && retryStepIndexes.length === 0;
  return {
    onNext: goForward,
    onBack: isAtStart ? undefined : goBack,
    onSkipSection: isAtStart && !isRead ? () => turnPage(() => model.markKnown(true)) : undefined,
  };
}
