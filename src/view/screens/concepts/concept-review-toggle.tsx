import { useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import type { ConceptModel } from './concept-model.ts';

/** Adds the concept's cards to the reviews, or removes them again. */
export function ConceptReviewToggle({ model }: { readonly model: ConceptModel }) {
  const state = model.state.value;
  const isKept = state?.isKept === true;
  const { button, toggled } = useFocusKept(isKept);
  const toggle = async () => {
    if (state === null) return;
    toggled.current = true;
    const isWritten = await (isKept ? model.drop() : model.keep());
    if (isWritten) announce(isKept ? 'No more new cards will be added.' : 'Added to your reviews.');
  };
  if (isKept) {
    return (
      <div class="stack roomy">
        <p class="quiet">
          This concept’s cards are being added to your reviews, up to your new-card limit. If you stop, you keep the
          ones you’ve started.
        </p>
        <Button onClick={() => void toggle()} elementRef={button}>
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
      <Button onClick={() => void toggle()} elementRef={button}>
        Add to my reviews
      </Button>
    </div>
  );
}

/** The pressed button is replaced by one that undoes it, so the focus moves to the new button. */
function useFocusKept(isKept: boolean) {
  const button = useRef<HTMLElement>(null);
  const toggled = useRef(false);
  useLayoutEffect(() => {
    if (toggled.current) button.current?.focus({ preventScroll: true });
    toggled.current = false;
  }, [isKept]);
  return { button, toggled };
}
