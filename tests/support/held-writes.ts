import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { FakeServices } from './fake-services.tsx';

/**
 * Wraps the services so that a test can pause writes to the log. After `hold`, writes wait until `letThrough` is
 * called.
 */
export function holdWrites(services: FakeServices) {
  let release = () => {};
  let gate: Promise<void> | null = null;
  const append: ProgressStore['append'] = async (...args) => {
    await gate;
    return services.progress.append(...args);
  };
  return {
    services: { ...services, progress: { ...services.progress, append } },
    hold: () => {
      gate = new Promise((resolve) => {
        release = resolve;
      });
    },
    letThrough: () => {
      gate = null;
      release();
    },
  };
}
