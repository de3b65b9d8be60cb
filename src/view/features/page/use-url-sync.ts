import { useLayoutEffect, useRef } from 'preact/hooks';
import type { UrlParts, UrlChange } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

interface UrlSyncOptions extends UrlChange {
  /** Called when the current screen's URL is changed by a link, by Back or Forward, or by the learner editing it. */
  readonly onChange?: (url: UrlParts) => void;
}

/**
 * Keeps the URL's query and fragment in sync with the given values, skipping any that are `undefined`. The URL is
 * updated before the next paint, so even if the learner follows a link straight away, Back returns to what they saw.
 */
export function useUrlSync({ query, fragment, onChange }: UrlSyncOptions): void {
  const { navigation } = useServices();
  const onChangeRef = useRef(onChange);
  onChangeRef.current = onChange;
  useLayoutEffect(() => navigation.onUrlChange((url) => onChangeRef.current?.(url)), []);
  useLayoutEffect(() => navigation.rewriteUrl({ query, fragment }), [query, fragment]);
}
