import { useRef } from 'preact/hooks';
import { Prose } from '#figures/prose.tsx';
import { Button } from '#ui/controls/button.tsx';
import { Disclosure } from '#ui/controls/disclosure.tsx';
import { announce } from '#ui/layout/live-region.tsx';
import { hiddenBlank } from '#ui/text/markup.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { counted } from '#features/words/counted.ts';
import { Part } from '#features/page/you-page.tsx';
import type { OwnCard, YouModel } from './you-model.ts';
import styles from './you-screen.module.css';

/** The cards that the learner has reworded or taken out of the reviews. */
export function OwnCardsPart({ model }: { readonly model: YouModel }) {
  const state = model.state.value;
  const heading = useRef<HTMLHeadingElement>(null);
  const act = async (written: Promise<boolean>, words: string) => {
    if (!(await written)) return;
    announce(words);
    // The pressed button has disappeared together with its card.
    heading.current?.focus();
  };
  const restore = ({ card }: OwnCard) => act(model.restoreWords(card.id), 'Original wording restored.');
  const bringBack = ({ card }: OwnCard) => act(model.bringBack(card.id), 'The card is back in your reviews.');
  return (
    <Part title="Your cards" headingRef={heading}>
      {state && state.reworded.length + state.putAway.length > 0 && (
        <Sheet tone="list">
          {state.reworded.length > 0 && (
            <Disclosure summary={`${counted(state.reworded.length, 'card')} in your words`}>
              <ul class={`stack lines ${styles.cards}`}>
                {state.reworded.map((own) => (
                  <Reworded key={own.card.id} own={own} onRestore={() => void restore(own)} />
                ))}
              </ul>
            </Disclosure>
          )}
          {state.putAway.length > 0 && (
            <Disclosure summary={`${counted(state.putAway.length, 'card')} put away`}>
              <ul class={`stack lines ${styles.cards}`}>
                {state.putAway.map((own) => (
                  <PutAway key={own.card.id} own={own} onBringBack={() => void bringBack(own)} />
                ))}
              </ul>
            </Disclosure>
          )}
        </Sheet>
      )}
      <p class="quiet">
        In a review, “Card options” lets you put a card away or reword it. Those cards will appear here.
      </p>
    </Part>
  );
}

interface RewordedProps {
  readonly own: OwnCard;
  readonly onRestore: () => void;
}

function Reworded({ own: { card, row }, onRestore }: RewordedProps) {
  return (
    <li class="stack">
      <Prose as="p" class="ask" text={row.reworded?.prompt ?? ''} />
      {row.reworded?.answer && <Prose as="p" text={row.reworded.answer} />}
      <p class="quiet">
        Original: <Prose text={card.prompt} />
      </p>
      <Button onClick={onRestore}>Restore the original words</Button>
    </li>
  );
}

interface PutAwayProps {
  readonly own: OwnCard;
  readonly onBringBack: () => void;
}

function PutAway({ own: { card, row }, onBringBack }: PutAwayProps) {
  return (
    <li class="stack">
      <Prose as="p" class="ask" text={row.reworded?.prompt ?? card.prompt} blank={hiddenBlank} />
      <Button onClick={onBringBack}>Bring back</Button>
    </li>
  );
}
