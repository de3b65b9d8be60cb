import { formatCount } from '#base/plural.ts';
import { CRAM_BATCH_SIZE, type CramState, countFinishedCramCards, hasCramBatches } from '#study/scheduling/cram.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './cards-screen.module.css';
import type { CramModel } from './cram-model.ts';

interface BatchProps {
  readonly cram: CramState;
  readonly model: CramModel;
}

const timeWords = (cards: number): string =>
  `about ${formatCount(Math.ceil((cards * SECONDS_PER_CARD) / 60), 'minute')}`;

function leftWords(cram: CramState): string {
  const left = cram.size - countFinishedCramCards(cram);
  return `${formatCount(left, 'card')} to go, ${timeWords(left)}${hasCramBatches(left) ? ` in batches of ${CRAM_BATCH_SIZE}` : ''}.`;
}

/** Stands above the first card of a visit, and says how long the round will take. */
export function CramOutlook({ cram, model }: BatchProps) {
  if (cram.answered === 0) {
    return (
      <div class={styles.outlook}>
        <p class="quiet">{leftWords(cram)} Your place is saved if you leave.</p>
        <AddOptionalCardsButton model={model} />
      </div>
    );
  }
  return (
    <div class={styles.outlook}>
      <p class="quiet">Picking up where you left off. {leftWords(cram)}</p>
      <Button onClick={model.startAgain}>Start again</Button>
    </div>
  );
}

/** Offers the cards that a round of the core leaves out. */
export function AddOptionalCardsButton({ model }: { readonly model: CramModel }) {
  const { round, optional } = model.state.value;
  if (!round?.isCore || optional.size === 0) return null;
  const add = () => {
    model.addOptional();
    announce(`Added ${formatCount(optional.size, 'card')} at the end.`);
  };
  return <Button onClick={add}>Add the {formatCount(optional.size, 'card')} from “Go deeper”</Button>;
}

/** The place to stop between two batches. */
export function CramBreak({ cram, model }: BatchProps) {
  const heading = useFocus<HTMLHeadingElement>();
  const known = countFinishedCramCards(cram);
  const nodes = Array.from({ length: CRAM_BATCH_SIZE }, () => ({ isLit: true }));
  return (
    <>
      <div class={styles.ending}>
        <Milestone
          ring={{ nodes, centre: { count: String(known), unit: `of ${cram.size}` } }}
          title="A good place to stop"
          headingRef={heading}
        >
          {leftWords(cram)} Your place is saved if you stop.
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
