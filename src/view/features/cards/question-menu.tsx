import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { Item } from '#content/questions/item.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { MenuDialog } from '#view/ui/controls/menu-dialog.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { useCardDialog } from './use-card-dialog.tsx';

/** Lets the learner report an answered question, or make a card of one that they missed. */
export function QuestionMenu({ item, isMissed }: { readonly item: Item; readonly isMissed: boolean }): VNode {
  const [isOpen, setOpen] = useState(false);
  const [saved, setSaved] = useState('');
  const { open, dialog } = useCardDialog((words) => {
    setSaved(words);
    announce(words);
  });
  const actions = {
    'Make a card': isMissed ? () => open({ kind: 'fromQuestion', item }) : null,
    'Report a mistake': () => open({ kind: 'report', what: 'question', reported: item }),
  };
  return (
    <>
      <IconButton icon="more" label="Question options" onClick={() => setOpen(true)} />
      {isOpen && <MenuDialog title="Question options" isOpen onClose={() => setOpen(false)} actions={actions} />}
      {saved && <p class="quiet">{saved}</p>}
      {dialog}
    </>
  );
}
