import { useState } from 'preact/hooks';
import type { HistoryStateKey } from '#device/services/device/navigation-service.ts';
import { useServices } from '#device/services/services.ts';

const TOGGLED_FOLDS: HistoryStateKey<readonly string[]> = { name: 'toggledFolds' };

export interface DisclosureState {
  readonly isOpen: boolean;
  readonly onToggle: (isOpen: boolean) => void;
}

/** A fold that keeps its state when the learner comes back from a link inside it. It must not be prerendered. */
export function usePersistedDisclosure(name: string, startsOpen: boolean): DisclosureState {
  const { navigation } = useServices();
  const toggled = (): readonly string[] => navigation.entryState(TOGGLED_FOLDS) ?? [];
  const [isOpen, setOpen] = useState(() => toggled().includes(name) !== startsOpen);
  const onToggle = (isNowOpen: boolean): void => {
    setOpen(isNowOpen);
    const others = toggled().filter((each) => each !== name);
    navigation.setEntryState(TOGGLED_FOLDS, isNowOpen === startsOpen ? others : [...others, name]);
  };
  return { isOpen, onToggle };
}
