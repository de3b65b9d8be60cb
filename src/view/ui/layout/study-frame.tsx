import type { ComponentChildren, Ref, VNode } from 'preact';
import { classNames } from '#view/ui/styles/class-names.ts';
import type { Hue } from '#view/ui/styles/hue.ts';
import styles from './study-frame.module.css';

interface StudyFrameProps {
  readonly hue: Hue | undefined;
  readonly header: ComponentChildren;
  /** The dots that show the learner's progress. */
  readonly progress?: ComponentChildren;
  /** An extra class for the screen's layout on a phone. */
  readonly class?: string | undefined;
  /**
   * Set this for a page that's several screens long, so that it uses a laptop's full height instead of being centred.
   */
  readonly isLong?: boolean;
  /**
   * Set this until the learner's saved place has been read. The screen shows its start until then, which a new visitor
   * can use straight away, but which is hidden from a returning learner.
   */
  readonly isRestoring?: boolean;
  readonly role?: 'article';
  readonly elementRef?: Ref<HTMLDivElement>;
  readonly children: ComponentChildren;
}

/**
 * The layout of every study screen: a top bar, the text, an optional diagram and a `Footer`. The children stay in
 * reading order, so mark the diagram in place with `data-diagram`. The value is `picture`, `board` for a diagram that
 * fills its panel, or `card` for one with its own border. On a wide screen, the diagram takes the left half.
 */
export function StudyFrame(props: StudyFrameProps): VNode {
  const { hue, header, progress, class: className, isLong, isRestoring, role, elementRef, children } = props;
  return (
    <div
      class={classNames('page', styles.frame, isLong && styles.long, className)}
      role={role}
      data-frame
      data-restoring={isRestoring || undefined}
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
