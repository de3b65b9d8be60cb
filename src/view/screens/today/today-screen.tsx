import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { readFirstPaint } from '#device/services/browser/first-paint.ts';
import type { RememberedDay } from '#device/services/browser/remembered-days.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { Logo } from '#view/ui/styles/logo.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { isInstallBannerDue } from '#view/features/saving/install-banner-due.ts';
import { FirstVisit } from './first-visit.tsx';
import type { DayStatus, VisitorKind } from './returning.tsx';
import styles from './today-screen.module.css';

export const todayScreen: Screen<TrackIndex> = {
  load: async (_params, content) => {
    // If preloading the returning learner's view fails, `TodayView` loads it again.
    const [track] = await Promise.all([
      content.track(),
      isLikelyReturning() && preloadComponent(loadReturning).catch(() => {}),
    ]);
    return track;
  },
  title: () => 'Today',
  View: TodayView,
};

const loadReturning = async () => (await import('./returning.tsx')).ReturningView;
const loadInstallBanner = async () => (await import('#view/features/saving/install-banner.tsx')).InstallBanner;
const loadBackupBanner = async () => (await import('#view/features/saving/backup-banner.tsx')).BackupBanner;
const isLikelyReturning = (): boolean => readFirstPaint().isReturning === true;

/**
 * The prerendered page has a slot for both the first-visit view and the returning learner's view. Until the log has
 * been read, CSS picks one using the document's `data-returning` attribute, which is set before the first paint. After
 * that, `visitor` decides. The returning learner's view is lazy-loaded together with the code that reads the log.
 */
function TodayView({ data: track }: { readonly data: TrackIndex }) {
  const [visitor, setVisitor] = useState<VisitorKind>('unknown');
  const [loggedAnswer, setLoggedAnswer] = useState<string | null>(null);
  const [week, setWeek] = useState<ComponentChildren>(null);
  const [{ isDone, backupReason }, setDayStatus] = useState<DayStatus>({ isDone: false, backupReason: undefined });
  const onVisitor = (nextVisitor: VisitorKind, nextLoggedAnswer: string | null, studyWeek: ComponentChildren) => {
    // A visitor who's answering the first question keeps seeing it, even if the log turns out to be unreadable.
    setVisitor((previousVisitor) =>
      previousVisitor === 'first' && nextVisitor !== 'returning' ? previousVisitor : nextVisitor,
    );
    setLoggedAnswer(nextLoggedAnswer);
    setWeek(studyWeek);
  };
  return (
    <div class="page" data-visitor={visitor} data-columns>
      <PageHeader
        title="Today"
        start={
          <span class={styles.logo}>
            <Logo />
          </span>
        }
        end={visitor === 'unknown' ? <CachedHtml part="week" /> : week}
      />
      {visitor !== 'returning' && (
        <div class={`page ${styles.first}`}>
          {(visitor === 'first' || !isLikelyReturning()) && (
            <FirstVisit track={track} loggedAnswer={loggedAnswer} onAnswer={() => setVisitor('first')} />
          )}
        </div>
      )}
      <div class={`page ${styles.returning}`}>
        {visitor === 'unknown' && <CachedHtml part="steps" />}
        <Deferred load={loadReturning} props={{ track, onVisitor, onDayStatus: setDayStatus }} />
      </div>
      {backupReason && <Deferred load={loadBackupBanner} props={{ reason: backupReason }} />}
      {backupReason === null && isInstallBannerDue.value && visitor !== 'unknown' && (
        <Deferred load={loadInstallBanner} props={{ hasProgress: visitor === 'returning', isDayDone: isDone }} />
      )}
    </div>
  );
}

/**
 * `public/boot.js` fills this element with cached HTML before the first paint, and Preact leaves that content alone.
 * Its buttons have no handlers, so a tap only marks one as busy, and `ReturningView` passes it on to the live button.
 */
const CachedHtml = ({ part }: { readonly part: keyof RememberedDay }) => (
  <div
    class={styles.remembered}
    data-remembered={part}
    onClick={markButtonAsBusy}
    dangerouslySetInnerHTML={{ __html: '' }}
  />
);

function markButtonAsBusy({ target }: MouseEvent): void {
  if (target instanceof Element) target.closest('button')?.setAttribute('aria-busy', 'true');
}
