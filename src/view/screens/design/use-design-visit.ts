import { useLayoutEffect, useState } from 'preact/hooks';
import type { DesignModel } from '#simulation/design/model.ts';
import { toConfigFragment } from '#simulation/design/config-link.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import type { UrlParts } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { createDesignVisit, DESIGN_VISIT_KEY, resolveLinkedVisit, type DesignVisit } from './design-visit.ts';

interface VisitState {
  readonly visit: DesignVisit;
  /** Why the link that was opened cannot be used. */
  readonly linkError: string | null;
  /** A prerendered page cannot read the address, so nothing is searched before this. */
  readonly isAddressRead: boolean;
}

/** Keeps the visit, the fragment of the address and the history entry in step. */
export function useDesignVisit(model: DesignModel): VisitState & { readonly setVisit: (visit: DesignVisit) => void } {
  const { navigation } = useServices();
  const [state, setState] = useState<VisitState>({
    visit: createDesignVisit(model),
    linkError: null,
    isAddressRead: false,
  });
  const follow = ({ fragment }: UrlParts): void => {
    const held = navigation.entryState(DESIGN_VISIT_KEY);
    // A citation and the link that skips to the content use the fragment too, but name no set-up.
    const anchor = document.getElementById(fragment);
    anchor?.closest('details')?.setAttribute('open', '');
    const linked = anchor || fragment === '' ? null : resolveLinkedVisit(model, fragment, held);
    setState(({ visit }) => ({
      visit: linked?.ok ? linked.value : (held ?? visit),
      linkError: linked?.ok === false ? linked.error : null,
      isAddressRead: true,
    }));
  };
  useUrlSync({ onChange: follow });
  useLayoutEffect(() => follow(navigation.currentUrl()), []);
  useLayoutEffect(() => {
    if (!state.isAddressRead || state.linkError !== null) return;
    navigation.setEntryState(DESIGN_VISIT_KEY, state.visit);
    navigation.rewriteUrl({ fragment: toConfigFragment(model, state.visit.setUp) });
  }, [state]);
  return { ...state, setVisit: (visit) => setState((was) => ({ ...was, visit, linkError: null })) };
}
