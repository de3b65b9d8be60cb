import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFoot } from '#view/ui/layout/study-footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useMedia } from '#view/ui/layout/use-media-query.ts';
import { useDay } from '#view/features/day/use-day.ts';
import { AheadButton, StopButton, wayAfterSection, type WayOn } from '#view/features/day/next-action.tsx';
import { EndOffers, type EndProps } from './end-offers.tsx';
import { EndingCards, HandedOver } from './takeaways.tsx';
import styles from './lesson-end.module.css';
import { conceptsEnding, type LessonData } from './lesson-positions.ts';
import { findOfferedPuzzle, PuzzleOffer } from './puzzle-offer.tsx';
import { UndoRecall } from './recall-prompts.tsx';
import { Summary } from './summary-screen.tsx';

/** A summary fills a phone's screen, so there the puzzle is pinned above the buttons, if that leaves room to read. */
const TALL_PHONE = '(max-width: 599px) and (min-height: 37.5em)';

/** The only ending of a section: its whole idea, what else the learner can do with it, and the way on. */
export function LessonEnd(props: Omit<EndProps, 'day'>) {
  const { content, section, model } = props;
  const day = useDay();
  const isPinned = useMedia(TALL_PHONE);
  const link = findOfferedPuzzle(props, day);
  const puzzle = link && <PuzzleOffer {...{ link, day, model }} />;
  const isSkipped = model.state.value.markedKnown.includes(section.id);
  const handedOver =
    conceptsEnding(props).length > 0 ? { card: <EndingCards {...props} /> } : { handedOver: <HandedOver {...props} /> };
  return (
    <>
      {isSkipped && <SkippedNotice onUndo={() => model.markKnown(false)} />}
      <Summary content={content} section={section} {...handedOver}>
        {!isPinned && puzzle}
        <EndOffers {...props} day={day} />
        {!isSkipped && <UndoRecall model={model} />}
      </Summary>
      <LessonWays {...props} day={day} above={isPinned && puzzle} />
    </>
  );
}

/** The focus goes to the heading below this notice, so a screen reader has to be told separately. */
function SkippedNotice({ onUndo }: { readonly onUndo: () => void }): VNode {
  useEffect(() => announce('Section marked as known.'), []);
  return (
    <div class={styles.skipped}>
      <p>You marked this section as known.</p>
      <Button variant="quiet" onClick={onUndo}>
        Undo and read it
      </Button>
    </div>
  );
}

/** Offers nothing until the log says that the section is done, because every button's place depends on the plan. */
function LessonWays(props: EndProps & { readonly above: ComponentChildren }) {
  const { section, model, day: loaded, above } = props;
  const { readBefore, error } = model.state.value;
  const day = loaded?.rows.sections.some((row) => row.section === section.id && row.isRead) ? loaded : undefined;
  const unsaved = error !== null || loaded === null ? wayWithoutLog(props) : undefined;
  const way = day ? wayAfterSection(day, section.id, readBefore.includes(section.id)) : unsaved;
  return (
    <StudyFoot above={above} secondary={way && <StopButton day={day} way={way} />}>
      {way && <AheadButton way={way} />}
      <Button variant="go" href={way ? href(way.path) : undefined} isOff={!way}>
        {way ? labelOf(way) : 'Continue'}
      </Button>
    </StudyFoot>
  );
}

const labelOf = (way: WayOn): string => (way.step?.kind === 'section' ? `Next: ${way.label}` : way.label);

/** The learner can read on although nothing is saved. */
function wayWithoutLog({ content: { summary }, section }: LessonData): WayOn {
  const next = summary.sections.find((_, index, all) => all[index - 1]?.id === section.id);
  return next
    ? { label: `Next: ${next.title}`, path: `/learn/${summary.id}/${next.id}/` }
    : { label: 'Back to the module', path: `/learn/${summary.id}/` };
}
