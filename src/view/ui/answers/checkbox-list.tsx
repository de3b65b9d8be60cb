import { ChoiceGroup, type ChoiceGroupProps } from './option-list.tsx';

interface CheckboxListProps extends ChoiceGroupProps {
  readonly chosen: readonly string[];
  readonly onChoose: (chosen: readonly string[]) => void;
  /** The number of correct options. */
  readonly count: number;
}

/** A "select all that apply" list. Until it's answered, its hint says how many options to choose. */
export function CheckboxList({ chosen, onChoose, count, ...rest }: CheckboxListProps) {
  const hint = rest.right === undefined && formatSelectionHint(count, chosen);
  return (
    <ChoiceGroup
      type="checkbox"
      chosen={chosen}
      onChoose={(id) => onChoose(toggleOptionId(chosen, id))}
      hint={hint}
      {...rest}
    />
  );
}

export const formatSelectionHint = (count: number, chosen: readonly string[]): string =>
  `Choose ${count} (${chosen.length} selected)`;

/** Adds an option to the chosen ones, or removes it. */
export const toggleOptionId = (chosen: readonly string[], id: string): readonly string[] =>
  chosen.includes(id) ? chosen.filter((chosenId) => chosenId !== id) : [...chosen, id];
