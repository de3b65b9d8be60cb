import type { Ref } from 'preact';
import { detectTextDirection } from '#view/ui/text/direction.ts';

interface TextFieldProps {
  readonly label: string;
  readonly value: string;
  readonly onInput: (value: string) => void;
  /** Called with the files that are pasted into the field or dropped on it. */
  readonly onFiles?: (files: readonly File[]) => void;
  readonly onFocus?: () => void;
  readonly elementRef?: Ref<HTMLTextAreaElement>;
}

const MAX_ROWS = 10;

/** Estimates how many rows the text fills on a phone, at 30 characters per row. */
const estimateRows = (text: string): number =>
  text.split('\n', MAX_ROWS).reduce((rows, line) => rows + Math.max(1, Math.ceil(line.length / 30)), 0);

/** A field for one side of a card. It has no `maxLength`, which would silently cut off what is pasted. */
export function TextField({ label, value, onInput, onFiles, onFocus, elementRef = null }: TextFieldProps) {
  const handleFiles = (event: Event & { readonly currentTarget: HTMLElement }, data: DataTransfer | null) => {
    if (!onFiles || !data?.files.length) return;
    // Office apps copy an image of the selected text along with the text itself. So if there's HTML with more than one
    // word, let the browser paste the text.
    if (data.types.includes('text/html') && data.getData('text/plain').trim().includes(' ')) return;
    event.preventDefault();
    event.currentTarget.focus();
    onFiles([...data.files]);
  };
  return (
    <label class="field">
      <span>{label}</span>
      <textarea
        rows={Math.min(MAX_ROWS, Math.max(3, estimateRows(value)))}
        dir={detectTextDirection(value)}
        ref={elementRef}
        value={value}
        onFocus={onFocus}
        onPaste={(event) => handleFiles(event, event.clipboardData)}
        onDrop={(event) => handleFiles(event, event.dataTransfer)}
        onInput={(event) => onInput(event.currentTarget.value)}
      />
    </label>
  );
}
