import { type ReadonlySignal, useComputed } from '@preact/signals';
import { counted } from '#base/plural.ts';
import { isNameTooLong } from '#view/features/cards/deck-name-field.tsx';
import { tidiedName } from '#study/progress/decks/deck-naming.ts';
import {
  changesHoldings,
  countCards,
  type ImportPlan,
  renamesDeck,
  schedulesOf,
} from '#device/services/cards/import-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Foot } from '#view/ui/layout/footer.tsx';
import type { ImportModel, PreviewStep } from './import-model.ts';
import styles from './import-screen.module.css';
import { ImportStatus } from './import-status.tsx';

interface PreviewFootProps {
  readonly model: ImportModel;
  readonly step: PreviewStep;
  /** With all of the learner's choices, except for the deck's name. */
  readonly plan: ImportPlan;
  readonly typedName: ReadonlySignal<string | null>;
  readonly awaitsAnswer: boolean;
}

export function PreviewFoot({ model, step, plan, typedName, awaitsAnswer }: PreviewFootProps) {
  const isBusy = useComputed(() => model.work.value !== null).value;
  const named = { ...plan, deckName: tidiedName(typedName.value ?? '') || plan.deckName };
  const label = labelOf(plan) ?? (renamesDeck(named) ? 'Rename deck' : null);
  return (
    <Foot>
      <ImportStatus model={model} />
      {awaitsAnswer && <p class="quiet">First say whether this is a newer version.</p>}
      <div class={`buttons ${styles.actions}`}>
        <Button onClick={model.startAgain}>Cancel</Button>
        <Button
          variant="go"
          isOff={label === null || isBusy || awaitsAnswer || isNameTooLong(named.deckName)}
          onClick={() => void model.apply(step, named)}
        >
          {model.updates.value && plan.continuedName !== undefined ? 'Update' : (label ?? 'Import')}
        </Button>
      </div>
    </Foot>
  );
}

/** `null` if the plan would change nothing. */
function labelOf(plan: ImportPlan): string | null {
  const { texts, putsAway = [] } = plan;
  const { added, restored, updated } = countCards(texts);
  if (added + restored + updated > 0) return `Import ${counted(added + restored + updated, 'card')}`;
  if (schedulesOf(plan).length > 0) return 'Import history';
  if (texts.some(({ conflict, outcome }) => conflict && outcome.kind === 'kept')) return 'Keep mine';
  return putsAway.length > 0 || changesHoldings(plan) || texts.some(({ pair }) => pair) ? 'Import' : null;
}
