import { createContext } from 'preact';
import { useContext } from 'preact/hooks';
import { assert } from '#base/assert.ts';
import type { ProgressStore } from '#device/storage/progress-store.ts';
import type { BackupService } from './backup/backup-service.ts';
import type { Clock } from './browser/clock.ts';
import type { ContentService } from './content/content-service.ts';
import type { DeviceService } from './browser/device-service.ts';
import type { ImageStore } from '#device/storage/images/image-store.ts';
import type { Journal } from './journal/journal.ts';
import type { NavigationService } from './browser/navigation-service.ts';
import type { SearchService } from './simulation/search-service.ts';
import type { SnapshotService } from './snapshots/snapshot-service.ts';
import type { LazySync } from './lazy-sync.ts';
import type { OptionalFeatures } from './optional-features.ts';

/** Everything that a screen can use from the outside world. Tests pass in fakes. */
export interface Services {
  /** The course's compiled content. */
  readonly content: ContentService;
  /** The learner's event log, and the rows that are derived from it. */
  readonly progress: ProgressStore;
  /** The images on the learner's own cards. */
  readonly images: ImageStore;
  /** The learner's actions that aren't in the log yet. */
  readonly journal: Journal;
  readonly clock: Clock;
  /**
   * Milliseconds since the page was opened. Use this to measure short durations, because the wall clock can be changed.
   */
  readonly pageAgeMs: () => number;
  readonly backup: BackupService;
  readonly snapshots: SnapshotService;
  readonly sync: LazySync;
  readonly optional: OptionalFeatures;
  readonly device: DeviceService;
  readonly navigation: NavigationService;
  /** The simulator's searches, for the lab and the puzzles. */
  readonly searches: SearchService;
  /** Returns a new random seed at each call. */
  readonly newSeed: () => number;
}

export const ServicesContext = createContext<Services | null>(null);

export function useServices(): Services {
  const services = useContext(ServicesContext);
  assert(services !== null, 'no services were provided');
  return services;
}
