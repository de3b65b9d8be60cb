import type { ComponentChildren, Ref, VNode } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './study-frame.module.css';

interface StudyFrameProps {
  readonly hue: Hue | undefined;
  readonly header: ComponentChildren;
  /** The beads that show how far the learner is. */
  readonly progress?: ComponentChildren;
  /** For the screen's layout on a phone. */
  readonly class?: string | undefined;
  /** A page that's several screens long uses a laptop's whole height, instead of being centred. */
  readonly isLong?: boolean;
  readonly role?: 'article';
  readonly elementRef?: Ref<HTMLDivElement>;
  readonly children: ComponentChildren;
}

/**
 * The page of every study screen: a bar, the words, an optional diagram and a `Foot`. The children stay in reading order,
 * so the diagram is marked where it stands, with `data-diagram`. Its value is `picture`, `board` for one that fills its
 * panel, or `card` for one with its own border. On a wide screen, it gets the left half.
 */
export function StudyFrame(props: StudyFrameProps): VNode {
  const { hue, header, progress, class: own, isLong, role, elementRef, children } = props;
  return (
    <div
      class={classNames('page', styles.frame, isLong && styles.long, own)}
      role={role}
      data-frame
      data-hue={hue}
      ref={elementRef ?? null}
    >
      <div class={styles.bar} data-bar>
        {header}
        {progress && <div data-progress>{progress}</div>}
      </div>
      {children}
    </div>
  );
}
