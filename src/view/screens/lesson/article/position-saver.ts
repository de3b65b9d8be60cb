import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** A reader who leaves a part sooner than this was only scrolling past it. */
const MIN_DWELL_MS = 5000;

interface PositionSaver {
  /** Reports the index of the part that's being read. `null` cancels the pending save. */
  readonly reportPart: (part: number | null) => void;
  /** Saves the pending position, if there is one, and removes the listeners. */
  readonly stop: () => void;
}

/**
 * Debounces saving the reading position, so that scrolling up and down doesn't fill the log. A part is saved once the
 * reader has stayed in it for `MIN_DWELL_MS`, or when they leave or hide the page.
 */
export function createPositionSaver(save: (part: number) => void): PositionSaver {
  let pendingPart: number | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const reportPart = (part: number | null): void => {
    if (part === pendingPart) return;
    pendingPart = part;
    clearTimeout(timer);
    if (part !== null) timer = setTimeout(flush, MIN_DWELL_MS);
  };
  const flush = (): void => {
    if (pendingPart !== null) save(pendingPart);
    reportPart(null);
  };
  const stopListening = onWindowEvents({ pagehide: flush });
  document.addEventListener('visibilitychange', flush);
  return {
    reportPart,
    stop: () => {
      stopListening();
      document.removeEventListener('visibilitychange', flush);
      flush();
    },
  };
}
