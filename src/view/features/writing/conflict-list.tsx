import { signal } from '@preact/signals';
import { formatCount } from '#base/plural.ts';
import {
  hasWritingConflict,
  getFieldTexts,
  writingKinds,
  type WritingKind,
  type WritingRow,
} from '#study/progress/writing/writing.ts';
import type { Services } from '#device/services/services.ts';
import { buildReviewFieldLabels } from '#device/services/design-review/review-fields.ts';
import { nullIfUnavailable } from '#device/services/content/null-if-unavailable.ts';
import { loadAndWatch, useScreenModel } from '#view/features/page/screen-model.ts';
import { Disclosure } from '#view/ui/controls/disclosure.tsx';
import { ConflictResolver } from './conflict-resolver.tsx';

const kindNames: Readonly<Record<WritingKind, string>> = {
  ownCard: 'Your card',
  wording: 'Edited card',
  note: 'Note',
  answer: 'Answer in a lesson',
  designReview: 'Design review',
  labSetUp: 'Lab configuration',
};
const fieldNames = {
  prompt: 'The question',
  answer: 'The answer',
  text: 'The text',
  system: 'The name',
  link: 'The configuration',
};

/** The others appear as these are settled. */
const MOST_SHOWN = 10;
const LONGEST_TITLE = 60;

function createChoicesModel({ progress, content }: Services) {
  const open = signal<readonly { readonly kind: WritingKind; readonly row: WritingRow }[]>([]);
  const labels = signal<Readonly<Record<string, string>>>(fieldNames);
  const load = async () => {
    const ofKinds = writingKinds.map(async (kind) => {
      const rows = await progress.rows(kind);
      return (rows.ok ? rows.value : []).filter(hasWritingConflict).map((row) => ({ kind, row }));
    });
    open.value = (await Promise.all(ofKinds)).flat();
    if (!open.value.some(({ kind }) => kind === 'designReview')) return;
    const questions = (await content.questions().catch(nullIfUnavailable))?.questions ?? [];
    labels.value = {
      ...fieldNames,
      ...buildReviewFieldLabels(questions),
    };
  };
  return { open, labels, watch: () => loadAndWatch(progress, load, writingKinds) };
}

/** Lists every writing that waits for a choice, so that the learner need not come across it by chance. */
export function ConflictList() {
  const { open, labels } = useScreenModel(createChoicesModel);
  if (open.value.length === 0) return null;
  return (
    <Disclosure summary={`${formatCount(open.value.length, 'item')} with conflicting edits`} isOpen>
      {open.value.slice(0, MOST_SHOWN).map(({ kind, row }) => (
        <div key={`${kind}:${row.key}`} class="stack">
          <h3>{titleOf(kind, row)}</h3>
          <ConflictResolver kind={kind} row={row} labels={labels.value} />
        </div>
      ))}
    </Disclosure>
  );
}

function titleOf(kind: WritingKind, row: WritingRow): string {
  const { system, prompt, text } = getFieldTexts(row);
  const name = (kind === 'labSetUp' ? row.key : (system ?? prompt ?? text ?? '')).trim();
  if (name === '') return kindNames[kind];
  return `${kindNames[kind]}: ${name.length > LONGEST_TITLE ? `${name.slice(0, LONGEST_TITLE)}…` : name}`;
}
