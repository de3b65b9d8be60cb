import { useComputed } from '@preact/signals';
import { useLayoutEffect, useState } from 'preact/hooks';
import type { CoverDrawing } from '#content/figures/drawing.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Banner } from '#view/ui/drawing/banner.tsx';
import { DrawingView } from '#view/ui/drawing/drawing-view.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import { FileButton } from '#view/features/backup/file-button.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import type { ImportModel } from './import-model.ts';
import styles from './import-screen.module.css';
import { ImportStatus } from './import-status.tsx';

/** Each entry is a format's name, its hue in the drawing, and its description. */
const supportedFormats = [
  ['Anki', 'indigo', 'A package (.apkg or .colpkg) with its images and your history, or a text export.'],
  [
    'Markdown',
    'amber',
    'Questions as headings, Q: and A:, or Obsidian’s ::, ? and ==blanks==. Choose several files at once, together with their images.',
  ],
  [
    'Sheets',
    'teal',
    'CSV or TSV with a question and its answer in each row, lines with a separator such as ---, or a JSON list of cards.',
  ],
] as const;

const drawing: CoverDrawing = {
  meaning: 'Anki, Markdown and spreadsheets can all be imported as cards.',
  isWide: true,
  nodes: [
    ...supportedFormats.map(([id, hue], index) => ({
      id,
      label: id,
      hue,
      at: [62, 18 + 32 * index] as [number, number],
    })),
    { id: 'cards', at: [256, 44], state: 'filled', size: 'large', name: 'your cards' },
  ],
  wires: supportedFormats.map(([from, hue]) => ({ from, to: 'cards', hue, isCurved: true, message: { along: 0.4 } })),
};

/** The first step, where the learner chooses or drops files, or pastes text. */
export function ImportStart({ model }: { readonly model: ImportModel }) {
  const isBusy = useComputed(() => model.operation.value !== null).value;
  const pastedText = model.pastedText.value;
  // The paste section opens once there's text, such as a restored draft, and stays open if that text is cleared.
  const [hadText, setHadText] = useState(false);
  if (pastedText !== '' && !hadText) setHadText(true);
  useDroppedFiles((files) => void model.open(files));
  return (
    <>
      <Banner>
        <DrawingView drawing={drawing} />
      </Banner>
      <div class="stack tight">
        <h2 class={styles.result}>{model.updatedImportId.value ? 'Choose the newer version' : 'Import your decks'}</h2>
        <p class="read">
          {model.updatedImportId.value
            ? 'Changed and reworded cards keep their schedules and your edits. You’ll see a preview before anything changes.'
            : 'You’ll see the cards before anything is added, and your files stay on this device.'}
        </p>
      </div>
      <RowList>
        <CollapsibleRow title="Supported files">
          {supportedFormats.map(([name, , description]) => (
            <p key={name}>
              <strong>{name}.</strong> {description}
            </p>
          ))}
        </CollapsibleRow>
        <CollapsibleRow title="Paste text instead" isOpen={hadText}>
          <label class="field">
            <span>Paste rows, each with a question and its answer, or JSON or Markdown</span>
            <textarea
              rows={6}
              wrap="off"
              spellcheck={false}
              value={pastedText}
              onInput={(event) => model.setPastedText(event.currentTarget.value)}
            />
          </label>
          <Button isDisabled={isBusy || pastedText.trim() === ''} onClick={() => void model.open(pastedText)}>
            Preview rows
          </Button>
        </CollapsibleRow>
      </RowList>
      <Footer>
        <ImportStatus model={model} />
        <FileButton isDisabled={isBusy} isMultiple isPrimary onChoose={(_, files) => void model.open(files)}>
          Choose a file
        </FileButton>
      </Footer>
    </>
  );
}

/** Handles files dropped anywhere in the window. Otherwise, the browser would leave the app to display them. */
function useDroppedFiles(onDrop: (files: readonly File[]) => void): void {
  const handleDragEvent = (event: Event): void => {
    const dataTransfer = (event as DragEvent).dataTransfer;
    if (!dataTransfer?.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') onDrop([...dataTransfer.files]);
  };
  // `useEffect` runs after the paint, so it would miss a file that's dropped as soon as the screen appears.
  useLayoutEffect(() => onWindowEvents({ dragover: handleDragEvent, drop: handleDragEvent }), []);
}
