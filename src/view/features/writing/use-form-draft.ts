import { useRef, useState } from 'preact/hooks';
import { isDeepEqual } from '#base/deep-equal.ts';
import { type Draft, findDraftsByPrefix, createDraft, openDraft } from '#device/services/browser/drafts.ts';
import { migrateSessionCardDraft } from '#device/services/browser/session-card-draft.ts';

interface DraftState<Value> {
  readonly value: Value;
  /** False if the device couldn't store the last change. */
  readonly isStored: boolean;
  /** The value that the learner has just discarded. It's only set while the discard can still be undone. */
  readonly discarded?: Value;
}

interface DraftOptions {
  /**
   * If set, the form starts a new draft instead of restoring one, and offers the existing drafts whose subject starts
   * with this prefix.
   */
  readonly offerSubjectPrefix?: string | undefined;
}

export type FormDraft<Value> = ReturnType<typeof useFormDraft<Value>>;

/**
 * Holds a form's values, and stores them on the device as a draft until they're saved or discarded. `subject` is the ID
 * that the draft is stored under. `savedValue` is the form's value without a draft, and is only read on mount.
 */
export function useFormDraft<Value>(subject: string, savedValue: Value, options: DraftOptions = {}) {
  const [initialValue] = useState(savedValue);
  const [{ draft, restoredValue, offered: offeredDrafts }, setDrafts] = useState(() =>
    openDrafts(subject, initialValue, options),
  );
  const [state, setState] = useState<DraftState<Value>>({ value: restoredValue ?? initialValue, isStored: true });
  const latestValueRef = useRef(state.value);
  // Adding an image is asynchronous, so the change has to go to whichever draft is open when it finishes.
  const draftRef = useRef(draft);
  draftRef.current = draft;
  const isChanged = (value: Value): boolean => !isDeepEqual(value, initialValue);

  const change = (value: Value): void => {
    latestValueRef.current = value;
    // A value that's back to the saved one needs no draft.
    if (!isChanged(value)) draftRef.current.remove();
    const isStored = !isChanged(value) || draftRef.current.save(value);
    setState({ value, isStored });
  };
  return {
    ...state,
    isChanged: isChanged(state.value),
    wasRestored: restoredValue !== undefined,
    /** Returns the latest value, for async callbacks whose closure may hold a stale `value`. */
    latest: (): Value => latestValueRef.current,
    change,
    /** Other unsaved drafts that the learner can switch to. */
    offered: offeredDrafts,
    /**
     * Switches to one of the offered drafts. Anything typed so far stays a separate draft, and is added to the offers.
     */
    switchTo: (chosenDraft: Draft<Value>): void => {
      const typedDrafts = isChanged(latestValueRef.current) ? [{ ...draft, restored: latestValueRef.current }] : [];
      latestValueRef.current = chosenDraft.restored ?? initialValue;
      setDrafts({
        draft: chosenDraft,
        restoredValue: latestValueRef.current,
        offered: [...typedDrafts, ...offeredDrafts.filter((offeredDraft) => offeredDraft !== chosenDraft)],
      });
      setState({ value: latestValueRef.current, isStored: true });
    },
    discard: (): void => {
      const discarded = latestValueRef.current;
      change(initialValue);
      setState({ value: initialValue, isStored: true, discarded });
    },
    /** Deletes the stored draft. Call this once the values are saved. */
    remove: draft.remove,
  };
}

interface OpenDrafts<Value> {
  /** The draft that the form writes to. */
  readonly draft: Draft<Value>;
  /** The value that the draft had when it was opened. */
  readonly restoredValue: Value | undefined;
  /** Other unsaved drafts that the learner can switch to. */
  readonly offered: readonly Draft<Value>[];
}

function openDrafts<Value>(
  subject: string,
  initialValue: Value,
  { offerSubjectPrefix }: DraftOptions,
): OpenDrafts<Value> {
  migrateSessionCardDraft(subject, initialValue);
  if (offerSubjectPrefix === undefined) {
    const draft = openDraft<Value>(subject);
    return { draft, restoredValue: draft.restored, offered: [] };
  }
  return { draft: createDraft(subject), restoredValue: undefined, offered: findDraftsByPrefix(offerSubjectPrefix) };
}
