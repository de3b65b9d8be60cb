import { expect, test, vi } from 'vitest';
import { createTransitionSaver, nothingToSave } from '#device/services/journal/transition-saver.ts';
import { createModelState } from '#view/features/page/screen-model.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';

test('a transition without events is only shown, and doesn’t render the screen again if nothing has changed', async () => {
  const { state, set } = createModelState({ ...nothingToSave, position: 0 });
  const { saveTransition } = createTransitionSaver(fakeServices(), { state, set });
  const onSaved = vi.fn<() => void>();
  await saveTransition([{ ...state.value, position: 1 }], onSaved);
  const shownState = state.value;
  expect(shownState).toEqual({ ...nothingToSave, position: 1 });
  await saveTransition([shownState], onSaved);
  expect(state.value).toBe(shownState);
  expect(onSaved).not.toHaveBeenCalled();
});
