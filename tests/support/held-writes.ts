import type { ProgressStore } from '#device/services/study/progress-service.ts';
import type { FakeServices } from './fake-services.tsx';

/** The same services, but after `hold`, writes to the log wait until `letThrough` is called. */
export function holdWrites(services: FakeServices) {
  let release = () => {};
  let gate: Promise<void> | null = null;
  const append: ProgressStore['append'] = async (...written) => {
    await gate;
    return services.progress.append(...written);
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
