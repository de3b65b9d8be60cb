import { useRef, useState } from 'preact/hooks';
import { type Draft, findDraftsByPrefix, createDraft, openDraft } from '#device/services/device/drafts.ts';

interface DraftState<Value> {
  readonly value: Value;
  /** False if the device could not keep the last change. */
  readonly isStored: boolean;
  /** What the learner has just discarded, for as long as that can be undone. */
  readonly discarded?: Value;
}

interface DraftOptions<Value> {
  /** With this, the form opens without a draft, and offers those whose subjects begin with it. */
  readonly offerSubjectPrefix?: string | undefined;
  /** Looks for a draft of an earlier release. */
  readonly readLegacyDraft?: () => Value | undefined;
}

export type FormDraft<Value> = ReturnType<typeof useFormDraft<Value>>;

/** The values of a form, which stay on the device until they are saved or discarded. `start` is what is saved now. */
export function useFormDraft<Value>(subject: string, start: Value, options: DraftOptions<Value> = {}) {
  const [first] = useState(start);
  const [{ draft, opened, offered }, setDrafts] = useState(() => openDrafts(subject, options));
  const [state, setState] = useState<DraftState<Value>>({ value: opened ?? first, isStored: true });
  const latest = useRef(state.value);
  // A picture that is still being added changes the draft that is open by then.
  const current = useRef(draft);
  current.current = draft;
  const isChanged = (value: Value): boolean => JSON.stringify(value) !== JSON.stringify(first);

  const change = (value: Value): void => {
    latest.current = value;
    if (!isChanged(value)) current.current.remove();
    const isStored = !isChanged(value) || current.current.save(value);
    setState({ value, isStored });
  };
  return {
    ...state,
    isChanged: isChanged(state.value),
    wasRestored: opened !== undefined,
    /** The value after the last change, for code that runs later than the render that it comes from. */
    latest: (): Value => latest.current,
    change,
    offered,
    /** Goes on with an offered draft. What was typed until then stays a draft of its own, and is offered in turn. */
    goOnWith: (chosen: Draft<Value>): void => {
      const typed = isChanged(latest.current) ? [{ ...draft, restored: latest.current }] : [];
      latest.current = chosen.restored ?? first;
      setDrafts({
        draft: chosen,
        opened: latest.current,
        offered: [...typed, ...offered.filter((each) => each !== chosen)],
      });
      setState({ value: latest.current, isStored: true });
    },
    discard: (): void => {
      const discarded = latest.current;
      change(first);
      setState({ value: first, isStored: true, discarded });
    },
    /** Call this once the values are saved. */
    remove: draft.remove,
  };
}

interface OpenDrafts<Value> {
  /** The draft that the form writes to, and the value that it had when it was opened. */
  readonly draft: Draft<Value>;
  readonly opened: Value | undefined;
  readonly offered: readonly Draft<Value>[];
}

function openDrafts<Value>(
  subject: string,
  { offerSubjectPrefix, readLegacyDraft }: DraftOptions<Value>,
): OpenDrafts<Value> {
  const found = openDraft<Value>(subject);
  const olderValue = found.restored === undefined ? readLegacyDraft?.() : undefined;
  if (olderValue !== undefined) found.save(olderValue);
  if (offerSubjectPrefix === undefined) return { draft: found, opened: found.restored ?? olderValue, offered: [] };
  return { draft: createDraft(subject), opened: undefined, offered: findDraftsByPrefix(offerSubjectPrefix) };
}
