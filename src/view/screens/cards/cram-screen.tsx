import { useEffect } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { TrackIndex } from '#content/compiled.ts';
import { CRAM_BATCH_SIZE, type CramState, countFinishedCramCards, hasCramBatches } from '#study/scheduling/cram.ts';
import { parseCardFilter, getFilterReturnPage } from '#device/services/cards/card-filter-url.ts';
import { type StudyCard, findCardHeading, getCardWording } from '#study/cards/study-card.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { StudyFrame } from '#view/ui/layout/study-frame.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { useShortcuts } from '#view/ui/controls/shortcuts.ts';
import { type ProgressDot, ProgressDots } from '#view/ui/drawing/progress-dots.tsx';
import { EmptyState } from '#view/ui/layout/empty-state.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { CardFace } from '#view/features/cards/card-face.tsx';
import { CardOrigin } from '#view/features/cards/card-origin.tsx';
import { CardSurface } from '#view/features/cards/card-surface.tsx';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useScreenModel } from '#view/features/page/screen-model.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { announceUndo } from '#view/features/cards/card-shortcuts.ts';
import { RecallButtons } from '#view/features/cards/recall-buttons.tsx';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import styles from './cards-screen.module.css';
import { CramOutlook, CramBreak, AddOptionalCardsButton } from './cram-batches.tsx';
import { type CramModel, createCramModel } from './cram-model.ts';
import type { CramRound } from './saved-rounds.ts';

export const cramScreen: Screen<TrackIndex> = {
  isFocused: true,
  // The second result is unused. Loading the course's cards here makes the page show an error if they're unavailable.
  load: async (_params, content) => (await Promise.all([content.track(), content.deck()]))[0],
  title: () => 'Cram',
  View: CramView,
};

function CramView({ data: { modules } }: { readonly data: TrackIndex }) {
  const { navigation } = useServices();
  const model = useScreenModel(createCramModel);
  const { round, undoStack, isOnBreak, error } = model.state.value;
  const card = model.currentCard.value;
  // The prerendered page has no round, and mustn't depend on the URL.
  const returnPage = getFilterReturnPage(parseCardFilter(round ? navigation.currentUrl().query : ''));
  // Don't prompt the learner to update the app in the middle of a round.
  useEffect(() => (card ? navigation.suppressUpdatePrompt() : undefined), [card !== undefined]);
  const undo = () => {
    if (undoStack.length > 0) announceUndo();
    model.undo();
  };
  useShortcuts({ ...(card && isOnBreak && { ' ': model.nextBatch }), u: undo, z: undo });
  return (
    <StudyFrame
      class={styles.cram}
      hue={modules.find(({ id }) => id === card?.module)?.hue}
      header={
        <>
          <h1 class="hidden-text">Cram</h1>
          <PageHeader
            title={round && card ? `${countFinishedCramCards(round.cram)} of ${round.cram.size} known` : 'Cram'}
            isHeading={false}
            back={returnPage}
            end={round && <IconButton icon="undo" label="Undo" isDisabled={undoStack.length === 0} onClick={undo} />}
          />
        </>
      }
      progress={round && card && <ProgressDots dots={buildBatchDots(round.cram)} />}
    >
      <StorageNotice error={error} onRetry={() => void model.retry()} />
      {round && card && (undoStack.length === 0 || round.cram.answered === 0) && (
        <CramOutlook cram={round.cram} model={model} />
      )}
      {round && isOnBreak && <CramBreak cram={round.cram} model={model} />}
      {round && card && !isOnBreak && (
        <CurrentCard key={`${card.id} ${round.cram.answered}`} card={card} model={model} />
      )}
      {round && !card && <CramResult round={round} backTo={returnPage.path} model={model} />}
    </StudyFrame>
  );
}

/** Returns a dot for each card in the current batch, with one lit for each finished card. */
function buildBatchDots(cram: CramState): readonly ProgressDot[] {
  const finishedCount = countFinishedCramCards(cram);
  const batchStart = hasCramBatches(cram.size) ? finishedCount - (finishedCount % CRAM_BATCH_SIZE) : 0;
  const batchSize = hasCramBatches(cram.size) ? Math.min(CRAM_BATCH_SIZE, cram.size - batchStart) : cram.size;
  return Array.from({ length: batchSize }, (_, index) => ({ isLit: batchStart + index < finishedCount }));
}

function CurrentCard({ card, model }: { readonly card: StudyCard; readonly model: CramModel }) {
  const { collection, isAnswerRevealed, round, undoStack } = model.state.value;
  const { open: openCardDialog, dialog: cardDialog } = useCardDialog();
  const row = collection?.rows.get(card.id);
  const isRetry = round?.cram.retries.some(({ place: index }) => round.ids[index] === card.id);
  // The heading often gives away the answer, so it's hidden until the answer is revealed.
  const heading = isAnswerRevealed && collection ? findCardHeading(card, collection.deck) : undefined;
  return (
    <>
      <CardSurface kicker={heading ?? (isRetry ? 'Retry' : 'Question')}>
        <CardFace card={getCardWording(card, row)} isShown={isAnswerRevealed} takesFocus />
        <CardOrigin card={card} row={row} isShown={isAnswerRevealed} sources={collection?.deck.sources ?? []} />
        {isAnswerRevealed && (
          <div class={styles.cardActions}>
            <Button variant="quiet" onClick={() => openCardDialog({ kind: 'edit', card, row })}>
              Edit
            </Button>
            {!('text' in card) && (
              <Button variant="quiet" onClick={() => openCardDialog({ kind: 'report', what: 'card', reported: card })}>
                Report
              </Button>
            )}
          </div>
        )}
      </CardSurface>
      {cardDialog}
      <Footer hint="Cramming doesn’t affect your schedule" keys={undoStack.length > 0 && 'Z: undo'}>
        <div class="buttons even" data-whole>
          <RecallButtons
            isShown={isAnswerRevealed}
            isFirst={undoStack.length === 0}
            show={model.revealAnswer}
            answer={model.answer}
          />
        </div>
      </Footer>
    </>
  );
}

/** With more nodes than this, the ring would be a blur. */
const MAX_RING_NODES = 400;

interface CramResultProps {
  readonly round: CramRound;
  readonly model: CramModel;
  readonly backTo: string;
}

function CramResult({ round, model, backTo }: CramResultProps) {
  const { size, missed: missedIndexes } = round.cram;
  const knownText = `${size - missedIndexes.length} of ${formatCount(size, 'card')}`;
  // A round with a fixed list of cards may be repeating an earlier round's misses, so we can't say "on the first try".
  const scoreText = round.followsFilter
    ? `You remembered ${knownText} on the first try`
    : `In this round, you remembered ${knownText} straight away`;
  const headingRef = useFocus<HTMLHeadingElement>();
  const nodes = Array.from({ length: Math.min(size, MAX_RING_NODES) }, (_, index) => ({
    isLit: !missedIndexes.includes(index),
  }));
  return (
    <>
      {size === 0 ? (
        <EmptyState title="No cards to cram">Choose other cards in the list.</EmptyState>
      ) : (
        <div class={styles.ending}>
          <Milestone ring={{ nodes, centre: { seal: true } }} title="All done" headingRef={headingRef}>
            {scoreText}
            {missedIndexes.length > 0 &&
              `, and ${missedIndexes.length === size ? 'each of them' : 'the rest'} twice in a row afterwards`}
            . Your schedule hasn’t changed.
          </Milestone>
        </div>
      )}
      <Footer>
        {missedIndexes.length > 0 && (
          <Button variant="go" onClick={model.repeatMissed}>
            Cram the {formatCount(missedIndexes.length, 'missed card')} again
          </Button>
        )}
        <AddOptionalCardsButton model={model} />
        <Button variant={missedIndexes.length > 0 ? 'plain' : 'go'} href={href(backTo)} returns>
          Done
        </Button>
      </Footer>
    </>
  );
}
