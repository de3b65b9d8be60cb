import type { Ref, VNode } from 'preact';

const LONGEST_DECK_NAME_CHARACTERS = 80;

interface DeckNameFieldProps {
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** The name that is used if the field is left empty. */
  readonly placeholder?: string;
  readonly elementRef?: Ref<HTMLInputElement>;
}

export function DeckNameField({ value, onInput, placeholder, elementRef = null }: DeckNameFieldProps): VNode {
  return (
    <label class="field">
      <span>Deck name</span>
      <input
        ref={elementRef}
        type="text"
        dir="auto"
        autocomplete="off"
        maxLength={LONGEST_DECK_NAME_CHARACTERS}
        value={value}
        placeholder={placeholder}
        onInput={({ currentTarget }) => onInput(currentTarget.value)}
      />
    </label>
  );
}
