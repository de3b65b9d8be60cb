import type { ComponentChildren } from 'preact';
import type { Lesson } from '#content/lessons/lesson.ts';
import { omitPointsRepeatingCard } from '#content/lessons/summary.ts';
import { Prose } from '#view/figures/prose.tsx';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import styles from './section-recap.module.css';

interface WholeIdeaProps {
  readonly section: Lesson;
  /** What the takeaway is on this page. */
  readonly heading: 'h1' | 'h2' | 'h3';
  readonly id?: string;
  /** Takes the place of the picture, and is heard first. */
  readonly card?: ComponentChildren;
  /** Whether that card states the idea itself, so the takeaway and the points that repeat it are left out. */
  readonly isOnCard?: boolean;
  /** Follows the points. Only a page of its own has this, and there the picture can stand beside the words. */
  readonly below?: ComponentChildren;
  /** Stands between the takeaway and the points. */
  readonly children?: ComponentChildren;
}

/** The summary of a section: one picture, the takeaway, and the points in their order. */
export function SectionRecap({
  section: { summary, takeaway = '' },
  heading: Heading,
  id,
  card,
  isOnCard = false,
  below,
  children,
}: WholeIdeaProps) {
  if (!summary) return null;
  const points = isOnCard ? omitPointsRepeatingCard(summary) : summary.points;
  return (
    <div class={styles.frame} id={id}>
      <div class={styles.idea} data-on-card={isOnCard || undefined}>
        {card && (
          <div class={`stack ${styles.picture}`} data-diagram="card">
            {card}
          </div>
        )}
        {!isOnCard && (
          <Heading class={styles.takeaway}>
            <Prose text={takeaway} />
          </Heading>
        )}
        {!card && (
          <div class={styles.picture} data-diagram={below ? 'picture' : undefined}>
            <PictureView picture={summary.picture} />
          </div>
        )}
        <div class={`stack loose ${styles.words}`}>
          {children}
          {points.length > 0 && (
            <ol class={styles.points}>
              {points.map((point) => (
                <li key={point}>
                  <Prose as="p" text={point} />
                </li>
              ))}
            </ol>
          )}
          {below}
        </div>
      </div>
    </div>
  );
}
