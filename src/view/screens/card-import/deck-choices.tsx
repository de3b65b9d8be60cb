import { useState } from 'preact/hooks';
import type { PackageDeck } from '#device/services/cards/package-service.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { CollapsibleRow } from '#view/features/page/collapsible-row.tsx';
import { LabelledCheckbox } from './column-choices.tsx';
import type { ImportModel } from './import-model.ts';

interface DeckChoicesProps {
  readonly model: ImportModel;
  readonly decks: readonly PackageDeck[];
  /** Whether the learner has to choose before anything can be imported. */
  readonly isNeeded: boolean;
}

/** More decks than these would push the cards out of sight, so their list starts folded. */
const MOST_OPEN = 4;

export function DeckChoices({ model, decks, isNeeded }: DeckChoicesProps) {
  const leftOut = new Set(model.choices.value.leftOutDecks);
  const [startsOpen] = useState(isNeeded || decks.length <= MOST_OPEN);
  const leaveOut = (names: readonly string[]): void => void model.choose({ leftOutDecks: names });
  // As in Anki, a deck includes the decks within it.
  const choose = (deck: string, isOn: boolean): void =>
    leaveOut(
      decks.map(({ name }) => name).filter((name) => (`${name}::`.startsWith(`${deck}::`) ? !isOn : leftOut.has(name))),
    );
  return (
    <CollapsibleRow title="Decks" end={`${decks.length - leftOut.size} of ${decks.length}`} isOpen={startsOpen}>
      <div role="group" aria-label="Decks">
        {decks.map(({ name, cards }) => (
          <LabelledCheckbox
            key={name}
            label={`${name.replaceAll('::', ' › ')} (${cards})`}
            isChecked={!leftOut.has(name)}
            onChange={(isOn) => choose(name, isOn)}
          />
        ))}
      </div>
      {decks.length > 2 && (
        <Button onClick={() => leaveOut(leftOut.size > 0 ? [] : decks.map(({ name }) => name))}>
          {leftOut.size > 0 ? 'Select all' : 'Select none'}
        </Button>
      )}
    </CollapsibleRow>
  );
}
