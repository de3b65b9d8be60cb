/**
 * The preview step: what the import would do, and the learner's choices about it.
 *
 * A plan has one entry in `texts` for each card text: a question and answer that may produce several cards. Choices
 * about how to read the file go to the model, which builds a new plan. Choices about merging are kept here and applied
 * on top of that plan.
 */
import { type Signal, useSignal } from '@preact/signals';
import { useMemo, useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { selectPlanImages } from '#optional/card-files/services/import-images.ts';
import {
  listChangedTexts,
  countCardsByOutcome,
  findUnpairedKeys,
  listRewordedTexts,
  listPlannedSchedules,
  applyAlternativeOutcomes,
  withoutSchedules,
  unpairTexts,
  suspendUnmatchedCards,
} from '#optional/card-files/services/import-plan.ts';
import type { ImportPlan } from '#optional/card-files/worker/import/plan-import.ts';
import { DeckNameField } from '#view/features/card-editor/deck-name-field.tsx';
import { CollapsibleRow, RowList } from '#view/features/page/collapsible-row.tsx';
import { ServicesContext, useServices } from '#device/services/services.ts';
import { ColumnChoices } from './column-choices.tsx';
import { DeckChoices } from './deck-choices.tsx';
import { HistoryChoice } from './history-choice.tsx';
import type { ImportModel, PreviewStep } from './import-model.ts';
import { AnnouncedResult } from './import-status.tsx';
import {
  isSkippedRowWarning,
  summariseImportLosses,
  describeImportPreview,
  describeMissingFiles,
  TOO_MANY_CARDS_MESSAGE,
} from './import-messages.ts';
import { LabelledCheckbox } from './labelled-checkbox.tsx';
import { MergeChoices } from './merge-choices.tsx';
import { PreviewCards, withPreviewImages } from './preview-cards.tsx';
import { PreviewFooter } from './preview-footer.tsx';
import { ParsingChoices } from './parsing-choices.tsx';
import { describeTableGuesses } from './reading-guesses.tsx';
import { hasWarningLists, WarningLists } from './warning-lists.tsx';
import { ChangedCards, ExportPartChoice, NewerVersionChoice, RewordedCardChoices } from './update-choices.tsx';

const MAX_DESCRIBED_TABLES = 5;

export function ImportPreview({ model, step }: { readonly model: ImportModel; readonly step: PreviewStep }) {
  const { source, preview } = step;
  const services = useServices();
  const previewServices = useMemo(() => withPreviewImages(step, services), [step]);
  const { remarks: warnings, tables = [], decks = [], isTooMany: hasTooManyCards = false } = preview;
  const guesses = source.kind === 'markdown' ? undefined : tables[0];
  // The keys of the card texts for which the learner has reversed the default outcome (see `MergeChoices`).
  const [overriddenKeys, setOverriddenKeys] = useState<ReadonlySet<string>>(new Set());
  // People don't share a whole Anki collection (.colpkg), so its history is most likely the learner's own.
  const [importsHistory, setImportsHistory] = useState(/\.colpkg$/i.test(source.name));
  // The learner's answers to "This is the same card" for reworded card texts.
  const [isSameCardByKey, setIsSameCardByKey] = useState<ReadonlyMap<string, boolean>>(new Map());
  const [suspendsUnmatched, setSuspendsUnmatched] = useState(false);
  // The deck name, or `null` until the learner edits it. It's a signal so that typing doesn't re-render the preview.
  const typedName = useSignal<string | null>(null);
  const rewordedTexts = useMemo(() => listRewordedTexts(preview.plan), [preview]);
  const unpairedKeys = useMemo(() => findUnpairedKeys(preview.plan, isSameCardByKey), [preview, isSameCardByKey]);
  // The choices are applied in three stages. `plan` separates the reworded pairs that are different cards,
  // `planWithChoices` adds the merge and suspend choices, and `finalPlan` drops the review history if it isn't wanted.
  const plan = useMemo(() => unpairTexts(preview.plan, unpairedKeys), [preview, unpairedKeys]);
  const planWithChoices = useMemo(
    () => applyAlternativeOutcomes(suspendsUnmatched ? suspendUnmatchedCards(plan) : plan, overriddenKeys),
    [plan, overriddenKeys, suspendsUnmatched],
  );
  const finalPlan = useMemo(
    () => (importsHistory ? planWithChoices : withoutSchedules(planWithChoices)),
    [planWithChoices, importsHistory],
  );
  const schedules = useMemo(() => listPlannedSchedules(planWithChoices), [planWithChoices]);
  const imageCount = useMemo(() => selectPlanImages(planWithChoices, preview.images).length, [planWithChoices]);
  const { updated: updatedCount, kept: keptCount } = countCardsByOutcome(planWithChoices.texts);
  const summary = describeImportPreview(plan, warnings.filter(isSkippedRowWarning).length, source);
  // These are the deck's unsuspended cards that are no longer in the file.
  const unmatchedCount = plan.unmatched.flatMap(({ cards }) => cards).length;
  // Whether the import rewrites the question of an existing card, and the new question has a cloze.
  const changesClozes = plan.texts.some(
    ({ mine, outcome }) => mine && outcome.edit?.texts?.['prompt']?.includes('{{c'),
  );
  // An answer about a column may still bring cards, and the name's field mustn't push that question down when it does.
  const mayHaveCards = plan.texts.length > 0 || tables.some(({ questions }) => questions.length > 0);
  // If no cards were found, open the sections that may help to fix that.
  const [startsOpen] = useState(!mayHaveCards);
  const exportDeckName = model.updatedImportId.value ? undefined : plan.exportDeckName;
  const courseCardsChoice = preview.hasCourseCards && (
    <LabelledCheckbox
      label="Import copies of the course’s cards too"
      isChecked={model.choices.value.includesCourseCards ?? false}
      onChange={(isChecked) => void model.choose({ includesCourseCards: isChecked })}
    />
  );
  return (
    <ServicesContext.Provider value={previewServices}>
      <div class="stack tight">
        <p class="kicker">{source.name}</p>
        <AnnouncedResult>{hasTooManyCards ? TOO_MANY_CARDS_MESSAGE : summary}</AnnouncedResult>
        <DeckNotes plan={plan} isExportPart={exportDeckName !== undefined} />
        {updatedCount > 0 && (
          <p>
            Changed cards keep their schedules and your edits
            {changesClozes && ', but a blank with a different answer starts over'}.
          </p>
        )}
        {updatedCount === 0 && keptCount > 0 && <p>Your edits and tags stay as they are.</p>}
        <p class="quiet">
          {[...new Set(tables.map(describeTableGuesses))].slice(0, MAX_DESCRIBED_TABLES).join(' ')}{' '}
          {decks.length > 0 && 'Decks become tags.'}{' '}
          {summariseImportLosses(warnings, imageCount, source, new Set(preview.largeImages))}
        </p>
      </div>
      <NewerVersionChoice model={model} plan={plan} />
      {exportDeckName && <ExportPartChoice model={model} deckName={exportDeckName} />}
      {mayHaveCards && <NameField typedName={typedName} suggestedName={plan.deckName} />}
      {unmatchedCount > 0 && (
        <LabelledCheckbox
          label={`Suspend ${formatCount(unmatchedCount, 'card')} no longer in this version`}
          isChecked={suspendsUnmatched}
          onChange={setSuspendsUnmatched}
        />
      )}
      <ParsingChoices model={model} preview={preview} />
      {schedules.length > 0 && (
        <HistoryChoice step={step} schedules={schedules} importsHistory={importsHistory} onChange={setImportsHistory} />
      )}
      <RewordedCardChoices
        rewordedTexts={rewordedTexts}
        unpairedKeys={unpairedKeys}
        onChange={(newChoices) => setIsSameCardByKey(new Map([...isSameCardByKey, ...newChoices]))}
      />
      <MergeChoices plan={plan} overriddenKeys={overriddenKeys} onChange={setOverriddenKeys} />
      <ChangedCards changedTexts={listChangedTexts(planWithChoices)} />
      {(decks.length > 1 || guesses || hasWarningLists(step, plan)) && (
        <RowList>
          {decks.length > 1 && <DeckChoices model={model} decks={decks} mustDeselect={hasTooManyCards} />}
          {guesses && (
            <CollapsibleRow title="Choose columns" isOpen={startsOpen}>
              <ColumnChoices model={model} guesses={guesses} />
              {courseCardsChoice}
            </CollapsibleRow>
          )}
          <WarningLists step={step} plan={plan} startsOpen={startsOpen} />
        </RowList>
      )}
      {!guesses && courseCardsChoice}
      <PreviewCards step={step} />
      <PreviewFooter model={model} step={step} plan={finalPlan} typedName={typedName} />
    </ServicesContext.Provider>
  );
}

/** Says which deck the file updates, and which of an export's files are still missing. */
function DeckNotes({ plan, isExportPart }: { readonly plan: ImportPlan; readonly isExportPart: boolean }) {
  return (
    <>
      {plan.continuedName !== undefined && !isExportPart && <p>This updates your deck “{plan.continuedName}”.</p>}
      {plan.missingFiles.length > 0 && <p>{describeMissingFiles(plan)}</p>}
    </>
  );
}

/** Reads the signal in a component of its own, so that typing doesn't re-render the whole preview. */
function NameField({
  typedName,
  suggestedName,
}: {
  readonly typedName: Signal<string | null>;
  readonly suggestedName: string;
}) {
  return (
    <DeckNameField
      value={typedName.value ?? suggestedName}
      placeholder={suggestedName}
      onInput={(name) => (typedName.value = name)}
    />
  );
}
