import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { NavigationService } from '#device/services/browser/navigation-service.ts';
import type { UpdateService } from '#device/services/updates/update-service.ts';
import { createRouter, type Router } from './router.ts';

/**
 * The result of accepting an update:
 * - `postponed`: the learner was in an activity, or started one, before the page could reload. The update is offered
 * again afterwards.
 * - `wouldLose`: a reload would lose unsaved answers.
 */
type UpdateOutcome = 'reloading' | 'postponed' | 'wouldLose';

export interface AppUpdates {
  /** True if a new version is ready and the learner isn't in the middle of an activity. */
  readonly isOffered: ReadonlySignal<boolean>;
  /** Whether the learner is in an activity, such as a card or a check, that a reload mustn't interrupt. */
  readonly isLearnerBusy: () => boolean;
  /** Switches to the new version and reloads the page, unless that would lose answers or interrupt the learner. */
  readonly apply: () => Promise<UpdateOutcome>;
  /** Like `apply`, but skips the check for unsaved answers. Use it after warning the learner about losing them. */
  readonly applyAnyway: () => Promise<UpdateOutcome>;
}

/** The navigation service that screens use, plus the router and update controls that only the app shell uses. */
export interface AppNavigation extends NavigationService, Router {
  readonly updates: AppUpdates;
}

/**
 * Combines the router with the update controls. `prepareReload` writes as many pending answers as it can to the log,
 * and resolves to whether any remaining ones would survive a reload.
 */
export function createNavigation(
  update: Pick<UpdateService, 'updateReady' | 'activate' | 'reload'>,
  prepareReload: () => Promise<boolean>,
): AppNavigation {
  /** The number of activities that have called `suppressUpdatePrompt` and haven't finished yet. */
  const holdCount = signal(0);
  /** True if the learner accepted the update outside an activity, and hasn't started one since. */
  let isUpdateAccepted = false;
  const applyUpdateIfSafe = async (isSafeToReload: () => Promise<boolean>): Promise<UpdateOutcome> => {
    isUpdateAccepted = holdCount.value === 0;
    if (!(await isSafeToReload())) return 'wouldLose';
    await update.activate();
    // Activation can take a while, and the learner may have answered something in the meantime.
    if (isUpdateAccepted && !(await isSafeToReload())) return 'wouldLose';
    if (!isUpdateAccepted) return 'postponed';
    update.reload();
    return 'reloading';
  };
  return {
    ...createRouter(),
    suppressUpdatePrompt: () => {
      holdCount.value++;
      isUpdateAccepted = false;
      let isHoldActive = true;
      return () => {
        if (isHoldActive) holdCount.value--;
        isHoldActive = false;
      };
    },
    updates: {
      isOffered: computed(() => update.updateReady.value && holdCount.value === 0),
      isLearnerBusy: () => holdCount.value > 0,
      apply: () => applyUpdateIfSafe(prepareReload),
      applyAnyway: () => applyUpdateIfSafe(() => Promise.resolve(true)),
    },
  };
}
