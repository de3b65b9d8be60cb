import type { VNode } from 'preact';
import { LengthNotice } from './length-notice.tsx';
import { checkTextLength } from './text-length.ts';
import styles from './typed-answer.module.css';

/** How much is quoted of a text that's too long to save, which could be thousands of screens. */
const EXCERPT_CHARACTERS = 300;

/** Quotes what the learner typed, once its field has gone. */
export function TypedAnswer({
  text,
  class: className = '',
}: {
  readonly text: string;
  readonly class?: string;
}): VNode {
  const shownText = checkTextLength(text) === null ? text.trim() : `${text.slice(0, EXCERPT_CHARACTERS)}…`;
  return (
    <>
      {shownText !== '' && (
        <blockquote class={`${styles.typed} ${className}`} dir="auto">
          {shownText}
        </blockquote>
      )}
      <LengthNotice text={text} />
    </>
  );
}
