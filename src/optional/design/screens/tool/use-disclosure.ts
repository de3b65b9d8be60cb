import { useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/browser/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

/** The names of the disclosures that the learner has toggled away from their initial state. */
const TOGGLED_DISCLOSURES_KEY: HistoryStateKey<readonly string[]> = { name: 'toggledFolds' };

export interface DisclosureState {
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
}

/**
 * Stores a disclosure's state in the history entry, so that it's restored when the learner comes back from a link
 * inside it. The disclosure mustn't be prerendered.
 */
export function usePersistedDisclosure(name: string, startsOpen: boolean): DisclosureState {
  const { navigation } = useServices();
  const getToggledNames = (): readonly string[] => navigation.entryState(TOGGLED_DISCLOSURES_KEY) ?? [];
  const [isOpen, setOpen] = useState(() => getToggledNames().includes(name) !== startsOpen);
  const onToggle = (isNowOpen: boolean): void => {
    setOpen(isNowOpen);
    const otherNames = getToggledNames().filter((toggledName) => toggledName !== name);
    navigation.setEntryState(TOGGLED_DISCLOSURES_KEY, isNowOpen === startsOpen ? otherNames : [...otherNames, name]);
  };
  return { isOpen, onToggle };
}
