import { counted } from '#base/plural.ts';
import { BATCH_CARDS, type Cram, doneCount, hasBatches } from '#study/scheduling/cram.ts';
import { SECONDS_PER_CARD } from '#study/scheduling/review-time.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Foot } from '#view/ui/layout/footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useFocus } from '#view/ui/layout/focus.ts';
import { Milestone } from '#view/ui/layout/milestone.tsx';
import styles from './cards-screen.module.css';
import type { CramModel } from './cram-model.ts';

interface BatchProps {
  readonly cram: Cram;
  readonly model: CramModel;
}

const timeWords = (cards: number): string => `about ${counted(Math.ceil((cards * SECONDS_PER_CARD) / 60), 'minute')}`;

function leftWords(cram: Cram): string {
  const left = cram.size - doneCount(cram);
  return `${counted(left, 'card')} to go, ${timeWords(left)}${hasBatches(left) ? ` in batches of ${BATCH_CARDS}` : ''}.`;
}

/** Stands above the first card of a visit, and says how long the round will take. */
export function CramOutlook({ cram, model }: BatchProps) {
  if (cram.answered === 0) {
    return (
      <div class={styles.outlook}>
        <p class="quiet">{leftWords(cram)} Your place is saved if you leave.</p>
        <OptionalOffer model={model} />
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
export function OptionalOffer({ model }: { readonly model: CramModel }) {
  const { round, optional } = model.state.value;
  if (!round?.isCore || optional.size === 0) return null;
  const add = () => {
    model.addOptional();
    announce(`Added ${counted(optional.size, 'card')} at the end.`);
  };
  return <Button onClick={add}>Add the {counted(optional.size, 'card')} from “Go deeper”</Button>;
}

/** The place to stop between two batches. */
export function CramRest({ cram, model }: BatchProps) {
  const heading = useFocus<HTMLHeadingElement>();
  const known = doneCount(cram);
  const nodes = Array.from({ length: BATCH_CARDS }, () => ({ isLit: true }));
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
      <Foot keys="Z: undo">
        <div class="buttons even">
          <Button href={href('/')}>Stop here</Button>
          <Button variant="go" onClick={model.nextBatch}>
            Next batch
          </Button>
        </div>
      </Foot>
    </>
  );
}
