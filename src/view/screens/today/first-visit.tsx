import { useEffect, useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { FirstQuestion } from './first-question.tsx';
import styles from './today-screen.module.css';

interface FirstVisitProps {
  readonly track: TrackIndex;
  /** The ID of the option that the learner chose on an earlier visit, or `null`. */
  readonly loggedAnswer: string | null;
  readonly onAnswer: () => void;
}

/** Shows the course's opening question, or its title if it has none, followed by an introduction to the course. */
export function FirstVisit({
  track: { title: courseTitle, hook, modules, subject },
  loggedAnswer,
  onAnswer,
}: FirstVisitProps) {
  // Only wide screens show the module covers, so they're rendered later to keep the first paint on a phone fast.
  const [hasCovers, setCovers] = useState(false);
  const isWide = useMediaQuery('(min-width: 1080px)');
  useEffect(() => setCovers(isWide), [isWide]);
  const firstModule = modules[0];
  const firstSectionId = hook?.startsAt ?? firstModule?.sections[0]?.id;
  const firstLessonUrl = href(
    firstModule && firstSectionId ? `/learn/${firstModule.id}/${firstSectionId}/` : '/learn/',
  );
  return (
    <>
      <section class={`stack ${styles.hook}`} data-hue={firstModule?.hue}>
        {hook ? (
          <FirstQuestion {...{ hook, firstLessonUrl, loggedAnswer, onAnswer }} />
        ) : (
          <>
            <h2 class={styles.question}>{courseTitle}</h2>
            <Button variant="go" href={firstLessonUrl}>
              Start the course
            </Button>
          </>
        )}
      </section>
      <section class={`stack loose ${styles.about}`}>
        <p>Quorum is a course on {subject}. It works offline and needs no account.</p>
        {firstModule && firstModule.checkItemCount > 0 && (
          <p>
            Know some of it already? <a href={href(`/check/${firstModule.id}/`)}>Take the check first</a>, and skip what
            you pass.
          </p>
        )}
        <ul class="stack loose">
          {modules.map(({ id, title, hue, minutes, cover }) => (
            <li key={id} class="entry" data-hue={hue}>
              {cover && <div class={styles.cover}>{hasCovers && <DrawingView drawing={cover} isDecorative />}</div>}
              <p class="kicker">
                Module {id} · {minutes} min
              </p>
              <a class="ask" href={href(`/learn/${id}/`)}>
                {title}
              </a>
            </li>
          ))}
        </ul>
        <div class="buttons even" data-secondary>
          <Button variant="quiet" href={href('/learn/')}>
            See the whole course
          </Button>
          <Button variant="quiet" href={href('/you/settings/#backup')}>
            Restore a backup
          </Button>
          <Button variant="quiet" href={href('/you/sync/')}>
            Sync with another device
          </Button>
        </div>
      </section>
    </>
  );
}
