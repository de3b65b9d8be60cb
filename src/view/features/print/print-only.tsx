import type { ComponentType } from 'preact';
import { useEffect, useLayoutEffect, useState } from 'preact/hooks';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';

interface PrintOnlyProps<Props> {
  /** Loads the component. Pass the same function each time. */
  readonly load: () => Promise<ComponentType<Props>>;
  readonly props: Props;
  /** Whether to print this after the screen's content instead of replacing it. */
  readonly isAppended?: boolean;
}

/**
 * Content that only appears in print. Its code is loaded once the screen has mounted, so that printing doesn't have to
 * wait for it. It's only rendered while the browser is printing.
 */
export function PrintOnly<Props extends object>({ load, props, isAppended = false }: PrintOnlyProps<Props>) {
  const [Component, setComponent] = useState<ComponentType<Props> | null>(null);
  const isPrinting = useIsPrinting();
  useEffect(() => {
    load().then(
      (component) => setComponent(() => component),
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
  // `useEffect` runs after the paint, so it would miss a print that starts as soon as the screen appears.
  useLayoutEffect(
    () => onWindowEvents({ beforeprint: () => setPrinting(true), afterprint: () => setPrinting(false) }),
    [],
  );
  return isPrinting;
}
