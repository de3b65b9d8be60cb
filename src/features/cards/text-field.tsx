import type { Ref } from 'preact';

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  readonly elementRef?: Ref<HTMLTextAreaElement>;
}

/** A field for one side of a card. It has no `maxLength`, which would silently cut off what is pasted. */
export function TextField({ label, value, onInput, elementRef = null }: TextFieldProps) {
  return (
    <label class="field">
      <span>{label}</span>
      <textarea
        rows={3}
        dir="auto"
        ref={elementRef}
        value={value}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
    </label>
  );
}
