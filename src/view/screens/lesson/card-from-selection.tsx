import { useLayoutEffect, useState } from 'preact/hooks';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';
import type { CardDialogRequest } from '#view/features/cards/card-dialog.tsx';
import styles from './lesson-screen.module.css';
import { useCardDialog } from '#view/features/cards/use-card-dialog.tsx';

/** A tap ends the selection before it presses the button on some phones, so the button stays this much longer. */
const LINGER_MS = 400;

/** Offers to make a card while words of a section's text are selected. */
export function CardFromSelection({ module, section }: { readonly module: string; readonly section: string }) {
  const [range, setRange] = useState<Range | null>(null);
  const [saved, setSaved] = useState('');
  const { open, dialog } = useCardDialog((words) => {
    setSaved(words);
    announce(words);
  });
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    const follow = () => {
      clearTimeout(timer);
      const selected = selectedRange();
      if (selected) setRange(selected);
      else timer = setTimeout(() => setRange(null), LINGER_MS);
    };
    const dismiss = () => setSaved('');
    document.addEventListener('selectionchange', follow);
    document.addEventListener('click', dismiss);
    return () => {
      clearTimeout(timer);
      document.removeEventListener('selectionchange', follow);
      document.removeEventListener('click', dismiss);
    };
  }, []);
  if (dialog) return dialog;
  if (!range && !saved) return null;
  return (
    <div class={styles.cardOffer}>
      {saved ? (
        <Notice tone="good" onDismiss={() => setSaved('')}>
          {saved}
        </Notice>
      ) : (
        <Button onClick={() => range && open(taskOf(range, module, section))}>Make a card</Button>
      )}
    </div>
  );
}

const paragraphOf = ({ startContainer: node }: Range): Element | null =>
  (node instanceof Element ? node : node.parentElement)?.closest('main :is(p, li, td, pre):not(dialog *)') ?? null;

function selectedRange(): Range | null {
  const selection = getSelection();
  const range = selection?.rangeCount ? selection.getRangeAt(0) : null;
  return range && paragraphOf(range) && range.toString().trim() !== '' ? range.cloneRange() : null;
}

function taskOf(range: Range, module: string, section: string): CardDialogRequest {
  const paragraph = paragraphOf(range) ?? document.body;
  const before = new Range();
  const after = new Range();
  before.selectNodeContents(paragraph);
  before.setEnd(range.startContainer, range.startOffset);
  after.selectNodeContents(paragraph);
  after.setStart(range.endContainer, range.endOffset);
  const block = paragraph.closest('main [id]')?.id;
  return {
    kind: 'fromSelection',
    texts: [textOf(before), textOf(range), textOf(after)],
    place: `/learn/${module}/${section}/${block ? `#${block}` : ''}`,
    paragraph: `${section}#${block ?? ''}`,
  };
}

/** The words that a reader sees, without the numbers of sources and the meanings of terms. */
function textOf(range: Range): string {
  const copy = range.cloneContents();
  // A non-breaking space keeps two citations apart, and the selection may begin or end between them.
  for (const { previousSibling, nextSibling } of copy.querySelectorAll('sup')) {
    for (const beside of [previousSibling, nextSibling]) if (beside?.textContent === '\u00a0') beside.remove();
  }
  for (const aside of copy.querySelectorAll('sup, [role=note], .hidden-text')) aside.remove();
  for (const block of copy.querySelectorAll('p, li')) block.append('\n');
  return copy.textContent ?? '';
}
