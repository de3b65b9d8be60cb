import type { Ref, VNode } from 'preact';
import { LengthNotice } from '#view/features/writing/length-notice.tsx';
import { checkTextLength } from '#view/features/writing/text-length.ts';
import { normaliseDeckName } from '#study/progress/decks/deck-naming.ts';

const MAX_DECK_NAME_CHARACTERS = 80;

export const isDeckNameTooLong = (name: string): boolean => checkTextLength(name, MAX_DECK_NAME_CHARACTERS) !== null;

interface DeckNameFieldProps {
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** The name that is used if the field is left empty. */
  readonly placeholder?: string;
  readonly elementRef?: Ref<HTMLInputElement>;
}

export function DeckNameField({ value, onInput, placeholder, elementRef = null }: DeckNameFieldProps): VNode {
  return (
    <>
      <label class="field">
        <span>Deck name</span>
        <input
          ref={elementRef}
          type="text"
          dir="auto"
          autocomplete="off"
          value={value}
          placeholder={placeholder}
          onInput={({ currentTarget }) => onInput(currentTarget.value)}
        />
      </label>
      <LengthNotice text={normaliseDeckName(value)} limit={MAX_DECK_NAME_CHARACTERS} />
    </>
  );
}
