import type { VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { href } from '#services/device/navigation-service.ts';
import { Button } from '#ui/controls/button.tsx';
import { FootAction, StudyFoot } from '#ui/layout/study-foot.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { useDay } from '#features/day/use-day.ts';
import { AheadButton, shortLabel, StopButton, wayAfterSection, type WayOn } from '#features/day/way-on.tsx';
import { EndOffers, puzzleOf, type EndProps } from './end-offers.tsx';
import { EndingCards, HandedOver } from './handed-over.tsx';
import css from './lesson-end.module.css';
import { conceptsEnding, type LessonData } from './lesson-places.ts';
import { UndoRecall } from './recall-prompts.tsx';
import { Summary } from './summary-screen.tsx';

/** The only ending of a section: its whole idea, what else the learner can do with it, and the way on. */
export function LessonEnd(props: EndProps) {
  const { content, section, model } = props;
  const isSkipped = model.state.value.markedKnown.includes(section.id);
  const handedOver =
    conceptsEnding(props).length > 0 ? { card: <EndingCards {...props} /> } : { handedOver: <HandedOver {...props} /> };
  return (
    <>
      {isSkipped && <SkippedNotice onUndo={() => model.markKnown(false)} />}
      <Summary content={content} section={section} {...handedOver}>
        <EndOffers {...props} />
        {!isSkipped && <UndoRecall model={model} />}
      </Summary>
      <LessonWays {...props} />
    </>
  );
}

/** The focus goes to the heading below this notice, so a screen reader has to be told separately. */
function SkippedNotice({ onUndo }: { readonly onUndo: () => void }): VNode {
  useEffect(() => announce('Section marked as known.'), []);
  return (
    <div class={css.skipped}>
      <p>You marked this section as known.</p>
      <Button variant="quiet" onClick={onUndo}>
        Undo and read it
      </Button>
    </div>
  );
}

/** Offers nothing until the log says that the section is done, because every button's place depends on the plan. */
function LessonWays(props: EndProps) {
  const { section, model } = props;
  const puzzle = puzzleOf(props);
  const { readBefore, error } = model.state.value;
  const loaded = useDay();
  const day = loaded?.rows.sections.some((row) => row.section === section.id && row.isRead) ? loaded : undefined;
  const wasRead = readBefore.includes(section.id);
  const unsaved = error !== null || loaded === null ? wayWithoutLog(props) : undefined;
  const way = day ? wayAfterSection(day, section.id, wasRead) : unsaved;
  const play = puzzle && {
    href: href(`/puzzles/${puzzle.id}/?from=lesson${wasRead ? '&again' : ''}`),
    children: 'Play the puzzle',
  };
  // A phone has room for three actions.
  const secondary = play && way?.ahead ? <FootAction {...play} /> : <StopButton day={day} way={way} />;
  return (
    <StudyFoot secondary={way && secondary}>
      {way && (play && !way.ahead ? <Button {...play} /> : <AheadButton way={way} />)}
      <Button variant="go" href={way ? href(way.path) : undefined} isOff={!way}>
        {way ? labelOf(way, puzzle !== undefined) : 'Continue'}
      </Button>
    </StudyFoot>
  );
}

const labelOf = (way: WayOn, isBesidePuzzle: boolean): string =>
  way.step?.kind === 'section' && !isBesidePuzzle ? `Next: ${way.label}` : shortLabel(way);

/** The learner can read on although nothing is saved. */
function wayWithoutLog({ content: { summary }, section }: LessonData): WayOn {
  const next = summary.sections.find((_, index, all) => all[index - 1]?.id === section.id);
  return next
    ? { label: `Next: ${next.title}`, path: `/learn/${summary.id}/${next.id}/` }
    : { label: 'Back to the module', path: `/learn/${summary.id}/` };
}
