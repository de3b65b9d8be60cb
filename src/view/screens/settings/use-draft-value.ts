import { useState } from 'preact/hooks';

/**
 * Holds an unsaved value while the learner types or drags. The draft starts as the saved value, and is reset whenever
 * that value changes elsewhere, for example in another tab or through a restore.
 */
export function useDraftValue<Value, Draft>(
  value: Value,
  toDraft: (value: Value) => Draft,
): [Draft, (draft: Draft) => void] {
  const [stored, setStored] = useState({ value, draft: toDraft(value) });
  const current = stored.value === value ? stored : { value, draft: toDraft(value) };
  // Store the reset, or the old draft would reappear if the value later changed back.
  if (current !== stored) setStored(current);
  return [current.draft, (draft) => setStored({ value, draft })];
}
