import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { ConceptModel } from './concept-model.ts';

/**
 * Starts or stops adding the concept's cards to the reviews. Renders nothing if the concept hasn't been added and has
 * no untaught cards.
 */
export function ConceptReviewToggle({ model }: { readonly model: ConceptModel }) {
  const state = model.state.value;
  const isKept = state?.isKept === true;
  const { buttonRef, wasToggled } = useFocusAfterToggle(isKept);
  const toggle = async () => {
    if (state === null) return;
    wasToggled.current = true;
    const isWritten = await (isKept ? model.stopAddingCards() : model.addToReviews());
    if (isWritten) announce(isKept ? 'No more new cards will be added.' : 'Added to your reviews.');
  };
  if (isKept) {
    return (
      <div class="stack roomy">
        <p class="quiet">
          This concept’s cards are being added to your reviews, up to your new-card limit. If you stop, you keep the
          ones you’ve started.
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
      <p class="quiet">
        You can add {formatCount(state.untaughtCardCount, 'card')} from lessons you haven’t done, up to your new-card
        limit.
      </p>
      <Button onClick={() => void toggle()} elementRef={buttonRef}>
        Add to my reviews
      </Button>
    </div>
  );
}

/**
 * Toggling replaces the pressed button with its opposite, so this moves the focus to the new button. The caller sets
 * `wasToggled` first, so that loading or a change in another tab doesn't take the focus.
 */
function useFocusAfterToggle(isKept: boolean) {
  const buttonRef = useRef<HTMLElement>(null);
  const wasToggled = useRef(false);
  useLayoutEffect(() => {
    if (wasToggled.current) buttonRef.current?.focus({ preventScroll: true });
    wasToggled.current = false;
  }, [isKept]);
  return { buttonRef, wasToggled };
}
