import { useState } from 'preact/hooks';

/** The option that the learner has picked for a prediction without running it yet, and the way to pick another. */
export type PickedOption = readonly [option: string | null, pick: (option: string) => void];

/** A figure keeps the option itself, unless its page does that. */
export function usePicked(kept: PickedOption | undefined): PickedOption {
  const own = useState<string | null>(null);
  return kept ?? own;
}
