import type { VNode } from 'preact';
import type { ConceptMastery, MasteryPart } from '#study/progress/mastery/mastery.ts';
import { Icon, type IconName } from '#view/ui/styles/icon.tsx';
import styles from './part-icons.module.css';

export const partIconNames: Readonly<Record<MasteryPart['kind'], IconName>> = {
  lesson: 'learn',
  cards: 'practise',
  quiz: 'question',
  puzzle: 'puzzle',
};

/** Filled if the part is done, and dashed if it isn't. */
export const PartIcon = ({ part }: { readonly part: MasteryPart }): VNode => (
  <span class={styles.icon} data-part={part.kind} data-done={part.isDone || undefined}>
    <Icon name={partIconNames[part.kind]} />
  </span>
);

/** A concept's parts in a row, where adjacent done ones join up. It's decorative, so show the status in words too. */
export const PartIcons = ({ mastery }: { readonly mastery: ConceptMastery }): VNode => (
  <span class={styles.row}>
    {mastery.parts.map((part) => (
      <PartIcon key={part.kind} part={part} />
    ))}
  </span>
);
