import type { VNode } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Collection } from '#study/planner/collection.ts';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import { findRetiredCards, getRetiredCardAnchor, RETIRED_CARDS_ID } from '#study/cards/retired-cards.ts';
import { useServices } from '#device/services/services.ts';
import { moveFocus } from '#view/ui/layout/focus.ts';

/** Lists the learner's cards that an update has retired. */
export function RetiredCardsRow({ collection }: { readonly collection: Collection }): VNode | null {
  const retiredCards = findRetiredCards(collection);
  const isLinked = useLinkToRetiredCards();
  if (retiredCards.length === 0) return null;
  return (
    <CollapsibleRow title="Retired cards" isOpen={isLinked} end={retiredCards.length}>
      <h3 id={RETIRED_CARDS_ID}>An update has removed {formatCount(retiredCards.length, 'card')} from your reviews</h3>
      {retiredCards.map(({ id, prompt, reason, reworded }) => (
        <div key={id} id={getRetiredCardAnchor(id)} class="stack tight">
          <strong>{prompt === undefined ? id.replaceAll('-', ' ') : markupToPlainText(prompt)}</strong>
          <p class="quiet">{reason}</p>
          {reworded && (
            <p>
              Your version: <q>{reworded.prompt}</q> {reworded.answer && <q>{reworded.answer}</q>}
            </p>
          )}
        </div>
      ))}
    </CollapsibleRow>
  );
}

/**
 * Returns whether the URL's fragment points to the retired cards or to one of them, and scrolls there if so. The router
 * can't do that, because the cards load later.
 */
function useLinkToRetiredCards(): boolean {
  const { navigation } = useServices();
  const fragment = useMemo(() => navigation.currentUrl().fragment, []);
  const isLinked = fragment.startsWith(RETIRED_CARDS_ID);
  useLayoutEffect(() => {
    if (!isLinked) return;
    const target = document.getElementById(fragment) ?? document.getElementById(RETIRED_CARDS_ID);
    moveFocus(target);
    target?.scrollIntoView({ block: 'start' });
  }, []);
  return isLinked;
}
