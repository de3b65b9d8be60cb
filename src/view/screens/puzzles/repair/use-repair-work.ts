import { useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

/** What the player has done in the repair round. The log only records the round once it's solved. */
export interface RepairWork {
  /** The IDs of the switches that are on. */
  readonly switches: readonly string[];
  readonly tried: readonly { readonly id: string; readonly isWorking: boolean }[];
}

const REPAIR_WORK: HistoryStateKey<RepairWork> = { name: 'repairWork' };

/** Keeps the work in the history entry, so that it survives Back, a reload and a look at another round. */
export function useRepairWork(): readonly [RepairWork, (change: Partial<RepairWork>) => void] {
  const { navigation } = useServices();
  const [work, setWork] = useState<RepairWork>(() => navigation.entryState(REPAIR_WORK) ?? { switches: [], tried: [] });
  const updateWork = (change: Partial<RepairWork>): void => {
    navigation.setEntryState(REPAIR_WORK, { ...work, ...change });
    setWork({ ...work, ...change });
  };
  return [work, updateWork];
}
