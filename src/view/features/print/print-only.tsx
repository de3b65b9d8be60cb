import type { ComponentType } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

interface OnPaperProps<Props> {
  /** Loads the component. Pass the same function each time. */
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
  /** Whether to print this below the content of the screen, instead of replacing it. */
  readonly isAppended?: boolean;
}

/**
 * Content that appears only in print. Its code is loaded after the screen, so that printing does not have to wait for
 * it, and it is rendered only while the browser prints.
 */
export function PrintOnly<Props extends object>({ load, props, isAppended = false }: OnPaperProps<Props>) {
  const [Component, setComponent] = useState<ComponentType<Props> | null>(null);
  const isPrinting = useIsPrinting();
  useEffect(() => {
    load().then(
      (loaded) => setComponent(() => loaded),
      // If the code cannot be loaded, the browser prints the screen as it is.
      () => {},
    );
  }, []);
  if (!Component || !isPrinting) return null;
  return (
    <div data-print={isAppended ? 'also' : 'only'}>
      <Component {...props} />
    </div>
  );
}

/** Becomes true before the browser lays out the printed pages, early enough for the content to be rendered. */
function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  // A plain effect runs after the paint, and would miss printing that starts as soon as the screen shows.
  useLayoutEffect(
    () => onWindowEvents({ beforeprint: () => setPrinting(true), afterprint: () => setPrinting(false) }),
    [],
  );
  return isPrinting;
}
