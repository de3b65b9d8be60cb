import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import { createNavigation } from '#app/navigation/app-navigation.ts';

test('a new version is offered once it is ready and no screen is holding updates back', () => {
  const updateReady = signal(false);
  const { updates, suppressUpdatePrompt } = createNavigation(
    { updateReady, activate: async () => {}, reload: () => {} },
    async () => true,
  );
  expect(updates.isOffered.value).toBe(false);
  const releaseFirstHold = suppressUpdatePrompt();
  const releaseSecondHold = suppressUpdatePrompt();
  updateReady.value = true;
  expect(updates.isOffered.value).toBe(false);
  releaseFirstHold();
  // Releasing the same hold twice must not release the other one.
  releaseFirstHold();
  expect(updates.isOffered.value).toBe(false);
  releaseSecondHold();
  expect(updates.isOffered.value).toBe(true);
});

/**
 * Creates a navigation with an update ready. The new service worker only takes over when the test calls `switchNow`.
 * `steps` records the activation and the reload, and `isSafe` says whether a reload would keep all of the learner's
 * answers.
 */
function setUpSlowUpdate(isSafe = () => true) {
  const steps: string[] = [];
  let switchNow = () => {};
  const activation = new Promise<void>((resolve) => (switchNow = resolve));
  const activate = () => (steps.push('activate'), activation);
  const update = { updateReady: signal(true), activate, reload: () => void steps.push('reload') };
  return { ...createNavigation(update, async () => isSafe()), steps, switchNow };
}

test('a new version is not loaded if the reload would lose answers, unless the learner insists', async () => {
  let isSafe = false;
  const { updates, steps, switchNow } = setUpSlowUpdate(() => isSafe);
  switchNow();
  expect([await updates.apply(), steps]).toEqual(['wouldLose', []]);
  isSafe = true;
  expect([await updates.apply(), steps.splice(0)]).toEqual(['reloading', ['activate', 'reload']]);
  isSafe = false;
  expect([await updates.applyAnyway(), steps]).toEqual(['reloading', ['activate', 'reload']]);
});

test('an answer that fails to save while the new version is activating stops the reload', async () => {
  let isSafe = true;
  const { updates, steps, switchNow } = setUpSlowUpdate(() => isSafe);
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
] as const)(
  'after %s, a late activation doesn’t reload the page if a card or a check %s',
  async (applyMethod, holdState) => {
    const { updates, suppressUpdatePrompt, steps, switchNow } = setUpSlowUpdate();
    const outcome = updates[applyMethod]();
    const release = suppressUpdatePrompt();
    if (holdState === 'has just ended') release();
    switchNow();
    expect([await outcome, steps]).toEqual(['postponed', ['activate']]);
    release();
    expect([updates.isOffered.value, steps]).toEqual([true, ['activate']]);
    expect(await updates.apply()).toBe('reloading');
  },
);
