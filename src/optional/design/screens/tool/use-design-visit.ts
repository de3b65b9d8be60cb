import { useLayoutEffect, useState } from 'preact/hooks';
import type { DesignModel } from '#optional/design/rules/model.ts';
import { toConfigFragment } from '#optional/design/rules/config-link.ts';
import { useUrlSync } from '#view/features/page/use-url-sync.ts';
import type { UrlParts } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';
import { createDesignVisit, DESIGN_VISIT_KEY, resolveLinkedVisit, type DesignVisit } from './design-visit.ts';

interface VisitState {
  readonly visit: DesignVisit;
  /** Why the link that was opened can't be used, or `null` if there's no such problem. */
  readonly linkError: string | null;
  /** Whether the URL has been read. A prerendered page can't read it, and no search starts until then. */
  readonly isUrlRead: boolean;
}

/**
 * Holds the visit (the learner's configuration, view and guess), and keeps it in sync with the URL's fragment and the
 * history entry.
 */
export function useDesignVisit(model: DesignModel): VisitState & { readonly setVisit: (visit: DesignVisit) => void } {
  const { navigation } = useServices();
  const [state, setState] = useState<VisitState>({
    visit: createDesignVisit(model),
    linkError: null,
    isUrlRead: false,
  });
  const syncFromUrl = ({ fragment }: UrlParts): void => {
    const savedVisit = navigation.entryState(DESIGN_VISIT_KEY);
    // Citations and the "skip to content" link use the fragment too, but for an element rather than a configuration. In
    // that case, reveal the element and keep the visit. The effect below then restores the configuration's fragment.
    const linkedElement = document.getElementById(fragment);
    linkedElement?.closest('details')?.setAttribute('open', '');
    const linkedVisit = linkedElement || fragment === '' ? null : resolveLinkedVisit(model, fragment, savedVisit);
    setState(({ visit }) => ({
      visit: linkedVisit?.ok ? linkedVisit.value : (savedVisit ?? visit),
      linkError: linkedVisit?.ok === false ? linkedVisit.error : null,
      isUrlRead: true,
    }));
  };
  useUrlSync({ onChange: syncFromUrl });
  useLayoutEffect(() => syncFromUrl(navigation.currentUrl()), []);
  useLayoutEffect(() => {
    if (!state.isUrlRead || state.linkError !== null) return;
    navigation.setEntryState(DESIGN_VISIT_KEY, state.visit);
    navigation.rewriteUrl({ fragment: toConfigFragment(model, state.visit.setUp) });
  }, [state]);
  return { ...state, setVisit: (visit) => setState((previous) => ({ ...previous, visit, linkError: null })) };
}
