import { useLayoutEffect, useRef } from 'preact/hooks';
import type { UrlParts, UrlChange } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

interface AddressOptions extends UrlChange {
  /** Called when a link, the browser's buttons or the learner change the address of the open screen. */
  readonly onChange?: (address: UrlParts) => void;
}

/**
 * Keeps the query and the fragment of the address equal to the given ones, unless they are `undefined`. It writes before
 * the next paint, so that a link which the learner follows at once leads back to what they saw.
 */
export function useUrlSync({ query, fragment, onChange }: AddressOptions): void {
  const { navigation } = useServices();
  const follow = useRef(onChange);
  follow.current = onChange;
  useLayoutEffect(() => navigation.onUrlChange((address) => follow.current?.(address)), []);
  useLayoutEffect(() => navigation.rewriteUrl({ query, fragment }), [query, fragment]);
}
