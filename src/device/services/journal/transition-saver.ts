/**
 * How a screen saves one action by the learner. The next state is shown at once, and the events are written to the log
 * behind it.
 */
import type { ProgressEvent } from '#study/progress/log/event.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import type { PendingEvent } from './pending-event.ts';
import { createWriteQueue } from './write-queue.ts';

/** The part of a screen's state that the saver owns. */
export interface SavingState {
  /** How many transitions are on screen, but not in the log yet. */
  readonly unsavedCount: number;
  readonly error: StorageError | null;
}

export const nothingToSave: SavingState = { unsavedCount: 0, error: null };

/** The next state, followed by the events to write in one transaction. */
export type ScreenTransition<State> = readonly [state: State, ...events: PendingEvent[]];

interface StateStore<State> {
  readonly state: { readonly value: State };
  readonly set: (change: Partial<State>) => void;
}

export interface TransitionSaver<State> extends ReturnType<typeof createWriteQueue> {
  /**
   * Shows the next state and queues the events. Once they're in the log, whatever `onSaved` returns is shown along with
   * the lower `unsavedCount`. Resolves to false if the write failed, in which case the events stay in the queue.
   * A transition without events is only shown, so `onSaved` isn't called.
   */
  readonly saveTransition: (
    transition: ScreenTransition<State>,
    onSaved?: (writtenEvents: readonly ProgressEvent[]) => Partial<State> | void,
  ) => Promise<boolean>;
}

export function createTransitionSaver<State extends SavingState>(
  services: Parameters<typeof createWriteQueue>[0],
  { state, set }: StateStore<State>,
): TransitionSaver<State> {
  const queue = createWriteQueue(services, (error) => {
    if (error !== state.value.error) set({ ...state.value, error });
  });
  return {
    ...queue,
    saveTransition: async ([nextState, ...events], onSaved) => {
      // Setting an unchanged state would still render the screen again, which is too costly for a scroll handler.
      if (events.length === 0 && nextState === state.value) return true;
      set({ ...nextState, unsavedCount: state.value.unsavedCount + Number(events.length > 0) });
      if (events.length === 0) return true;
      return queue.write(events, (writtenEvents) => {
        const change = onSaved?.(writtenEvents);
        set({ ...state.value, ...change, unsavedCount: state.value.unsavedCount - 1 });
      });
    },
  };
}
