import { useEffect, useState } from 'preact/hooks';
import type { TrackIndex } from '#content/compiled.ts';
import { href } from '#device/services/device/navigation-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { useMediaQuery } from '#view/ui/layout/use-media-query.ts';
import { FirstQuestion } from './first-question.tsx';
import styles from './today-screen.module.css';

interface FirstVisitProps {
  readonly track: TrackIndex;
  /** The answer from an earlier visit, or `null`. */
  readonly answered: string | null;
  readonly onAnswer: () => void;
}

/** The first question of the course, or else its title, and what the course is. */
export function FirstVisit({ track: { title, hook, modules, subject }, answered, onAnswer }: FirstVisitProps) {
  // Only a wide screen shows the covers, so the first paint of a phone must not pay for them.
  const [hasCovers, setCovers] = useState(false);
  const isWide = useMediaQuery('(min-width: 1080px)');
  useEffect(() => setCovers(isWide), [isWide]);
  const first = modules[0];
  const section = hook?.startsAt ?? first?.sections[0]?.id;
  const start = href(first && section ? `/learn/${first.id}/${section}/` : '/learn/');
  return (
    <>
      <section class={`stack ${styles.hook}`} data-hue={first?.hue}>
        {hook ? (
          <FirstQuestion {...{ hook, start, answered, onAnswer }} />
        ) : (
          <>
            <h2 class={styles.question}>{title}</h2>
            <Button variant="go" href={start}>
              Start the course
            </Button>
          </>
        )}
      </section>
      <section class={`stack loose ${styles.about}`}>
        <p>Quorum is a course on {subject} that runs on your phone, works offline and needs no account.</p>
        {first && first.items > 0 && (
          <p>
            Know some of it already? <a href={href(`/check/${first.id}/`)}>Take the check first</a>, and skip what you
            pass.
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
