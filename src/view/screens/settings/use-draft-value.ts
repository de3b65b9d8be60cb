import { useState } from 'preact/hooks';

/**
 * Holds a value while the learner types or drags, before it is saved. It starts as the saved value, and returns to it
 * whenever that value changes elsewhere, for example in another tab or by a restore.
 */
export function useDraftValue<Value, Draft>(
  value: Value,
  draftOf: (value: Value) => Draft,
): [Draft, (draft: Draft) => void] {
  const [state, setState] = useState({ value, draft: draftOf(value) });
  const current = state.value === value ? state : { value, draft: draftOf(value) };
  // Otherwise the old draft would come back if the value later returned to what it was.
  if (current !== state) setState(current);
  return [current.draft, (draft) => setState({ value, draft })];
}
