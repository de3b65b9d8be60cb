import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import type { SideVersion } from '#content/own-cards/own-card-diff.ts';
import type { FieldTexts } from '#study/progress/writing/writing.ts';
import {
  countCardsByOutcome,
  type ImportPlan,
  type PlannedText,
  listShortenedTexts,
} from '#device/services/cards/import-plan.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CardSideDiffView } from '#view/features/cards/card-side-diff.tsx';
import { LabelledCheckbox } from './column-choices.tsx';
import styles from './import-screen.module.css';
import { truncateWithEllipsis } from './import-messages.ts';

const CONFLICTS_AT_ONCE = 20;

interface MergeChoicesProps {
  readonly plan: ImportPlan;
  /** The keys of the texts for which the learner has chosen the other outcome. */
  readonly overriddenKeys: ReadonlySet<string>;
  readonly onChange: (taken: ReadonlySet<string>) => void;
}

/** Offers deleted cards back, and asks about those that both sides have changed. Until then, the learner's side wins. */
export function MergeChoices({ plan, overriddenKeys, onChange }: MergeChoicesProps) {
  const [shown, setShown] = useState(CONFLICTS_AT_ONCE);
  const conflicts = plan.texts.filter(({ conflict }) => conflict);
  const deleted = plan.texts.filter(({ conflict, outcome }) => !conflict && outcome.kind === 'deleted');
  const shorter = listShortenedTexts(plan);
  const choose = (texts: readonly PlannedText[], isTaken: boolean): void => {
    const keys = new Set(texts.map(({ key }) => key));
    onChange(new Set(isTaken ? [...overriddenKeys, ...keys] : [...overriddenKeys].filter((key) => !keys.has(key))));
  };
  const areAllTaken = conflicts.every(({ key }) => overriddenKeys.has(key));
  const chooseAll = (): void => {
    choose(conflicts, !areAllTaken);
    announce(areAllTaken ? 'Your version is selected for all.' : 'The file’s version is selected for all.');
  };
  return (
    <>
      {deleted.length > 0 && (
        <LabelledCheckbox
          label={`Restore ${formatCount(countCardsByOutcome(deleted).deleted, 'deleted card')}`}
          isChecked={deleted.every(({ key }) => overriddenKeys.has(key))}
          onChange={(isOn) => choose(deleted, isOn)}
        />
      )}
      {shorter.length > 0 && (
        <div class="stack tight">
          <p>
            This file makes {formatCount(countCardsByOutcome(shorter).updated, 'card')} much shorter. Is it older than
            the one you imported before?
          </p>
          <LabelledCheckbox
            label="Keep the longer text"
            isChecked={shorter.every(({ key }) => overriddenKeys.has(key))}
            onChange={(isOn) => choose(shorter, isOn)}
          />
        </div>
      )}
      {conflicts.length > 0 && (
        <section class="stack loose">
          <h2 class={styles.heading}>Which version do you want to keep?</h2>
          {conflicts.length > 1 && (
            <Button onClick={chooseAll}>{areAllTaken ? 'Keep mine for all' : 'Use the file’s for all'}</Button>
          )}
          {conflicts.slice(0, shown).map((text) => (
            <Conflict
              key={text.key}
              text={text}
              isTaken={overriddenKeys.has(text.key)}
              onChoose={(is) => choose([text], is)}
            />
          ))}
          {conflicts.length > shown && (
            <Button onClick={() => setShown(shown + CONFLICTS_AT_ONCE)}>
              Show more ({conflicts.length - shown} left)
            </Button>
          )}
        </section>
      )}
    </>
  );
}

interface ConflictProps {
  readonly text: PlannedText;
  readonly isTaken: boolean;
  readonly onChoose: (isTaken: boolean) => void;
}

function Conflict({ text: { mine = {}, conflict = {}, outcome }, isTaken, onChoose }: ConflictProps) {
  const isDeleted = outcome.kind === 'deleted';
  const fields = Object.keys(fieldNames).filter((field) => field in conflict && conflict[field] !== mine[field]);
  const question = sideOf(mine, 'prompt');
  const files = { ...mine, ...outcome.edit?.texts, ...conflict };
  const version = (title: string, texts: FieldTexts, other: FieldTexts) => (
    <>
      <strong>{title}</strong>{' '}
      {fields.map((field) => (
        <div key={field} class={styles.version}>
          <span class="quiet">{fieldNames[field]}:</span>{' '}
          {['prompt', 'answer'].includes(field) && texts[field] ? (
            <CardSideDiffView side={sideOf(texts, field)} other={sideOf(other, field)} />
          ) : (
            texts[field] || 'none'
          )}{' '}
        </div>
      ))}
    </>
  );
  return (
    <OptionList
      legend={
        <bdi>
          {truncateWithEllipsis(cardSideToPlainText(fillClozes(parseClozes(question.text)), question.markup), 200)}
        </bdi>
      }
      options={[
        { id: 'mine', text: isDeleted ? <strong>Leave it deleted</strong> : version('Mine', mine, files) },
        { id: 'file', text: version(isDeleted ? 'Restore with changes' : 'The file’s', files, mine) },
      ]}
      chosen={isTaken ? 'file' : 'mine'}
      onChoose={(id) => onChoose(id === 'file')}
    />
  );
}

const sideOf = (texts: FieldTexts, field: string): SideVersion => ({
  text: texts[field] ?? '',
  markup: texts['markup'] === 'markdown' ? 'markdown' : '',
});

const fieldNames: FieldTexts = {
  prompt: 'Question',
  answer: 'Answer',
  reversed: 'Asked both ways',
  concept: 'Concept',
};
