import { Button } from '#view/ui/controls/button.tsx';
import { Notice } from '#view/ui/layout/notice.tsx';

interface CardRemovedNoticeProps {
  /** Says whether the card was postponed or suspended. */
  readonly message: string;
  readonly onUndo: () => void;
}

/** Confirms that a card has been removed from the review, and offers to undo that. */
export function CardRemovedNotice({ message, onUndo }: CardRemovedNoticeProps) {
  return <Notice actions={<Button onClick={onUndo}>Undo</Button>}>{message}</Notice>;
}
