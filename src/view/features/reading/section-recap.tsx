import type { ComponentChildren } from 'preact';
import type { Lesson } from '#content/lessons/lesson.ts';
import { omitPointsRepeatingCard } from '#content/lessons/summary.ts';
import { Prose } from '#view/figures/prose.tsx';
import { PictureView } from '#view/figures/pictures/picture-view.tsx';
import styles from './section-recap.module.css';

interface SectionRecapProps {
  readonly section: Lesson;
  /** The heading level for the takeaway. */
  readonly heading: 'h1' | 'h2' | 'h3';
  readonly id?: string;
  /**
   * A concept card that replaces the picture. Unlike the picture, it precedes the takeaway in the DOM, so screen
   * readers read it first.
   */
  readonly card?: ComponentChildren;
  /**
   * Whether `card` already states the main idea. If so, the takeaway and any points that repeat the card are left out.
   */
  readonly isTakeawayOnCard?: boolean;
  /**
   * Rendered after the points. Passing it also lets the picture sit beside the text (through `data-diagram`), as it
   * does on the standalone summary page.
   */
  readonly below?: ComponentChildren;
  /** Rendered between the takeaway and the points. */
  readonly children?: ComponentChildren;
}

/** A section's summary: a picture, the takeaway and an ordered list of points. Renders nothing if it has no summary. */
export function SectionRecap({
  section: { summary, takeaway = '' },
  heading: Heading,
  id,
  card,
  isTakeawayOnCard = false,
  below,
  children,
}: SectionRecapProps) {
  if (!summary) return null;
  const points = isTakeawayOnCard ? omitPointsRepeatingCard(summary) : summary.points;
  return (
    <div class={styles.frame} id={id}>
      <div class={styles.idea} data-on-card={isTakeawayOnCard || undefined}>
        {card && (
          <div class={`stack ${styles.picture}`} data-diagram="card">
            {card}
          </div>
        )}
        {!isTakeawayOnCard && (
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
