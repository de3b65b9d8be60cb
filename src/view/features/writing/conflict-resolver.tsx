import type { ComponentChildren } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { SideVersion } from '#content/own-cards/own-card-diff.ts';
import type { WritingEdit } from '#study/progress/log/event.ts';
import { MAX_OWN_WORDS_CHARACTERS } from '#study/progress/log/log-limits.ts';
import {
  buildConflictResolutionEdit,
  buildDeleteEdit,
  buildUndeleteEdit,
  buildTextsWrittenEvents,
} from '#study/progress/writing/writing-edits.ts';
import {
  listConflictingFields,
  hasDeletionConflict,
  MARKUP_FIELD,
  hasWritingConflict,
  listConflictingVersions,
  getFieldText,
  type TextVersion,
  type WritingKind,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import { isAnswerField, describeFieldVersion } from '#device/services/design-review/review-fields.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/services/study/progress-service.ts';
import { useServices } from '#device/services/services.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#view/features/saving/write-queue.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './conflict-resolver.module.css';
import { checkTextLength } from './text-length.ts';

interface TextChoiceProps {
  readonly kind: WritingKind;
  readonly row: WritingRow | undefined;
  /** What the learner calls each field. */
  readonly labels: Readonly<Record<string, string>>;
}

/** Joined texts must still fit into their field, and a side of a reworded card holds less than the others. */
const fits = (kind: WritingKind, text: string): boolean =>
  kind === 'wording' ? text.length <= MAX_OWN_WORDS_CHARACTERS : checkTextLength(text) === null;

/** Two names, links or lists cannot be put one after the other. */
const isProse = (kind: WritingKind, field: string): boolean =>
  kind === 'designReview' ? isAnswerField(field) : ['text', 'prompt', 'answer'].includes(field);

const loadComparedSide = async () => (await import('#view/features/cards/card-side-diff.tsx')).CardSideDiffView;

/** A version of a side has the markup that was saved with it, or else that of its card. */
function sideOf(row: WritingRow, { text, version }: TextVersion): SideVersion {
  const saved = row.versions.find((other) => other.field === MARKUP_FIELD && other.version === version);
  return { text, markup: (saved?.text ?? getFieldText(row, MARKUP_FIELD)) === 'markdown' ? 'markdown' : '' };
}

/** Shows the texts that two devices wrote without knowing of each other, and saves the one that the learner chooses. */
export function ConflictResolver({ kind, row, labels }: TextChoiceProps) {
  const services = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const queue = useMemo(() => (row && hasWritingConflict(row) ? createWriteQueue(services, setError) : null), [row]);
  const box = useRef<HTMLDivElement>(null);
  if (row === undefined || queue === null) return null;

  const settle = async (edit: WritingEdit, words: string) => {
    // The button is about to disappear, so the focus moves to what surrounds it.
    const around = box.current?.parentElement;
    around?.setAttribute('tabindex', around.getAttribute('tabindex') ?? '-1');
    around?.focus({ preventScroll: true });
    if (await queue.write(buildTextsWrittenEvents(kind, [edit], createVersionId(services)))) announce(words);
  };
  const inWords = (field: string, text: string): string =>
    kind === 'designReview' ? describeFieldVersion(field, text) : text;
  const keep = (field: string, text: string) =>
    void settle(
      buildConflictResolutionEdit(row, { [field]: text }),
      text === '' ? 'It’s empty now.' : `Kept: ${inWords(field, text)}`,
    );

  return (
    <div class={`stack loose ${styles.choice}`} ref={box}>
      <StorageNotice error={error} onRetry={() => void queue.flush()} />
      {hasDeletionConflict(row) && (
        <div class="stack">
          <p>You deleted this on one device and changed it on another, so it’s still here.</p>
          <div class="buttons even">
            <Button onClick={() => void settle(buildUndeleteEdit(row), 'Kept.')}>Keep it</Button>
            <Button onClick={() => void settle(buildDeleteEdit(row), 'Deleted.')}>Delete it</Button>
          </div>
        </div>
      )}
      {listConflictingFields(row).map((field) => (
        <Rivals
          key={field}
          label={
            Object.hasOwn(labels, field)
              ? (labels[field] ?? field)
              : field.replace(/^(accepted|set-up|trap):.*/, 'A part of the review')
          }
          rivals={listConflictingVersions(row, field)}
          card={kind === 'ownCard' && isProse(kind, field) ? row : undefined}
          inWords={(text) => inWords(field, text)}
          canJoin={(joined) => isProse(kind, field) && fits(kind, joined)}
          onKeep={(text) => keep(field, text)}
        />
      ))}
    </div>
  );
}

interface RivalsProps {
  readonly label: string;
  readonly rivals: readonly TextVersion[];
  /** Given if the rivals are a side of this own card. */
  readonly card: WritingRow | undefined;
  readonly inWords: (text: string) => string;
  readonly canJoin: (joined: string) => boolean;
  readonly onKeep: (text: string) => void;
}

function Rivals({ label, rivals, card, inWords, canJoin, onKeep }: RivalsProps) {
  const texts = rivals.map(({ text }) => text).filter((text) => text !== '');
  const joined = texts.reverse().join('\n\n');
  const shown = (rival: TextVersion): ComponentChildren => {
    const typed = (
      <p class={styles.text} dir="auto" translate={false}>
        {inWords(rival.text) || <em>Empty</em>}
      </p>
    );
    const other = rivals.find((one) => one !== rival);
    if (!card || !other || rival.text === '') return typed;
    return (
      <Deferred load={loadComparedSide} props={{ side: sideOf(card, rival), other: sideOf(card, other) }}>
        {typed}
      </Deferred>
    );
  };
  return (
    <div class="stack" role="group" aria-label={`Versions of ${label}`}>
      <p>
        <strong>{label}</strong> was changed in more than one place. Which version do you want to keep?
      </p>
      {rivals.map((rival, index) => (
        <div key={rival.version} class={`stack ${styles.version}`}>
          <p class="quiet">
            Version {index + 1},{' '}
            {new Date(rival.at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })}
          </p>
          {shown(rival)}
          <Button onClick={() => onKeep(rival.text)}>Keep version {index + 1}</Button>
        </div>
      ))}
      {texts.length > 1 && canJoin(joined) && (
        <Button onClick={() => onKeep(joined)}>{texts.length === 2 ? 'Keep both' : 'Keep all'}</Button>
      )}
    </div>
  );
}
