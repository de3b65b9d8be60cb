import type { VNode } from 'preact';
import type { ConceptMastery } from '#study/progress/mastery/mastery.ts';
import { Icon } from '#view/ui/styles/icon.tsx';
import styles from './mastered-tick.module.css';

/** Follows a concept's name in a list. The rest of its status is on its own page. */
export function MasteredTick({ mastery }: { readonly mastery: ConceptMastery | undefined }): VNode | null {
  if (mastery?.status !== 'mastered') return null;
  return (
    <span class={styles.tick}>
      <Icon name="check" />
      <span class="hidden-text">, mastered</span>
    </span>
  );
}
