import type { ComponentChildren } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import type { SideVersion } from '#content/own-cards/own-card-diff.ts';
import { isFusedCard } from '#study/progress/decks/fused-cards.ts';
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
import { isAnswerField, describeFieldVersion } from '#study/progress/writing/design-review-fields.ts';
import { createVersionId } from '#device/services/study/version-id.ts';
import type { StorageError } from '#device/storage/progress-store.ts';
import { useServices } from '#device/services/services.ts';
import { StorageNotice } from '#view/features/saving/storage-notice.tsx';
import { createWriteQueue } from '#device/services/journal/write-queue.ts';
import { Button } from '#view/ui/controls/button.tsx';
import { Deferred } from '#view/ui/layout/deferred.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import styles from './conflict-resolver.module.css';
import { KeepBothCards } from './keep-both-cards.tsx';
import { checkTextLength } from './text-length.ts';

interface ConflictResolverProps {
  readonly kind: WritingKind;
  readonly row: WritingRow | undefined;
  /** The user-facing label for each field. */
  readonly labels: Readonly<Record<string, string>>;
}

/** Joined versions must still fit the field's length limit, which is lower for a side of a reworded card. */
const fitsLengthLimit = (kind: WritingKind, text: string): boolean =>
  kind === 'wording' ? text.length <= MAX_OWN_WORDS_CHARACTERS : checkTextLength(text) === null;

/** Only prose can be joined. It makes no sense to concatenate two names, links or lists. */
const isProseField = (kind: WritingKind, field: string): boolean =>
  kind === 'designReview' ? isAnswerField(field) : ['text', 'prompt', 'answer'].includes(field);

const loadCardSideDiff = async () => (await import('#view/features/cards/card-side-diff.tsx')).CardSideDiffView;

/**
 * Pairs a version of a card side with the format (Markdown or plain text) that was saved with it, falling back to the
 * card's current format.
 */
function toSideVersion(row: WritingRow, { text, version }: TextVersion): SideVersion {
  const savedMarkup = row.versions.find(
    (candidate) => candidate.field === MARKUP_FIELD && candidate.version === version,
  );
  return { text, markup: (savedMarkup?.text ?? getFieldText(row, MARKUP_FIELD)) === 'markdown' ? 'markdown' : '' };
}

/** Moves the focus out of an element whose button is about to disappear. */
export function focusParent(element: HTMLElement | null): void {
  const parent = element?.parentElement;
  parent?.setAttribute('tabindex', parent.getAttribute('tabindex') ?? '-1');
  parent?.focus({ preventScroll: true });
}

/**
 * Shows the conflicting versions that different devices wrote, and saves the one that the learner chooses. Renders
 * nothing if `row` has no conflict.
 */
export function ConflictResolver({ kind, row, labels }: ConflictResolverProps) {
  const services = useServices();
  const [error, setError] = useState<StorageError | null>(null);
  const queue = useMemo(() => (row && hasWritingConflict(row) ? createWriteQueue(services, setError) : null), [row]);
  const containerRef = useRef<HTMLDivElement>(null);
  if (row === undefined || queue === null) return null;

  const isFused = kind === 'ownCard' && isFusedCard(row);
  const resolveConflict = async (edit: WritingEdit, announcement: string) => {
    focusParent(containerRef.current);
    if (await queue.write(buildTextsWrittenEvents(kind, [edit], createVersionId(services)))) announce(announcement);
  };
  const describeVersion = (field: string, text: string): string =>
    kind === 'designReview' ? describeFieldVersion(field, text) : text;
  const keepVersion = (field: string, text: string) =>
    void resolveConflict(
      buildConflictResolutionEdit(row, { [field]: text }),
      text === '' ? 'It’s empty now.' : `Kept: ${describeVersion(field, text)}`,
    );

  return (
    <div class={`stack loose ${styles.choice}`} ref={containerRef}>
      <StorageNotice error={error} onRetry={() => void queue.flush()} />
      {hasDeletionConflict(row) && (
        <div class="stack">
          <p>You deleted this on one device and changed it on another, so it’s still here.</p>
          <div class="buttons even">
            <Button onClick={() => void resolveConflict(buildUndeleteEdit(row), 'Kept.')}>Keep it</Button>
            <Button onClick={() => void resolveConflict(buildDeleteEdit(row), 'Deleted.')}>Delete it</Button>
          </div>
        </div>
      )}
      {listConflictingFields(row).map((field) => (
        <ConflictingVersions
          key={field}
          label={
            Object.hasOwn(labels, field)
              ? (labels[field] ?? field)
              : field.replace(/^(accepted|set-up|trap):.*/, 'A field of the design review')
          }
          versions={listConflictingVersions(row, field)}
          cardRow={kind === 'ownCard' && isProseField(kind, field) ? row : undefined}
          describeVersion={(text) => describeVersion(field, text)}
          canJoin={(joinedText) => !isFused && isProseField(kind, field) && fitsLengthLimit(kind, joinedText)}
          onKeep={(text) => keepVersion(field, text)}
        />
      ))}
      {isFused && <KeepBothCards keys={[row.key]} onStart={() => focusParent(containerRef.current)} />}
    </div>
  );
}

interface ConflictingVersionsProps {
  readonly label: string;
  /** The conflicting versions of the field, newest first. */
  readonly versions: readonly TextVersion[];
  /**
   * The card's row, if the field is a side of one of the learner's own cards. The versions are then shown as a diff.
   */
  readonly cardRow: WritingRow | undefined;
  readonly describeVersion: (text: string) => string;
  readonly canJoin: (joinedText: string) => boolean;
  readonly onKeep: (text: string) => void;
}

function ConflictingVersions({ label, versions, cardRow, describeVersion, canJoin, onKeep }: ConflictingVersionsProps) {
  const texts = versions.map(({ text }) => text).filter((text) => text !== '');
  // Join the versions oldest first.
  const joinedText = texts.reverse().join('\n\n');
  const renderVersion = (version: TextVersion): ComponentChildren => {
    const plainText = (
      <p class={styles.text} dir="auto" translate={false}>
        {describeVersion(version.text) || <em>Empty</em>}
      </p>
    );
    const otherVersion = versions.find((candidate) => candidate !== version);
    if (!cardRow || !otherVersion || version.text === '') return plainText;
    return (
      <Deferred
        load={loadCardSideDiff}
        props={{ side: toSideVersion(cardRow, version), other: toSideVersion(cardRow, otherVersion) }}
      >
        {plainText}
      </Deferred>
    );
  };
  return (
    <div class="stack" role="group" aria-label={`Versions of ${label}`}>
      <p>
        <strong>{label}</strong> was changed in more than one place. Which version do you want to keep?
      </p>
      {versions.map((version, index) => (
        <div key={version.version} class={`stack ${styles.version}`}>
          <p class="quiet">
            Version {index + 1},{' '}
            {new Date(version.at).toLocaleString('en-GB', { dateStyle: 'medium', timeStyle: 'short' })}
          </p>
          {renderVersion(version)}
          <Button onClick={() => onKeep(version.text)}>Keep version {index + 1}</Button>
        </div>
      ))}
      {texts.length > 1 && canJoin(joinedText) && (
        <Button onClick={() => onKeep(joinedText)}>{texts.length === 2 ? 'Keep both' : 'Keep all'}</Button>
      )}
    </div>
  );
}
