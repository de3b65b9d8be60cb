/** The notices in a cram round: how much is left, and the break between two batches of cards. */
import { formatCount } from '#base/plural.ts';
import { CRAM_BATCH_SIZE, type CramState, countFinishedCramCards, hasCramBatches } from '#study/scheduling/cram.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './cards-screen.module.css';
import type { CramModel } from './cram-model.ts';

interface CramProgressProps {
  readonly cram: CramState;
  readonly model: CramModel;
}

const formatTimeEstimate = (cardCount: number): string =>
  `about ${formatCount(Math.ceil((cardCount * SECONDS_PER_CARD) / 60), 'minute')}`;

function describeRemainingCards(cram: CramState): string {
  const remainingCount = cram.size - countFinishedCramCards(cram);
  return `${formatCount(remainingCount, 'card')} to go, ${formatTimeEstimate(remainingCount)}${hasCramBatches(remainingCount) ? ` in batches of ${CRAM_BATCH_SIZE}` : ''}.`;
}

/**
 * Says how long the rest of the round will take. A new round may also offer the optional cards, and a resumed one
 * offers to start again.
 */
export function CramOutlook({ cram, model }: CramProgressProps) {
  if (cram.answered === 0) {
    return (
      <div class={styles.outlook}>
        <p class="quiet">{describeRemainingCards(cram)} Your place is saved if you leave.</p>
        <AddOptionalCardsButton model={model} />
      </div>
    );
  }
  return (
    <div class={styles.outlook}>
      <p class="quiet">Picking up where you left off. {describeRemainingCards(cram)}</p>
      <Button onClick={model.startAgain}>Start again</Button>
    </div>
  );
}

/** Offers to add the cards from optional sections, if the round only has core cards. */
export function AddOptionalCardsButton({ model }: { readonly model: CramModel }) {
  const { round, optionalIds } = model.state.value;
  if (!round?.isCore || optionalIds.size === 0) return null;
  const addCards = () => {
    model.addOptional();
    announce(`Added ${formatCount(optionalIds.size, 'card')} at the end.`);
  };
  return <Button onClick={addCards}>Add the {formatCount(optionalIds.size, 'card')} from “Go deeper”</Button>;
}

/** The screen between two batches, where the learner can stop or continue. */
export function CramBreak({ cram, model }: CramProgressProps) {
  const headingRef = useFocus<HTMLHeadingElement>();
  const finishedCount = countFinishedCramCards(cram);
  const nodes = Array.from({ length: CRAM_BATCH_SIZE }, () => ({ isLit: true }));
  return (
    <>
      <div class={styles.ending}>
        <Milestone
          ring={{ nodes, centre: { count: String(finishedCount), unit: `of ${cram.size}` } }}
          title="A good place to stop"
          headingRef={headingRef}
        >
          {describeRemainingCards(cram)} Your place is saved if you stop.
        </Milestone>
      </div>
      <Footer keys="Z: undo">
        <div class="buttons even">
          <Button href={href('/')}>Stop here</Button>
          <Button variant="go" onClick={model.nextBatch}>
            Next batch
          </Button>
        </div>
      </Footer>
    </>
  );
}
