import { type ReadonlySignal, useComputed } from '@preact/signals';
import { formatCount } from '#base/plural.ts';
import { isDeckNameTooLong } from '#view/features/card-editor/deck-name-field.tsx';
import { normaliseDeckName } from '#study/progress/decks/deck-naming.ts';
import {
  changesImportMembership,
  countCardsByOutcome,
  renamesDeck,
  listPlannedSchedules,
} from '#optional/card-files/services/import-plan.ts';
import type { ImportPlan } from '#optional/card-files/worker/import/plan-import.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Footer } from '#view/ui/layout/footer.tsx';
import { getQuestionId } from '#optional/card-files/rules/table/column-question.ts';
import { describeQuestionColumn } from './column-questions.tsx';
import type { ImportModel, PreviewStep } from './import-model.ts';
import styles from './import-screen.module.css';
import { ImportStatus } from './import-status.tsx';

interface PreviewFooterProps {
  readonly model: ImportModel;
  readonly step: PreviewStep;
  /** The plan with all of the learner's choices applied, except for the deck's name. */
  readonly plan: ImportPlan;
  /** The deck name that the learner has typed, or `null` if they haven't touched the suggested one. */
  readonly typedName: ReadonlySignal<string | null>;
}

export function PreviewFooter({ model, step, plan, typedName }: PreviewFooterProps) {
  const isBusy = useComputed(() => model.operation.value !== null).value;
  const namedPlan = { ...plan, deckName: normaliseDeckName(typedName.value ?? '') || plan.deckName };
  const label = getImportButtonLabel(plan) ?? (renamesDeck(namedPlan) ? 'Rename deck' : null);
  const openQuestion = findOpenQuestion(model, step, plan);
  return (
    <Footer>
      <ImportStatus model={model} />
      {openQuestion && <p class="quiet">First say {openQuestion}.</p>}
      <div class={`buttons ${styles.actions}`}>
        <Button onClick={model.startAgain}>Cancel</Button>
        <Button
          variant="go"
          isDisabled={label === null || isBusy || openQuestion !== null || isDeckNameTooLong(namedPlan.deckName)}
          onClick={() => void model.apply(step, namedPlan)}
        >
          {model.updatedImportId.value && plan.continuedName !== undefined ? 'Update' : (label ?? 'Import')}
        </Button>
      </div>
    </Footer>
  );
}

/** Returns what the learner still has to tell us before the import can go ahead, or `null` if there's nothing. */
function findOpenQuestion(model: ImportModel, { preview }: PreviewStep, plan: ImportPlan): string | null {
  const { isQuizByTable, columnAnswers } = model.choices.value;
  if (preview.tables?.some(({ table }) => table.quizLayout?.isCertain === false && !isQuizByTable?.has(table.id))) {
    return 'whether these are multiple-choice questions';
  }
  const columnQuestion = preview.tables
    ?.flatMap(({ questions }) => questions)
    .find((question) => !columnAnswers?.has(getQuestionId(question)));
  if (columnQuestion) return `what ${describeQuestionColumn(columnQuestion)} means`;
  return plan.doubt?.needsAnswer ? 'whether this is a newer version' : null;
}

/** Returns the label for the main button, or `null` if the plan has nothing to import. It ignores the deck's name. */
function getImportButtonLabel(plan: ImportPlan): string | null {
  const { texts: plannedTexts, cardsToSuspend = [] } = plan;
  const { added, restored, updated } = countCardsByOutcome(plannedTexts);
  if (added + restored + updated > 0) return `Import ${formatCount(added + restored + updated, 'card')}`;
  if (listPlannedSchedules(plan).length > 0) return 'Import history';
  if (plannedTexts.some(({ conflict, outcome }) => conflict && outcome.kind === 'kept')) return 'Keep mine';
  // No card's text would change, but the import may still suspend cards, change which cards belong to the deck, or
  // record that a row in the file matches a stored card with another key (`pair`).
  return cardsToSuspend.length > 0 || changesImportMembership(plan) || plannedTexts.some(({ pair }) => pair)
    ? 'Import'
    : null;
}
