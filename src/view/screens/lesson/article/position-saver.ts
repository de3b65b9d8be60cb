import { onWindowEvents } from '#view/ui/layout/window-event.ts';

/** A reader who leaves a part sooner than this was only passing it. */
const STAY_MS = 5000;

interface PlaceSaver {
  /** Notes the part that's being read, or with `null` that there's nothing to save. */
  readonly note: (part: number | null) => void;
  /** Saves what's waiting, and stops listening. */
  readonly stop: () => void;
}

/** Saves a part once the reader has stayed in it or leaves the page, so that scrolling up and down doesn't fill the log. */
export function createPositionSaver(save: (part: number) => void): PlaceSaver {
  let waiting: number | null = null;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const note = (part: number | null): void => {
    if (part === waiting) return;
    waiting = part;
    clearTimeout(timer);
    if (part !== null) timer = setTimeout(flush, STAY_MS);
  };
  const flush = (): void => {
    if (waiting !== null) save(waiting);
    note(null);
  };
  const stopListening = onWindowEvents({ pagehide: flush });
  document.addEventListener('visibilitychange', flush);
  return {
    note,
    stop: () => {
      stopListening();
      document.removeEventListener('visibilitychange', flush);
      flush();
    },
  };
}
