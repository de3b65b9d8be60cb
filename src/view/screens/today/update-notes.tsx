import type { VNode } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import type { UpdateNote } from '#content/track.ts';
import { useCollection } from '#view/features/memory/use-collection.ts';
import { Prose } from '#view/figures/prose.tsx';
import { findRetiredCards, RETIRED_CARDS_PATH } from '#study/cards/retired-cards.ts';
import { href } from '#device/services/browser/navigation-service.ts';
import { dismissUpdateNotes } from '#device/services/updates/update-notes.ts';
import { IconButton } from '#view/ui/controls/icon-button.tsx';
import { moveFocus } from '#view/ui/layout/focus.ts';
import { announce } from '#view/ui/layout/live-region.tsx';
import { observeSize } from '#view/ui/layout/observe-size.ts';
import { onWindowEvents } from '#view/ui/layout/window-event.ts';
import styles from './update-notes.module.css';

interface UpdateNotesPanelProps {
  readonly notes: readonly UpdateNote[];
}

/**
 * Shows what has changed in the course. It waits for the learner's cards, because adding the link to retired cards
 * later would shift the layout.
 */
export function UpdateNotesPanel({ notes }: UpdateNotesPanelProps): VNode | null {
  const collection = useCollection();
  return collection && <NotesPanel notes={notes} retiredCount={findRetiredCards(collection).length} />;
}

function NotesPanel({ notes, retiredCount }: UpdateNotesPanelProps & { readonly retiredCount: number }): VNode {
  const headingId = useId();
  const panelRef = useRef<HTMLElement>(null);
  useLayoutEffect(() => keepBelowPrimaryButton(panelRef.current), []);
  useLayoutEffect(() => announce('Quorum has been updated. See What’s new on this page.'), []);
  const dismiss = (): void => {
    // Move focus explicitly, because this may be the learner's first input, and focus recovery only starts after that.
    moveFocus(document.querySelector<HTMLElement>('main h1'));
    dismissUpdateNotes(notes);
  };
  return (
    <section class={styles.panel} ref={panelRef} aria-labelledby={headingId} data-print="no">
      <h2 id={headingId}>What’s new</h2>
      {notes.map(({ id, text }) => (
        <Prose key={id} as="p" text={text} />
      ))}
      {retiredCount > 0 && (
        <a class={styles.retired} href={href(RETIRED_CARDS_PATH)}>
          See {formatCount(retiredCount, 'retired card')}
        </a>
      )}
      <IconButton icon="cross" label="Dismiss what’s new" onClick={dismiss} />
    </section>
  );
}

/**
 * Keeps the sticky panel from covering Today's primary button. It sets `--overhang` to how far the panel would stick out
 * of the viewport if placed below the button, with the page scrolled to the top (negative if it fits). Returns a cleanup
 * function.
 */
function keepBelowPrimaryButton(panel: HTMLElement | null): (() => void) | undefined {
  const page = panel?.closest('main');
  if (!panel || !page) return undefined;
  const measure = (): void => {
    const buttonRect = page.querySelector('[data-primary]')?.getBoundingClientRect();
    const bottomPx = buttonRect && buttonRect.top + scrollY < innerHeight ? buttonRect.bottom + scrollY : 0;
    panel.style.setProperty('--overhang', `${bottomPx + panel.offsetHeight - innerHeight}px`);
  };
  const cleanups = [observeSize(page, measure), onWindowEvents({ resize: measure })];
  return () => cleanups.forEach((cleanup) => cleanup());
}
