import { signal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';

/** An announcement newer than this is assumed not to have been spoken yet, so it's repeated if its dialog closes. */
const SPEECH_DELAY_MS = 150;

const announcement = signal('');
/** The IDs of the open dialogs, topmost last. Everything outside the topmost is inert, so screen readers ignore it. */
const openDialogIds = signal<readonly string[]>([]);
/** Set while the latest announcement may not have been spoken yet. */
let unspokenTimer: ReturnType<typeof setTimeout> | undefined;
/** The timer that repeats an announcement after its dialog has closed. */
let repeatTimer: typeof unspokenTimer;

/** Has screen readers speak a sentence once they finish the current one. A newer announcement replaces an older one. */
export function announce(sentence: string): void {
  // Screen readers don't repeat unchanged text, so add a no-break space to make it differ.
  announcement.value = sentence === announcement.peek() ? `${sentence}\u00a0` : sentence;
  clearTimeout(unspokenTimer);
  clearTimeout(repeatTimer);
  unspokenTimer = setTimeout(() => (unspokenTimer = undefined), SPEECH_DELAY_MS);
}

/**
 * Announces that a dialog has closed. The Orca screen reader can miss the focus returning to a button, and say nothing.
 */
export const announceClosed = (): void => announce('Dialog closed.');

/**
 * The ARIA live region that `announce` writes to. The layout has one, and so does each open dialog, which passes its
 * ID.
 */
export function LiveRegion({ dialog: dialogId }: { readonly dialog?: string }) {
  useLayoutEffect(() => {
    if (!dialogId) return () => clearTimeout(repeatTimer);
    announcement.value = '';
    openDialogIds.value = [...openDialogIds.peek(), dialogId];
    return () => {
      const unspokenSentence = unspokenTimer && announcement.peek();
      announcement.value = '';
      openDialogIds.value = openDialogIds.peek().filter((id) => id !== dialogId);
      // Wait for the focus to return first, because the focus change would interrupt the announcement.
      if (unspokenSentence) repeatTimer = setTimeout(() => announce(unspokenSentence), SPEECH_DELAY_MS);
    };
  }, []);
  const isActive = openDialogIds.value.at(-1) === dialogId;
  return (
    <div class="hidden-text" role={isActive ? 'status' : undefined} aria-live="polite">
      {isActive && announcement.value}
    </div>
  );
}
