import { computed, signal, type ReadonlySignal } from '@preact/signals';
import { href, type NavigationService } from '#services/device/navigation-service.ts';
import type { UpdateService } from '#services/updates/update-service.ts';

export interface Updates {
  /** Whether a new version is ready and the learner is not in the middle of something. */
  readonly isOffered: ReadonlySignal<boolean>;
  /**
   * Reloads the page to switch to the new version. If that would lose answers, changes nothing and resolves with false.
   */
  readonly apply: () => Promise<boolean>;
  /** Like `apply`, but for a learner who has been told that answers will be lost. */
  readonly applyAnyway: () => void;
}

/** The navigation service that screens use, and in addition what only the app itself may use. */
export interface AppNavigation extends NavigationService {
  /** Called on each render with the router's own function for changing the page. */
  readonly bind: (route: (url: string, replace?: boolean) => void) => void;
  readonly updates: Updates;
}

/** `prepareReload` writes what it can to the log, and resolves with whether the rest survives a reload. */
export function createNavigation(
  update: Pick<UpdateService, 'updateReady' | 'apply'>,
  prepareReload: () => Promise<boolean>,
): AppNavigation {
  let route: (url: string, replace?: boolean) => void = (url) => location.assign(url);
  const holds = signal(0);
  return {
    bind: (next) => {
      route = next;
    },
    go: (path) => route(href(path)),
    replace: (path) => route(href(path), true),
    holdUpdates: () => {
      holds.value++;
      let isHeld = true;
      return () => {
        if (isHeld) holds.value--;
        isHeld = false;
      };
    },
    updates: {
      isOffered: computed(() => update.updateReady.value && holds.value === 0),
      apply: async () => {
        const isSafe = await prepareReload();
        if (isSafe) update.apply();
        return isSafe;
      },
      applyAnyway: update.apply,
    },
  };
}
