import type { Ref } from 'preact';
import { detectTextDirection } from '#view/ui/text/direction.ts';

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Takes the files that are pasted into the field or dropped on it. */
  readonly onFiles?: (files: readonly File[]) => void;
  readonly onFocus?: () => void;
  readonly elementRef?: Ref<HTMLTextAreaElement>;
}

const MOST_ROWS = 10;

/** About how many rows a text fills on a phone. */
const rowsOf = (text: string): number =>
  text.split('\n', MOST_ROWS).reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / 30)), 0);

/** A field for one side of a card. It has no `maxLength`, which would silently cut off what is pasted. */
export function TextField({ label, value, onInput, onFiles, onFocus, elementRef = null }: TextFieldProps) {
  const take = (event: Event & { readonly currentTarget: HTMLElement }, data: DataTransfer | null) => {
    if (!onFiles || !data?.files.length) return;
    // Office programs copy a picture of the selected text along with the text itself.
    if (data.types.includes('text/html') && data.getData('text/plain').trim().includes(' ')) return;
    event.preventDefault();
    event.currentTarget.focus();
    onFiles([...data.files]);
  };
  return (
    <label class="field">
      <span>{label}</span>
      <textarea
        rows={Math.min(MOST_ROWS, Math.max(3, rowsOf(value)))}
        dir={detectTextDirection(value)}
        ref={elementRef}
        value={value}
        onFocus={onFocus}
        onPaste={(event) => take(event, event.clipboardData)}
        onDrop={(event) => take(event, event.dataTransfer)}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
    </label>
  );
}
