import { useRef } from 'preact/hooks';
import { formatCount } from '#base/plural.ts';
import { ok } from '#base/result.ts';
import { isFusedCard } from '#study/progress/decks/fused-cards.ts';
import {
  hasWritingConflict,
  getFieldTexts,
  writingKinds,
  type WritingKind,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import { buildReviewFieldLabels } from '#study/progress/writing/design-review-fields.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { useProgress } from '#view/features/page/use-progress.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ConflictResolver, focusParent } from './conflict-resolver.tsx';
import { KeepBothCards } from './keep-both-cards.tsx';

const kindLabels: Readonly<Record<WritingKind, string>> = {
  ownCard: 'Your card',
  wording: 'Edited card',
  note: 'Note',
  answer: 'Answer in a section',
  designReview: 'Design review',
  labSetUp: 'Lab configuration',
};
const fieldLabels = {
  prompt: 'The question',
  answer: 'The answer',
  tags: 'The list of tags',
  concept: 'The concept',
  reversed: 'Whether it’s reversed',
  text: 'The text',
  system: 'The name',
  link: 'The configuration',
};

/** Any further conflicts appear as these are resolved. */
const MAX_VISIBLE_CONFLICTS = 10;
const MAX_TITLE_CHARACTERS = 60;

async function readConflicts({ progress, content }: Services) {
  // There are usually no conflicts, and counting them is much cheaper than reading every writing.
  const count = await progress.countWritingConflicts();
  const kinds = count.ok && count.value === 0 ? [] : writingKinds;
  const results = await Promise.all(kinds.map(async (kind) => ({ kind, rows: await progress.rows(kind) })));
  const conflicts: { readonly kind: WritingKind; readonly row: WritingRow }[] = [];
  for (const { kind, rows } of results) {
    if (!rows.ok) return rows;
    for (const row of rows.value.filter(hasWritingConflict)) conflicts.push({ kind, row });
  }
  // A design review's fields are labelled with the course's questions, so only load those if they're needed.
  const hasReview = conflicts.some(({ kind }) => kind === 'designReview');
  const pages = hasReview ? await content.questions().catch(nullIfUnavailable) : null;
  return ok({
    conflicts,
    labels: { ...fieldLabels, ...(hasReview && buildReviewFieldLabels(pages?.questions ?? [])) },
  });
}

/**
 * Lists the learner's writings (cards, notes, answers and so on) that have conflicting edits, so that they can be
 * resolved in one place.
 */
export function ConflictList() {
  const { value } = useProgress(readConflicts, { kinds: writingKinds });
  const containerRef = useRef<HTMLDivElement>(null);
  if (!value?.conflicts.length) return null;
  const { conflicts, labels } = value;
  const fusedKeys = conflicts.flatMap(({ kind, row }) => (kind === 'ownCard' && isFusedCard(row) ? row.key : []));
  return (
    <div ref={containerRef}>
      <Disclosure summary={`${formatCount(conflicts.length, 'item')} with conflicting edits`} isOpen>
        {fusedKeys.length > 1 && <KeepBothCards keys={fusedKeys} onStart={() => focusParent(containerRef.current)} />}
        {conflicts.slice(0, MAX_VISIBLE_CONFLICTS).map(({ kind, row }) => (
          <div key={`${kind}:${row.key}`} class="stack">
            <h3>{formatConflictTitle(kind, row)}</h3>
            <ConflictResolver kind={kind} row={row} labels={labels} />
          </div>
        ))}
      </Disclosure>
    </div>
  );
}

function formatConflictTitle(kind: WritingKind, row: WritingRow): string {
  // `system` is a design review's name. A lab configuration's name is its key.
  const { system, prompt, text } = getFieldTexts(row);
  const name = (kind === 'labSetUp' ? row.key : (system ?? prompt ?? text ?? '')).trim();
  if (name === '') return kindLabels[kind];
  return `${kindLabels[kind]}: ${name.length > MAX_TITLE_CHARACTERS ? `${name.slice(0, MAX_TITLE_CHARACTERS)}…` : name}`;
}
