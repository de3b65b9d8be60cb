import type { VNode } from 'preact';
import { strengths, type ConceptLevel } from '#study/progress/memory/concept-level.ts';
import styles from './level-meter.module.css';
import { formatConceptLevel } from './memory-labels.ts';

/**
 * Shows a concept's level as a label and four bars, one for each strength. For a fading concept, no bars are filled,
 * and the label says "Fading".
 */
export function LevelMeter({ level }: { readonly level: ConceptLevel | undefined }): VNode {
  const filledBars = level && !level.isFading ? strengths.indexOf(level.strength) + 1 : 0;
  return (
    <span class={styles.level} data-level={level?.isFading ? 'fading' : level?.strength}>
      {formatConceptLevel(level)}
      <svg viewBox="0 0 27 18" aria-hidden>
        {strengths.map((strength, index) => (
          <rect
            key={strength}
            data-reached={index < filledBars || undefined}
            x={1 + 7 * index}
            y={11.5 - 3.5 * index}
            width="4"
            height={5.5 + 3.5 * index}
            rx="0.7"
          />
        ))}
      </svg>
    </span>
  );
}
