import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { ModuleSummary, TrackIndex } from '#content/compiled.ts';
import { getMajorRevision } from '#content/revision.ts';
import type { Grade } from '#study/scheduling/memory.ts';
import { getFirstGrades, getSessionCounts } from '#study/scheduling/session.ts';
import type { LoadedReview } from '#device/services/cards/read-filtered-review.ts';
import { describeNextReview } from '#device/services/study/grading.ts';
import { isLeech } from '#study/cards/card-status.ts';
import { findCardHeading, formatDeckTag, getCardWording } from '#study/cards/study-card.ts';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { onReturnOrDayChange } from '#device/services/browser/return-or-day-change.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import { GradeButtons } from '#view/ui/answers/grade-buttons.tsx';
import { ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { Icon } from '#view/ui/styles/icon.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { CardOrigin } from '#view/features/cards/card-origin.tsx';
import { CardSurface } from '#view/features/cards/card-surface.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { announceUndo, createCardShortcuts } from '#view/features/cards/card-shortcuts.ts';
import type { CardActionsProps } from './card-menu.tsx';
import { buildReviewDots } from './review-dots.ts';
import { createReviewModel, type ReviewModel } from './review-model.ts';
import { getDisplayedSession, isBusy, type ReviewUndo } from './review-state.ts';
import styles from './review-screen.module.css';

export const reviewScreen: Screen<TrackIndex> = {
  isFocused: true,
  activity: 'review',
  load: async (_params, content) => {
    // The deck isn't used here. The model loads it, but loading it now makes the page show an error if it's
    // unavailable.
    const [track] = await Promise.all([content.track(), content.deck()]);
    return track;
  },
  title: () => 'Review',
  View: ReviewView,
};

const loadCardMenu = async () => (await import('./card-menu.tsx')).CardMenu;
const loadOftenMissedNotice = async () => (await import('./card-menu.tsx')).OftenMissedNotice;
const loadQuestionView = async () => (await import('./question-view.tsx')).QuestionView;
const loadEnding = async () => (await import('./review-ending.tsx')).ReviewEnding;

/**
 * Holds the review's model in the history entry while the learner looks something up, so Back returns to the same card.
 */
const PAUSED_REVIEW: HistoryStateKey<ReviewModel> = { name: 'pausedReview', isInMemory: true };

function ReviewView({ data: { modules } }: { readonly data: TrackIndex }) {
  const services = useServices();
  const { navigation } = services;
  const pausedModel = useMemo(() => navigation.entryState(PAUSED_REVIEW), []);
  const model = useMemo(() => pausedModel ?? createReviewModel(services), []);
  const pause = () => navigation.setEntryState(PAUSED_REVIEW, model);
  useLayoutEffect(model.runClock, []);
  useLayoutEffect(() => {
    if (pausedModel) return void model.catchUp();
    // Drop any review that was paused earlier, or it would ask this review's cards again.
    navigation.setEntryState(PAUSED_REVIEW, undefined);
    // The URL selects the kind of review:
    // - `#5`: just five cards
    // - `#more`: continues past the day's limit
    // - `#retry`: only the retries
    // - `#explain`: only the own-words prompts
    // - a query such as `?tag=raft`, with no fragment: only the cards that match that filter
    const { query, fragment } = navigation.currentUrl();
    if (query && !fragment) void model.loadFiltered(query);
    else if (fragment === 'more') void model.loadMore();
    else if (fragment === 'retry') void model.loadRetries();
    else if (fragment === 'explain') void model.load(0);
    else void model.load(Number(fragment) > 0 ? Number(fragment) : undefined);
  }, []);
  useEffect(() => onReturnOrDayChange(() => void model.catchUp()), []);
  useLayoutEffect(model.watchLog, []);
  const { review, session, error, undos, question } = model.state.value;
  const card = question ? review?.collection.cards.get(question.card) : model.openCard.value;
  const isCardOpen = card !== undefined;
  // Don't prompt the learner to reload for an update in the middle of a card.
  const isUnfinished = isCardOpen || isBusy(model.state.value);
  useEffect(() => (isUnfinished ? navigation.suppressUpdatePrompt() : undefined), [isUnfinished]);
  useReviewKeys(model);
  // The notice holds its step's undo entry, and is only shown while that's the latest one.
  const [notice, setNotice] = useState<{ readonly message: string; readonly undo: ReviewUndo } | null>(null);
  const showNotice = (message: string) => {
    announce(message);
    const lastUndo = model.state.value.undos.at(-1);
    setNotice(lastUndo ? { message, undo: lastUndo } : null);
  };
  // The menu stays mounted after it closes, because it may have opened the editor. It's `null` until first opened.
  const [menu, setMenu] = useState<'open' | 'closed' | null>(null);

  return (
    <StudyFrame
      class={styles.review}
      hue={modules.find(({ id }) => id === card?.module)?.hue}
      header={<ReviewHeader model={model} isCardOpen={isCardOpen} onSearch={pause} onMenu={() => setMenu('open')} />}
      progress={isCardOpen && <ReviewProgress model={model} modules={modules} />}
    >
      <StorageNotice error={error} onRetry={() => void model.retry()} />
      {!review && !error && (
        <p class="read">
          Answer each card in your head, then rate how well you remembered it. Your rating decides when the card comes
          back.
        </p>
      )}
      {notice && notice.undo === undos.at(-1) && (
        <Notice actions={<Button onClick={() => undoAndAnnounce(model)}>Undo</Button>}>{notice.message}</Notice>
      )}
      {question && (
        <Deferred
          key={question.item.id}
          load={loadQuestionView}
          props={{
            question,
            state: model.state.value,
            onAnswer: model.answer,
            onSkip: model.skipQuestion,
            onNext: model.closeQuestion,
            onLookUp: pause,
          }}
        />
      )}
      {card && menu && (
        <Deferred
          load={loadCardMenu}
          props={{ card, model, isOpen: menu === 'open', onClose: () => setMenu('closed'), onCardRemoved: showNotice }}
        />
      )}
      {card && !question && (
        <OpenCard
          key={`${card.id} ${session.answered}`}
          {...{ card, model }}
          onCardRemoved={showNotice}
          onLeave={pause}
        />
      )}
      {review && !isUnfinished && (
        <Deferred load={loadEnding} props={{ model, review, modules, onRemoved: showNotice }} />
      )}
    </StudyFrame>
  );
}

interface ReviewHeaderProps {
  readonly model: ReviewModel;
  /** Also true for a question that replaces a card. */
  readonly isCardOpen: boolean;
  readonly onSearch: () => void;
  readonly onMenu: () => void;
}

function ReviewHeader({ model, isCardOpen, onSearch, onMenu }: ReviewHeaderProps): VNode {
  const { review, counts, undos, question } = model.state.value;
  const counter = `${counts.at} of ${counts.of}${counts.retry ? ` · retry ${counts.retry}` : ''}`;
  const undoProps = {
    isDisabled: isBusy(model.state.value) || undos.length === 0,
    onClick: () => undoAndAnnounce(model),
  };
  return (
    <>
      {!question && <h1 class="hidden-text">Review</h1>}
      <PageHeader
        title={isCardOpen ? counter : 'Review'}
        isHeading={false}
        back={getBackLink(review)}
        onSearch={onSearch}
        end={
          review &&
          (isCardOpen ? (
            <>
              <IconButton icon="undo" label="Undo" {...undoProps} />
              <IconButton icon="more" label="Card options" onClick={onMenu} />
            </>
          ) : (
            <Button variant="quiet" {...undoProps}>
              <Icon name="undo" />
              Undo
            </Button>
          ))
        }
      />
    </>
  );
}

const getBackLink = (review: LoadedReview | null): { readonly path: string; readonly name: string } =>
  review?.filter?.origin ?? { path: '/', name: 'Today' };

/** Keyboard shortcuts. As in Anki, Space shows the answer and then grades it Good, and U undoes. Z also undoes. */
function useReviewKeys(model: ReviewModel) {
  const { isAnswerRevealed: isAnswerShown, question, session } = model.state.value;
  const answer = (isKnown: boolean) => void model.grade(isKnown ? 'good' : 'again');
  useShortcuts({
    ...(!question &&
      model.openCard.value &&
      createCardShortcuts({
        isShown: isAnswerShown,
        isFirst: session.answered === 0,
        show: model.revealAnswer,
        answer,
      })),
    u: () => undoAndAnnounce(model),
    z: () => undoAndAnnounce(model),
  });
}

function undoAndAnnounce(model: ReviewModel): void {
  const lastUndo = isBusy(model.state.value) ? undefined : model.state.value.undos.at(-1);
  if (lastUndo?.question) announce('Undone. This question is open again.');
  else if (lastUndo) announceUndo();
  void model.undo();
}

/** A dot for each card, which lights up once the card is graded and needs no retry. */
function ReviewProgress({
  model,
  modules,
}: {
  readonly model: ReviewModel;
  readonly modules: readonly ModuleSummary[];
}) {
  const { session } = model.state.value;
  const waitingIds = new Set(session.waiting.map(({ card }) => card));
  const cardIds = [...new Set([...getFirstGrades(session).keys(), ...waitingIds])];
  const dots = buildReviewDots(cardIds, (card) => !waitingIds.has(card), model.getModuleId, modules);
  return (
    <ProgressDots
      dots={dots}
      currentIndex={cardIds.indexOf(getDisplayedSession(model.state.value).waiting[0]?.card ?? '')}
    />
  );
}

function OpenCard({ onLeave, ...props }: CardActionsProps & { readonly onLeave: () => void }) {
  const { card, model } = props;
  const { isAnswerRevealed: isAnswerShown, preview, review, session, questions, answers } = model.state.value;
  const row = model.getCardRow(card.id);
  const heading = review && findCardHeading(card, review.collection.deck);
  // The card has had a major revision since it was last scheduled. (`major` is 0 if it has never been scheduled.)
  const isRestarted = preview?.row && preview.row.major > 0 && preview.row.major < getMajorRevision(card);
  const { at: position, of: total, retry } = getSessionCounts(session);
  const hasUnansweredMiss = questions.some(
    (question) => question.kind === 'missed' && question.card === card.id && !answers.has(question),
  );
  return (
    <>
      {/* The heading is often the answer, so it's only shown along with the answer. */}
      <CardSurface kicker={isAnswerShown ? (heading ?? formatDeckTag(card) ?? 'Your card') : 'Question'}>
        <CardFace
          card={getCardWording(card, row)}
          isShown={isAnswerShown}
          takesFocus
          position={retry ? 'Retry' : `Card ${position} of ${total}`}
        />
        {isAnswerShown && isRestarted && 'revReason' in card && (
          <p class="quiet">This card has changed, so it starts over: {card.revReason}</p>
        )}
        {isAnswerShown && hasUnansweredMiss && (
          <p class="quiet">However you rate this card, the question you missed comes back until you get it right.</p>
        )}
        {isAnswerShown && isLeech(row) && <Deferred load={loadOftenMissedNotice} props={{ ...props, onLeave }} />}
        <CardOrigin
          card={card}
          row={row}
          isShown={isAnswerShown}
          sources={review?.collection.deck.sources ?? []}
          onLeave={onLeave}
        />
      </CardSurface>
      <AnswerButtons model={model} />
    </>
  );
}

function AnswerButtons({ model }: { readonly model: ReviewModel }) {
  const { isAnswerRevealed: isAnswerShown, preview, undos } = model.state.value;
  const shortcutHint = undos.length > 0 && 'Z: undo';
  if (!isAnswerShown) {
    return (
      <Footer keys={shortcutHint}>
        <div class={styles.show} data-whole>
          <Button variant="go" onClick={model.revealAnswer}>
            Show answer
          </Button>
        </div>
      </Footer>
    );
  }
  return (
    <Footer keys={shortcutHint}>
      <GradeButtons
        due={formatDueLabels(preview)}
        onGrade={(grade) => void model.grade(grade)}
        isDisabled={!preview || isBusy(model.state.value)}
      />
    </Footer>
  );
}

function formatDueLabels(preview: ReviewModel['state']['value']['preview']): Readonly<Record<Grade, string>> {
  const formatDue = (grade: Grade) => (preview ? describeNextReview(preview, grade) : '');
  return { again: preview ? 'soon' : '', hard: formatDue('hard'), good: formatDue('good'), easy: formatDue('easy') };
}
