import { computed, signal, type ReadonlySignal } from '@preact/signals';
import type { NavigationService } from '#device/services/device/navigation-service.ts';
import type { UpdateService } from '#device/services/updates/update-service.ts';
import { createRouter, type Router } from './router.ts';

/**
 * What became of a tap on the offer. It is `postponed` if the learner began something before the switch had come, and
 * the version is then offered again afterwards.
 */
type UpdateOutcome = 'reloading' | 'postponed' | 'wouldLose';

export interface AppUpdates {
  /** Whether a new version is ready and the learner is not in the middle of something. */
  readonly isOffered: ReadonlySignal<boolean>;
  /** Whether the learner is in the middle of something, which no reload may interrupt. */
  readonly isHeld: () => boolean;
  /** Switches to the new version and reloads the page, unless that would lose answers or interrupt the learner. */
  readonly apply: () => Promise<UpdateOutcome>;
  /** Like `apply`, but for a learner who has been told that answers will be lost. */
  readonly applyAnyway: () => Promise<UpdateOutcome>;
}

/** The navigation service that screens use, and in addition what only the app itself may use. */
export interface AppNavigation extends NavigationService, Router {
  readonly updates: AppUpdates;
}

/** `prepareReload` writes what it can to the log, and resolves with whether the rest survives a reload. */
export function createNavigation(
  update: Pick<UpdateService, 'updateReady' | 'activate' | 'reload'>,
  prepareReload: () => Promise<boolean>,
): AppNavigation {
  const holds = signal(0);
  let isAccepted = false;
  const applyIf = async (isSafe: () => Promise<boolean>): Promise<UpdateOutcome> => {
    isAccepted = holds.value === 0;
    if (!(await isSafe())) return 'wouldLose';
    await update.activate();
    // The switch can take a while, and the learner may have answered something in that time.
    if (isAccepted && !(await isSafe())) return 'wouldLose';
    if (!isAccepted) return 'postponed';
    update.reload();
    return 'reloading';
  };
  return {
    ...createRouter(),
    holdUpdates: () => {
      holds.value++;
      isAccepted = false;
      let isHeld = true;
      return () => {
        if (isHeld) holds.value--;
        isHeld = false;
      };
    },
    updates: {
      isOffered: computed(() => update.updateReady.value && holds.value === 0),
      isHeld: () => holds.value > 0,
      apply: () => applyIf(prepareReload),
      applyAnyway: () => applyIf(() => Promise.resolve(true)),
    },
  };
}
