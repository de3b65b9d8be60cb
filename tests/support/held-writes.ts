import type { ProgressStore } from '#services/study/progress-service.ts';
import type { FakeServices } from './fake-services.tsx';

/** The same services, but after `hold`, writes to the log wait until `letThrough` is called. */
export function holdWrites(services: FakeServices) {
  let release = () => {};
  let gate: Promise<void> | null = null;
  const record: ProgressStore['record'] = async (...written) => {
    await gate;
    return services.progress.record(...written);
  };
  return {
    services: { ...services, progress: { ...services.progress, record } },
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
