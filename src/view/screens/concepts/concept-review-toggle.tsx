import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { ConceptModel } from './concept-model.ts';

/**
 * Starts or stops adding the concept's cards to the reviews. Renders nothing if the concept hasn't been added and has
 * no cards from lessons that the learner hasn't done (`untaughtCardCount`).
 */
export function ConceptReviewToggle({ model }: { readonly model: ConceptModel }) {
  const state = model.state.value;
  const isAddedToReviews = state?.isKept === true;
  const { buttonRef, wasToggled } = useFocusAfterToggle(isAddedToReviews);
  const toggle = async () => {
    if (state === null) return;
    wasToggled.current = true;
    const wasSaved = await (isAddedToReviews ? model.stopAddingCards() : model.addToReviews());
    if (wasSaved) announce(isAddedToReviews ? 'No more new cards will be added.' : 'Added to your reviews.');
  };
  if (isAddedToReviews) {
    return (
      <div class="stack roomy">
        <p class="quiet">
          This concept’s cards are being added to your reviews. If you stop, you keep the ones you’ve started.
        </p>
        <Button onClick={() => void toggle()} elementRef={buttonRef}>
          Stop adding cards
        </Button>
      </div>
    );
  }
  if (!state?.untaughtCardCount) return null;
  return (
    <div class="stack roomy">
      <p class="quiet">You can add {formatCount(state.untaughtCardCount, 'card')} from sections you haven’t done.</p>
      <Button onClick={() => void toggle()} elementRef={buttonRef}>
        Add to my reviews
      </Button>
    </div>
  );
}

/**
 * Toggling replaces the pressed button with its opposite, so this moves the focus to the new button. The focus only
 * moves if the caller has set `wasToggled`, because `isAddedToReviews` also changes on load and from other tabs.
 */
function useFocusAfterToggle(isAddedToReviews: boolean) {
  const buttonRef = useRef<HTMLElement>(null);
  const wasToggled = useRef(false);
  useLayoutEffect(() => {
    if (wasToggled.current) buttonRef.current?.focus({ preventScroll: true });
    wasToggled.current = false;
  }, [isAddedToReviews]);
  return { buttonRef, wasToggled };
}
