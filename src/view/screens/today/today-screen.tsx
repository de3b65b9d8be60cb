import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { readFirstPaint } from '#device/services/device/first-paint.ts';
import type { RememberedDay } from '#device/services/device/remembered-days.ts';
import { Deferred, preloadComponent } from '#view/ui/layout/deferred.tsx';
import { Logo } from '#view/ui/styles/logo.tsx';
import { PageHeader } from '#view/features/page/page-header.tsx';
import type { Screen } from '#view/features/page/screen.ts';
import { isInstallBannerDue } from '#view/features/saving/install-banner-due.ts';
import { FirstVisit } from './first-visit.tsx';
import type { VisitorKind } from './returning.tsx';
import styles from './today-screen.module.css';

export const todayScreen: Screen<TrackIndex> = {
  load: async (_params, content) => {
    // If this code cannot be loaded now, the view tries again.
    const [track] = await Promise.all([
      content.track(),
      isExpectedBack() && preloadComponent(loadReturning).catch(() => {}),
    ]);
    return track;
  },
  title: () => 'Today',
  View: TodayView,
};

const loadReturning = async () => (await import('./returning.tsx')).ReturningView;
const loadInstallLine = async () => (await import('#view/features/saving/install-banner.tsx')).InstallBanner;
const isExpectedBack = (): boolean => readFirstPaint().isReturning === true;

/**
 * The prerendered page holds what a first visitor sees and what a returning learner sees. `data-returning`, which the
 * document gets before the first paint, shows one of the two until the log has been read, and then the log decides. The
 * part for returning learners is loaded together with the code that reads the log.
 */
function TodayView({ data: track }: { readonly data: TrackIndex }) {
  const [visitor, setVisitor] = useState<VisitorKind>('unknown');
  const [answered, setAnswered] = useState<string | null>(null);
  const [week, setWeek] = useState<ComponentChildren>(null);
  const onVisitor = (next: VisitorKind, choice: string | null, days: ComponentChildren) => {
    // Somebody who is answering the first question keeps seeing it, even if the log turns out to be unreadable.
    setVisitor((before) => (before === 'first' && next !== 'returning' ? before : next));
    setAnswered(choice);
    setWeek(days);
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
        end={visitor === 'unknown' ? <Remembered part="week" /> : week}
      />
      {visitor !== 'returning' && (
        <div class={`page ${styles.first}`}>
          {(visitor === 'first' || !isExpectedBack()) && (
            <FirstVisit track={track} answered={answered} onAnswer={() => setVisitor('first')} />
          )}
        </div>
      )}
      <div class={`page ${styles.returning}`}>
        {visitor === 'unknown' && <Remembered part="steps" />}
        <Deferred load={loadReturning} props={{ track, onVisitor }} />
      </div>
      {isInstallBannerDue.value && visitor !== 'unknown' && (
        <Deferred load={loadInstallLine} props={{ hasProgress: visitor === 'returning' }} />
      )}
    </div>
  );
}

/** `public/boot.js` fills this element before the first paint, and Preact leaves what it finds there alone. */
const Remembered = ({ part }: { readonly part: keyof RememberedDay }) => (
  <div class={styles.remembered} data-remembered={part} dangerouslySetInnerHTML={{ __html: '' }} />
);
