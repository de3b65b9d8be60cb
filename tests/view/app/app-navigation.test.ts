import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { createNavigation } from '#view/app/app-navigation.ts';

test('a new version is offered once it is ready and no screen is holding updates back', () => {
  const updateReady = signal(false);
  const { updates, holdUpdates } = createNavigation(
    { updateReady, activate: async () => {}, reload: () => {} },
    async () => true,
  );
  expect(updates.isOffered.value).toBe(false);
  const first = holdUpdates();
  const second = holdUpdates();
  updateReady.value = true;
  expect(updates.isOffered.value).toBe(false);
  first();
  first();
  expect(updates.isOffered.value).toBe(false);
  second();
  expect(updates.isOffered.value).toBe(true);
});

/** A new version whose worker takes over only when the test calls `switchNow`. */
function slowUpdate(isSafe = () => true) {
  const steps: string[] = [];
  let switchNow = () => {};
  const switched = new Promise<void>((resolve) => (switchNow = resolve));
  const activate = () => (steps.push('activate'), switched);
  const update = { updateReady: signal(true), activate, reload: () => void steps.push('reload') };
  return { ...createNavigation(update, async () => isSafe()), steps, switchNow };
}

test('a new version is not loaded if the reload would lose answers, unless the learner insists', async () => {
  let isSafe = false;
  const { updates, steps, switchNow } = slowUpdate(() => isSafe);
  switchNow();
  expect([await updates.apply(), steps]).toEqual(['wouldLose', []]);
  isSafe = true;
  expect([await updates.apply(), steps.splice(0)]).toEqual(['reloading', ['activate', 'reload']]);
  isSafe = false;
  expect([await updates.applyAnyway(), steps]).toEqual(['reloading', ['activate', 'reload']]);
});

test('an answer that could not be saved while the switch was on its way stops the reload', async () => {
  let isSafe = true;
  const { updates, steps, switchNow } = slowUpdate(() => isSafe);
  const outcome = updates.apply();
  await expect.poll(() => steps).toEqual(['activate']);
  isSafe = false;
  switchNow();
  expect([await outcome, steps]).toEqual(['wouldLose', ['activate']]);
});

test.each([
  ['apply', 'is still open'],
  ['apply', 'has just ended'],
  ['applyAnyway', 'is still open'],
] as const)('after %s, a late switch does not reload the page if a card or a check %s', async (accept, state) => {
  const { updates, holdUpdates, steps, switchNow } = slowUpdate();
  const outcome = updates[accept]();
  const release = holdUpdates();
  if (state === 'has just ended') release();
  switchNow();
  expect([await outcome, steps]).toEqual(['postponed', ['activate']]);
  release();
  expect([updates.isOffered.value, steps]).toEqual([true, ['activate']]);
  expect(await updates.apply()).toBe('reloading');
});
