import { useEffect, useState } from 'preact/hooks';
import type { Drawings, SectionSummary, TrackIndex } from '#content/compiled.ts';
import type { Track } from '#content/track.ts';
import { isAddedSince } from '#study/progress/course/familiarity.ts';
import { findCourseFinishingPass } from '#study/progress/course/standing.ts';
import type { CheckRow, SectionRow } from '#study/progress/projections/rows.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { LinkRow } from '#view/ui/controls/link-row.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Tile } from '#view/ui/drawing/tile.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { RowList } from '#view/features/page/collapsible-row.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import { useLateFragment } from '#view/features/page/use-late-fragment.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { useTodayOverview } from '#view/features/day/use-day.ts';
import { NextActionFooter, getNextCourseAction } from '#view/features/day/next-action.tsx';
import { CourseRecord } from './course-record.tsx';
import { listSectionsLeftToRead } from '#study/progress/course/unread-sections.ts';
import { readProgress } from './read-progress.ts';
import { COURSE_FINISHED_TITLE, HISTORY_TITLE, describeSectionsRead } from './progress-text.ts';
import { StudyHistory } from './study-history.tsx';

interface CourseRecordData {
  readonly index: TrackIndex;
  readonly track: Track;
  readonly drawings: Drawings;
}

/**
 * How many unread sections to suggest. Sections added since the learner finished are all suggested, even beyond this.
 */
const DEFAULT_OFFER_COUNT = 3;

/** The learner's history, and the printable course record. */
export const courseRecordScreen: Screen<CourseRecordData> = {
  load: async (_params, content) => {
    const [index, { track }, drawings] = await Promise.all([content.track(), content.front(), content.drawings()]);
    return { index, track, drawings };
  },
  title: () => HISTORY_TITLE,
  View: ({ data }) => <CourseRecordView data={data} hasHistory />,
};

/** The record without the history, which opens after the last check is passed. */
export const courseEndScreen: Screen<CourseRecordData> = {
  ...courseRecordScreen,
  title: () => 'Course complete',
  View: ({ data }) => <CourseRecordView data={data} hasHistory={false} />,
};

function CourseRecordView({ data, hasHistory }: { readonly data: CourseRecordData; readonly hasHistory: boolean }) {
  const { value: state, error, retry } = useProgress(readProgress);
  const [name, setName] = useState('');
  const finishingPass = state && findCourseFinishingPass(state);
  const dayOverview = useTodayOverview();
  useLateFragment(state !== undefined);
  return (
    <div class="page" data-columns>
      <div data-print="no">
        <PageHeader title={hasHistory ? HISTORY_TITLE : 'Course record'} back={{ path: '/you/', name: 'Progress' }} />
      </div>
      <StorageNotice error={error} onRetry={retry} />
      {state && (
        <CourseRecord {...data} state={state} name={name} history={hasHistory && <StudyHistory state={state} />}>
          {finishingPass && <SectionOffers {...data} sections={state.sections} finishingPass={finishingPass} />}
          <section class="stack roomy" data-print="no">
            <h2>Print</h2>
            <label class="field">
              <span class="quiet">Name on the record (optional)</span>
              <input autocomplete="name" value={name} onInput={({ currentTarget }) => setName(currentTarget.value)} />
            </label>
            <Button onClick={() => print()}>Print or save as PDF</Button>
          </section>
        </CourseRecord>
      )}
      {finishingPass && dayOverview && <NextActionFooter day={dayOverview} action={getNextCourseAction(dayOverview)} />}
    </div>
  );
}

interface SectionOffersProps extends CourseRecordData {
  readonly sections: readonly SectionRow[];
  /** The passing attempt that finished the course. This page is shown instead of that attempt's result page. */
  readonly finishingPass: CheckRow;
}

/** Suggests unread sections to a learner who has finished the course. */
function SectionOffers({ index: { modules }, drawings, sections, finishingPass }: SectionOffersProps) {
  const finishedAt = finishingPass.result?.at ?? 0;
  const score = `${finishingPass.result?.right} of ${finishingPass.result?.of}`;
  const readingSummary = describeSectionsRead(modules, sections);
  useEffect(
    () =>
      announce(`${COURSE_FINISHED_TITLE}. ${readingSummary} You passed check ${finishingPass.module} with ${score}.`),
    [],
  );
  const offers = listSectionsLeftToRead(modules, sections, finishedAt).filter(
    ({ section }, index) => index < DEFAULT_OFFER_COUNT || isAddedSince(section, finishedAt),
  );
  const getSectionNote = (section: SectionSummary): string | undefined => {
    if (sections.some((row) => row.section === section.id && row.screen > 0)) return 'In progress';
    return isAddedSince(section, finishedAt) ? 'Added since you finished' : undefined;
  };
  return (
    <section class="stack" data-print="no">
      <h2>{offers.length > 0 ? 'New to you' : 'Keep it fresh'}</h2>
      {offers.map(({ module, section, isDeeper }) => (
        <Tile
          key={section.id}
          href={href(`/learn/${module.id}/${section.id}/`)}
          hue={module.hue}
          picture={<DrawingView drawing={drawings[`section:${section.id}`]} isDecorative />}
          kicker={`${module.id} · ${isDeeper ? 'Go deeper · ' : ''}${section.minutes} min`}
          title={section.title}
          note={getSectionNote(section)}
        />
      ))}
      {offers.length === 0 && (
        <RowList>
          <LinkRow href={href('/practise/')}>Practise what you know</LinkRow>
        </RowList>
      )}
    </section>
  );
}
