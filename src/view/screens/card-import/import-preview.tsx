import { type Signal, useSignal } from '@preact/signals';
import { useMemo, useState } from 'preact/hooks';
import { counted } from '#base/plural.ts';
import { imagesOfPlan } from '#device/services/cards/import-images.ts';
import {
  changedOf,
  countCards,
  partedOf,
  rewordedOf,
  schedulesOf,
  withChoices,
  withoutSchedules,
  withPairsParted,
  withUnmatchedAway,
} from '#device/services/cards/import-plan.ts';
import { ChoiceField } from '#view/features/cards/select-field.tsx';
import { DeckNameField } from '#view/features/cards/deck-name-field.tsx';
import { FoldRow, Rows } from '#view/features/page/collapsible-row.tsx';
import { ColumnChoices, tableWords, Tick } from './column-choices.tsx';
import { DeckChoices } from './deck-choices.tsx';
import { HistoryChoice } from './history-choice.tsx';
import type { ImportModel, PreviewStep } from './import-model.ts';
import { Spoken } from './import-status.tsx';
import { isLeftOut, lossWords, previewWords, TOO_MANY_IN_DECKS } from './import-messages.ts';
import { MergeChoices } from './merge-choices.tsx';
import { PreviewCards, WithFilePictures } from './preview-cards.tsx';
import { PreviewFoot } from './preview-footer.tsx';
import { ReadingChoices } from './parsing-choices.tsx';
import { hasRemarkLists, RemarkLists, unmatchedOf } from './warning-lists.tsx';
import { ChangedCards, ContinuedChoice, PairChoices } from './update-choices.tsx';

export function ImportPreview({ model, step }: { readonly model: ImportModel; readonly step: PreviewStep }) {
  const { source, preview } = step;
  const { remarks, guesses, decks = [], isTooMany = false } = preview;
  const [taken, setTaken] = useState<ReadonlySet<string>>(new Set());
  // Nobody shares a whole collection, so its history is most likely the learner's.
  const [takesHistory, setTakesHistory] = useState(/\.colpkg$/i.test(source.name));
  const [ticks, setTicks] = useState<ReadonlyMap<string, boolean>>(new Map());
  const [putsAway, setPutsAway] = useState(false);
  // This is a signal so that typing doesn't render the preview's cards again.
  const typedName = useSignal<string | null>(null);
  const reworded = useMemo(() => rewordedOf(preview.plan), [preview]);
  const parted = useMemo(() => partedOf(preview.plan, ticks), [preview, ticks]);
  const plan = useMemo(() => withPairsParted(preview.plan, parted), [preview, parted]);
  const chosen = useMemo(() => withChoices(putsAway ? withUnmatchedAway(plan) : plan, taken), [plan, taken, putsAway]);
  const final = useMemo(() => (takesHistory ? chosen : withoutSchedules(chosen)), [chosen, takesHistory]);
  const schedules = useMemo(() => schedulesOf(chosen), [chosen]);
  const pictures = useMemo(() => imagesOfPlan(chosen, preview.images).length, [chosen]);
  const { updated, kept } = useMemo(() => countCards(chosen.texts), [chosen]);
  const changed = useMemo(() => changedOf(chosen), [chosen]);
  const awaitsAnswer = plan.doubt?.needsAnswer === true;
  const found = useMemo(() => previewWords(plan, remarks.filter(isLeftOut).length, source), [plan]);
  const unmatched = unmatchedOf(step, plan).flatMap(({ cards }) => cards).length;
  const changesGaps = plan.texts.some(({ mine, outcome }) => mine && outcome.edit?.texts?.['prompt']?.includes('{{c'));
  const [startsOpen] = useState(plan.texts.length === 0);
  return (
    <>
      <div class="stack tight">
        <p class="kicker">{source.name}</p>
        <Spoken>{isTooMany ? TOO_MANY_IN_DECKS : found}</Spoken>
        {plan.continuedName !== undefined && <p>This updates your deck “{plan.continuedName}”.</p>}
        {updated > 0 && (
          <p>
            Changed cards keep their schedules and your edits
            {changesGaps && ', but a blank with a different answer starts over'}.
          </p>
        )}
        {updated === 0 && kept > 0 && <p>Your edits and tags stay as they are.</p>}
        <p class="quiet">
          {guesses && tableWords(guesses)} {decks.length > 0 && 'Decks become tags.'}{' '}
          {lossWords(remarks, pictures, source, new Set(preview.largeImages))}
          {source.kind !== 'package' &&
            source.legacyEncoding !== '' &&
            ' If characters look wrong, choose another encoding below.'}
        </p>
      </div>
      <ContinuedChoice model={model} plan={plan} />
      {plan.texts.length > 0 && <NameField typed={typedName} suggested={plan.deckName} />}
      {unmatched > 0 && (
        <Tick
          label={`Suspend ${counted(unmatched, 'card')} no longer in this version`}
          isOn={putsAway}
          onChange={setPutsAway}
        />
      )}
      <ReadingChoices model={model} preview={preview} />
      {schedules.length > 0 && (
        <HistoryChoice
          cards={schedules.length}
          origin={source.kind === 'package' ? 'in Anki' : 'from Obsidian or Logseq'}
          outlook={preview.outlook}
          isTaken={takesHistory}
          onChange={setTakesHistory}
        />
      )}
      <WithFilePictures step={step}>
        <PairChoices reworded={reworded} parted={parted} onChange={(said) => setTicks(new Map([...ticks, ...said]))} />
        <MergeChoices plan={plan} taken={taken} onChange={setTaken} />
        <ChangedCards changed={changed} />
      </WithFilePictures>
      {(decks.length > 1 || guesses || hasRemarkLists(step, plan)) && (
        <Rows>
          {decks.length > 1 && <DeckChoices model={model} decks={decks} isNeeded={isTooMany} />}
          {guesses && (
            <FoldRow title="Choose columns" isOpen={startsOpen}>
              <ColumnChoices model={model} guesses={guesses} />
              <FileChoices model={model} step={step} />
            </FoldRow>
          )}
          <RemarkLists step={step} plan={plan} startsOpen={startsOpen} />
        </Rows>
      )}
      {!guesses && <FileChoices model={model} step={step} />}
      <PreviewCards step={step} />
      <PreviewFoot model={model} step={step} plan={final} typedName={typedName} awaitsAnswer={awaitsAnswer} />
    </>
  );
}

function NameField({ typed, suggested }: { readonly typed: Signal<string | null>; readonly suggested: string }) {
  return (
    <DeckNameField value={typed.value ?? suggested} placeholder={suggested} onInput={(name) => (typed.value = name)} />
  );
}

const encodings = [
  ['windows-1252', 'Western European (Windows)'],
  ['macintosh', 'Western European (Mac)'],
  ['windows-1250', 'Central European'],
  ['windows-1251', 'Cyrillic'],
  ['windows-1254', 'Turkish'],
  ['shift_jis', 'Japanese'],
  ['gb18030', 'Simplified Chinese'],
  ['big5', 'Traditional Chinese'],
  ['euc-kr', 'Korean'],
  ['utf-8', 'UTF-8'],
] as const;

function FileChoices({
  model,
  step: { source, preview },
}: {
  readonly model: ImportModel;
  readonly step: PreviewStep;
}) {
  const { legacyEncoding, copiesCourse = false } = model.choices.value;
  return (
    <>
      {source.kind !== 'package' && source.legacyEncoding !== '' && (
        <ChoiceField
          label="Encoding"
          value={legacyEncoding ?? source.legacyEncoding}
          options={encodings}
          onChange={(name) => void model.choose({ legacyEncoding: name })}
        />
      )}
      {preview.hasCourseCards && (
        <Tick
          label="Import copies of the course’s cards too"
          isOn={copiesCourse}
          onChange={(isOn) => void model.choose({ copiesCourse: isOn })}
        />
      )}
    </>
  );
}
