import { signal } from '@preact/signals';

const spoken = signal('');

/**
 * Lets screen readers say a sentence when they have finished the current one. A newer sentence replaces an older one.
 */
export function announce(sentence: string): void {
  // A screen reader does not repeat a sentence that stays the same, so we add an invisible space to it.
  spoken.value = sentence === spoken.peek() ? `${sentence}\u00a0` : sentence;
}

/** The only live region of the app, which the layout renders once. */
export function LiveRegion() {
  return (
    <div class="hidden-text" role="status" aria-live="polite">
      {spoken.value}
    </div>
  );
}
