import { useLayoutEffect, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { CardDialogRequest } from '#view/features/card-editor/card-dialog.tsx';
import styles from './lesson-screen.module.css';
import { useCardDialog } from '#view/features/card-editor/use-card-dialog.tsx';

/** On some phones, a tap clears the selection before the click fires, so the button stays visible this much longer. */
const HIDE_DELAY_MS = 400;

/**
 * Shows a "Make a card" button while text in the section is selected, then the card dialog, and then a confirmation.
 */
export function CardFromSelection({ module, section }: { readonly module: string; readonly section: string }) {
  const [range, setRange] = useState<Range | null>(null);
  const [savedMessage, setSavedMessage] = useState('');
  const { open, dialog } = useCardDialog((message) => {
    setSavedMessage(message);
    announce(message);
  });
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const onSelectionChange = () => {
      clearTimeout(timer);
      const selectedRange = getSelectedRange();
      if (selectedRange) setRange(selectedRange);
      else timer = setTimeout(() => setRange(null), HIDE_DELAY_MS);
    };
    const dismiss = () => setSavedMessage('');
    document.addEventListener('selectionchange', onSelectionChange);
    document.addEventListener('click', dismiss);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('selectionchange', onSelectionChange);
      document.removeEventListener('click', dismiss);
    };
  }, []);
  if (dialog) return dialog;
  if (!range && !savedMessage) return null;
  return (
    <div class={styles.cardOffer}>
      {savedMessage ? (
        <Notice tone="good" onDismiss={() => setSavedMessage('')}>
          {savedMessage}
        </Notice>
      ) : (
        <Button onClick={() => range && open(buildCardRequest(range, module, section))}>Make a card</Button>
      )}
    </div>
  );
}

/**
 * Finds the paragraph, list item, table cell or code block where the selection starts. Text in a dialog doesn't count.
 */
const findParagraph = ({ startContainer: node }: Range): Element | null =>
  (node instanceof Element ? node : node.parentElement)?.closest('main :is(p, li, td, pre):not(dialog *)') ?? null;

function getSelectedRange(): Range | null {
  const selection = getSelection();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
  return range && findParagraph(range) && range.toString().trim() !== '' ? range.cloneRange() : null;
}

/**
 * Builds the card dialog's input: the selected text, the rest of its paragraph on either side, and a link back to it.
 */
function buildCardRequest(range: Range, module: string, section: string): CardDialogRequest {
  const paragraph = findParagraph(range) ?? document.body;
  const rangeBefore = new Range();
  const rangeAfter = new Range();
  rangeBefore.selectNodeContents(paragraph);
  rangeBefore.setEnd(range.startContainer, range.startOffset);
  rangeAfter.selectNodeContents(paragraph);
  rangeAfter.setStart(range.endContainer, range.endOffset);
  const blockId = paragraph.closest('main [id]')?.id;
  return {
    kind: 'fromSelection',
    texts: [getVisibleText(rangeBefore), getVisibleText(range), getVisibleText(rangeAfter)],
    place: `/learn/${module}/${section}/${blockId ? `#${blockId}` : ''}`,
    paragraph: `${section}#${blockId ?? ''}`,
  };
}

/** Returns the text of the range, without citation numbers, term definitions or screen-reader-only text. */
function getVisibleText(range: Range): string {
  const fragment = range.cloneContents();
  // Adjacent citations are separated by a non-breaking space, and the selection may start or end between them.
  for (const { previousSibling, nextSibling } of fragment.querySelectorAll('sup')) {
    for (const sibling of [previousSibling, nextSibling]) if (sibling?.textContent === '\u00a0') sibling.remove();
  }
  for (const annotation of fragment.querySelectorAll('sup, [role=note], .hidden-text')) annotation.remove();
  for (const block of fragment.querySelectorAll('p, li')) block.append('\n');
  return fragment.textContent ?? '';
}
