import { useLayoutEffect, useState } from 'preact/hooks';
import type { DesignModel } from '#simulation/design/model.ts';
import { setUpFragment } from '#simulation/design/config-link.ts';
import { useAddress } from '#view/features/page/use-url-sync.ts';
import type { Address } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { firstVisit, VISIT, visitOfLink, type Visit } from './design-visit.ts';

interface VisitState {
  readonly visit: Visit;
  /** Why the link that was opened cannot be used. */
  readonly linkError: string | null;
  /** A prerendered page cannot read the address, so nothing is searched before this. */
  readonly isAddressRead: boolean;
}

/** Keeps the visit, the fragment of the address and the history entry in step. */
export function useVisit(model: DesignModel): VisitState & { readonly setVisit: (visit: Visit) => void } {
  const { navigation } = useServices();
  const [state, setState] = useState<VisitState>({ visit: firstVisit(model), linkError: null, isAddressRead: false });
  const follow = ({ fragment }: Address): void => {
    const held = navigation.entryState(VISIT);
    // A citation and the link that skips to the content use the fragment too, but name no set-up.
    const anchor = document.getElementById(fragment);
    anchor?.closest('details')?.setAttribute('open', '');
    const linked = anchor || fragment === '' ? null : visitOfLink(model, fragment, held);
    setState(({ visit }) => ({
      visit: linked?.ok ? linked.value : (held ?? visit),
      linkError: linked?.ok === false ? linked.error : null,
      isAddressRead: true,
    }));
  };
  useAddress({ onChange: follow });
  useLayoutEffect(() => follow(navigation.address()), []);
  useLayoutEffect(() => {
    if (!state.isAddressRead || state.linkError !== null) return;
    navigation.setEntryState(VISIT, state.visit);
    navigation.rewriteAddress({ fragment: setUpFragment(model, state.visit.setUp) });
  }, [state]);
  return { ...state, setVisit: (visit) => setState((was) => ({ ...was, visit, linkError: null })) };
}
