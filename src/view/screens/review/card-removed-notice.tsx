import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

interface SetAsideNoticeProps {
  /** Says whether the card returns tomorrow or stays away. */
  readonly words: string;
  readonly onUndo: () => void;
}

/** Says that a card has left the review, and offers to bring it back. */
export function CardRemovedNotice({ words, onUndo }: SetAsideNoticeProps) {
  return <Notice actions={<Button onClick={onUndo}>Undo</Button>}>{words}</Notice>;
}
