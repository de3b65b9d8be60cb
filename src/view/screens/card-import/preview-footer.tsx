import { type ReadonlySignal, useComputed } from '@preact/signals';
import { formatCount } from '#base/plural.ts';
import { isDeckNameTooLong } from '#view/features/cards/deck-name-field.tsx';
import { normaliseDeckName } from '#study/progress/decks/deck-naming.ts';
import {
  changesImportMembership,
  countCardsByOutcome,
  type ImportPlan,
  renamesDeck,
  listPlannedSchedules,
} from '#device/services/cards/import-plan.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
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

export function PreviewFooter({ model, step, plan, typedName, awaitsAnswer }: PreviewFootProps) {
  const isBusy = useComputed(() => model.work.value !== null).value;
  const named = { ...plan, deckName: normaliseDeckName(typedName.value ?? '') || plan.deckName };
  const label = labelOf(plan) ?? (renamesDeck(named) ? 'Rename deck' : null);
  return (
    <Footer>
      <ImportStatus model={model} />
      {awaitsAnswer && <p class="quiet">First say whether this is a newer version.</p>}
      <div class={`buttons ${styles.actions}`}>
        <Button onClick={model.startAgain}>Cancel</Button>
        <Button
          variant="go"
          isDisabled={label === null || isBusy || awaitsAnswer || isDeckNameTooLong(named.deckName)}
          onClick={() => void model.apply(step, named)}
        >
          {model.updates.value && plan.continuedName !== undefined ? 'Update' : (label ?? 'Import')}
        </Button>
      </div>
    </Footer>
  );
}

/** `null` if the plan would change nothing. */
function labelOf(plan: ImportPlan): string | null {
  const { texts, cardsToSuspend = [] } = plan;
  const { added, restored, updated } = countCardsByOutcome(texts);
  if (added + restored + updated > 0) return `Import ${formatCount(added + restored + updated, 'card')}`;
  if (listPlannedSchedules(plan).length > 0) return 'Import history';
  if (texts.some(({ conflict, outcome }) => conflict && outcome.kind === 'kept')) return 'Keep mine';
  return cardsToSuspend.length > 0 || changesImportMembership(plan) || texts.some(({ pair }) => pair) ? 'Import' : null;
}
