import type { Deck, ModuleSummary } from '#content/compiled.ts';
import { Rail } from '#ui/charts/rail.tsx';
import { Sheet } from '#ui/layout/sheet.tsx';
import { lengthWords } from '#features/memory/memory-words.ts';
import type { ConceptGain } from './review-gains.ts';

interface GainListProps {
  readonly gains: readonly ConceptGain[];
  readonly concepts: Deck['concepts'];
  readonly modules: readonly ModuleSummary[];
}

/** Names the concepts that a review has strengthened, each with a bar for how long its memory lasts now. */
export function GainList({ gains, concepts, modules }: GainListProps) {
  if (gains.length === 0) return null;
  return (
    <Sheet>
      <h3>You will remember these longer</h3>
      <ul class="stack roomy">
        {gains.map(({ concept: id, before, after }) => {
          const concept = concepts.find((each) => each.id === id);
          return (
            <li key={id} class="stack tight" data-hue={modules.find((each) => each.id === concept?.module)?.hue}>
              <p>
                {concept?.name}: <strong>{lengthWords(after.days)}</strong>{' '}
                <span class="quiet">({before.days > 0 ? `was ${lengthWords(before.days)}` : 'new'})</span>
              </p>
              <Rail value={after.filled} />
            </li>
          );
        })}
      </ul>
    </Sheet>
  );
}
