import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Item } from '#content/questions/item.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { MenuDialog } from '#view/ui/controls/menu-dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { getItemAnswerText } from './item-answer-text.ts';
import { useCardDialog } from './use-card-dialog.tsx';

/** Lets the learner report a question after answering it, or make a card from one that they missed. */
export function QuestionMenu({ item, isMissed }: { readonly item: Item; readonly isMissed: boolean }): VNode {
  const [isOpen, setOpen] = useState(false);
  const [savedMessage, setSavedMessage] = useState('');
  const { open, dialog } = useCardDialog((message) => {
    setSavedMessage(message);
    announce(message);
  });
  // A question that doesn't work as text opens an empty card.
  const cardLabel = getItemAnswerText(item) === undefined ? 'Write your own card' : 'Make a card';
  const actions = {
    [cardLabel]: isMissed ? () => open({ kind: 'fromQuestion', item }) : null,
    'Report a mistake': () => open({ kind: 'report', what: 'question', reported: item }),
  };
  return (
    <>
      <IconButton icon="more" label="Question options" onClick={() => setOpen(true)} />
      {isOpen && <MenuDialog title="Question options" isOpen onClose={() => setOpen(false)} actions={actions} />}
      {savedMessage && <p class="quiet">{savedMessage}</p>}
      {dialog}
    </>
  );
}
