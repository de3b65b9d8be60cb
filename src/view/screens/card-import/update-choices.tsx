/** What the learner decides about a file that is a newer version of an earlier import. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { cardSideToPlainText } from '#content/own-cards/card-plain-text.ts';
import { fillClozes, parseClozes } from '#content/own-cards/clozes.ts';
import type { FieldTexts } from '#study/progress/writing/writing.ts';
import type { ImportPlan, PlannedText } from '#device/services/cards/import-plan.ts';
import { OptionList } from '#view/ui/answers/option-list.tsx';
import { Button } from '#view/ui/controls/button.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { CardSideDiffView } from '#view/features/cards/card-side-diff.tsx';
import { LabelledCheckbox } from './column-choices.tsx';
import type { ImportModel } from './import-model.ts';
import styles from './import-screen.module.css';
import { truncateWithEllipsis } from './import-messages.ts';

/** No answer is chosen beforehand, because a stored card only changes without an id once the learner has said yes. */
export function NewerVersionChoice({ model, plan }: { readonly model: ImportModel; readonly plan: ImportPlan }) {
  const { continues } = model.choices.value;
  const [asked, setAsked] = useState<ImportPlan['doubt']>();
  const doubt = continues === undefined ? plan.doubt : asked;
  if (!doubt) return null;
  return (
    <OptionList
      legend={`${reasonsOf(doubt)}Is this a newer version of “${doubt.deckName}”?`}
      options={[
        { id: doubt.id, text: 'Yes, update those cards' },
        { id: '', text: 'No, it’s a different deck' },
      ]}
      chosen={continues ?? null}
      onChoose={(id) => {
        setAsked(doubt);
        void model.choose({ continues: id });
      }}
    />
  );
}

function reasonsOf({
  changed,
  changedById,
  reworded,
  lacking,
  hasIds,
  hasMatch,
}: NonNullable<ImportPlan['doubt']>): string {
  const change = hasIds ? 'the same ID or question but different text' : 'the same question but a different answer';
  const reasons = [
    !hasMatch && 'No card matches exactly. ',
    changed + changedById > 0 && `${formatCount(changed + changedById, 'card has', 'cards have')} ${change}. `,
    reworded > 0 && `${formatCount(reworded, 'card looks', 'cards look')} reworded. `,
    hasMatch && lacking > 0 && `The file is missing ${formatCount(lacking, 'card')} from an earlier import. `,
  ];
  return reasons.filter(Boolean).join('');
}

interface PairChoicesProps {
  readonly reworded: readonly PlannedText[];
  /** The keys of the texts that are parted from their rows. */
  readonly unpairedKeys: ReadonlySet<string>;
  /** Gets the ticks that have changed, by the key of each text. */
  readonly onChange: (ticks: ReadonlyMap<string, boolean>) => void;
}

export function RewordedCardChoices({ reworded, unpairedKeys, onChange }: PairChoicesProps) {
  if (reworded.length === 0) return null;
  const isDoubtful = ({ pair }: PlannedText): boolean => pair?.rewording?.isDoubtful === true;
  const doubtful = reworded.filter(isDoubtful);
  const areAllTicked = doubtful.every(({ key }) => !unpairedKeys.has(key));
  const tickAll = (): void => {
    onChange(new Map(doubtful.map(({ key }) => [key, !areAllTicked])));
    announce(`${formatCount(doubtful.length, 'pair is', 'pairs are')} ${areAllTicked ? 'unticked' : 'ticked'}.`);
  };
  return (
    <section class="stack">
      <h2 class={styles.heading}>{formatCount(reworded.length, 'reworded card')}</h2>
      <p class="quiet">
        {doubtful.length > 0 && 'A pair starts unticked if it may well be two different cards. '}
        If a pair is unticked, your card stays as it is, and the file’s card is added.
      </p>
      {doubtful.length > 1 && (
        <Button onClick={tickAll}>{`${areAllTicked ? 'Untick' : 'Tick'} those ${doubtful.length} pairs`}</Button>
      )}
      <LongList name="Reworded cards" texts={[...doubtful, ...reworded.filter((text) => !isDoubtful(text))]}>
        {(text) => (
          <Pair
            text={text}
            isSame={!unpairedKeys.has(text.key)}
            onChoose={(is) => onChange(new Map([[text.key, is]]))}
          />
        )}
      </LongList>
    </section>
  );
}

export function ChangedCards({ changed }: { readonly changed: readonly PlannedText[] }) {
  if (changed.length === 0) return null;
  return (
    <section class="stack">
      <h2 class={styles.heading}>What changes</h2>
      <LongList name="Changed cards" texts={changed}>
        {({ mine = {}, outcome }) => <Versions before={mine} now={{ ...mine, ...outcome.edit?.texts }} />}
      </LongList>
    </section>
  );
}

const TEXTS_AT_ONCE = 10;

interface LongListProps {
  readonly name: string;
  readonly texts: readonly PlannedText[];
  readonly children: (text: PlannedText) => ComponentChildren;
}

function LongList({ name, texts, children }: LongListProps) {
  const [shown, setShown] = useState(TEXTS_AT_ONCE);
  return (
    <>
      <ul class="stack" aria-label={name}>
        {texts.slice(0, shown).map((text) => (
          <li key={text.key} class={`stack ${styles.card}`}>
            {children(text)}
          </li>
        ))}
      </ul>
      {texts.length > shown && (
        <Button onClick={() => setShown(shown + 5 * TEXTS_AT_ONCE)}>Show more ({texts.length - shown} left)</Button>
      )}
    </>
  );
}

interface PairProps {
  readonly text: PlannedText;
  readonly isSame: boolean;
  readonly onChoose: (isSame: boolean) => void;
}

function Pair({ text: { pair, outcome }, isSame, onChoose }: PairProps) {
  if (!pair?.rewording) return null;
  const { last, now, isShared } = pair.rewording;
  const question = truncateWithEllipsis(cardSideToPlainText(fillClozes(parseClozes(now.prompt)), now.markup), 80);
  return (
    <>
      <Versions before={last} now={now} isDeleted={outcome.kind === 'deleted'} />
      {isShared && <p class="quiet">Another import has this card too, so ticking it also changes it there.</p>}
      <div role="group" aria-label={question}>
        <LabelledCheckbox label="This is the same card" isChecked={isSame} onChange={onChoose} />
      </div>
    </>
  );
}

interface VersionsProps {
  readonly before: FieldTexts;
  readonly now: FieldTexts;
  readonly isDeleted?: boolean;
}

/** Two versions of a card, with the words marked in which they differ. */
function Versions({ before, now, isDeleted = false }: VersionsProps) {
  const hasSameAnswer = before['answer'] === now['answer'];
  const sideOf = (version: FieldTexts, side: string) =>
    ({ text: version[side] ?? '', markup: version['markup'] ? 'markdown' : '' }) as const;
  const compared = (title: string, version: FieldTexts, other: FieldTexts) => (
    <div>
      <span class="quiet">{title}</span>
      <CardSideDiffView side={sideOf(version, 'prompt')} other={sideOf(other, 'prompt')} />
      {!hasSameAnswer && <CardSideDiffView side={sideOf(version, 'answer')} other={sideOf(other, 'answer')} />}
    </div>
  );
  return (
    <>
      {compared(isDeleted ? 'Before (deleted by you)' : 'Before', before, now)}
      {compared(hasSameAnswer && now['answer'] ? 'Now, with the same answer' : 'Now', now, before)}
    </>
  );
}
