import type { ComponentChildren, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { StudyFooter } from '#view/ui/layout/study-footer.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { useDay } from '#view/features/day/use-day.ts';
import {
  StudyAheadButton,
  StopStudyingButton,
  getActionAfterSection,
  type NextAction,
} from '#view/features/day/next-action.tsx';
import { LessonEndOffers, type LessonEndProps } from './end-offers.tsx';
import { EndingConceptCards, TakeawayQuestions } from './takeaways.tsx';
import styles from './lesson-end.module.css';
import { listEndingConcepts, type LessonData } from './lesson-positions.ts';
import { findOfferedPuzzle, PuzzleOffer } from './puzzle-offer.tsx';
import { UndoRecall } from './recall-prompts.tsx';
import { LessonSummary } from './summary-screen.tsx';

/** A summary fills a phone's screen, so there the puzzle is pinned above the buttons, if that leaves room to read. */
const TALL_PHONE = '(max-width: 599px) and (min-height: 37.5em)';

/** The only ending of a section: its whole idea, what else the learner can do with it, and the way on. */
export function LessonEnd(props: Omit<LessonEndProps, 'day'>) {
  const { content, section, model } = props;
  const day = useDay();
  const isPinned = useMediaQuery(TALL_PHONE);
  const link = findOfferedPuzzle(props, day);
  const puzzle = link && <PuzzleOffer {...{ link, day, model }} />;
  const isSkipped = model.state.value.markedKnown.includes(section.id);
  const handedOver =
    listEndingConcepts(props).length > 0
      ? { card: <EndingConceptCards {...props} /> }
      : { handedOver: <TakeawayQuestions {...props} /> };
  return (
    <>
      {isSkipped && <SkippedNotice onUndo={() => model.markKnown(false)} />}
      <LessonSummary content={content} section={section} {...handedOver}>
        {!isPinned && puzzle}
        <LessonEndOffers {...props} day={day} />
        {!isSkipped && <UndoRecall model={model} />}
      </LessonSummary>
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
function LessonWays(props: LessonEndProps & { readonly above: ComponentChildren }) {
  const { section, model, day: loaded, above } = props;
  const { readBefore, error } = model.state.value;
  const day = loaded?.rows.sections.some((row) => row.section === section.id && row.isRead) ? loaded : undefined;
  const unsaved = error !== null || loaded === null ? wayWithoutLog(props) : undefined;
  const way = day ? getActionAfterSection(day, section.id, readBefore.includes(section.id)) : unsaved;
  return (
    <StudyFooter above={above} secondary={way && <StopStudyingButton day={day} way={way} />}>
      {way && <StudyAheadButton way={way} />}
      <Button variant="go" href={way ? href(way.path) : undefined} isDisabled={!way}>
        {way ? labelOf(way) : 'Continue'}
      </Button>
    </StudyFooter>
  );
}

const labelOf = (way: NextAction): string => (way.step?.kind === 'section' ? `Next: ${way.label}` : way.label);

/** The learner can read on although nothing is saved. */
function wayWithoutLog({ content: { summary }, section }: LessonData): NextAction {
  const next = summary.sections.find((_, index, all) => all[index - 1]?.id === section.id);
  return next
    ? { label: `Next: ${next.title}`, path: `/learn/${summary.id}/${next.id}/` }
    : { label: 'Back to the module', path: `/learn/${summary.id}/` };
}
