/** Typed text is never dropped: it goes only when somebody who had it in front of them changes or deletes it. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { EventBody, LogEvent } from '#study/progress/log/event.ts';
import { sortEvents } from '#study/progress/log/event-order.ts';
import { isKnownEvent } from '#study/progress/projections/subjects.ts';
import {
  buildConflictResolutionEdit,
  buildDeleteEdit,
  buildWritingEdit,
} from '#study/progress/writing/writing-edits.ts';
import {
  hasWritingContent,
  hasWritingConflict,
  listConflictingVersions,
  getFieldText,
  writingKinds,
} from '#study/progress/writing/writing.ts';
import type { FieldTexts, WritingKind, WritingRow } from '#study/progress/writing/writing.ts';
import { chooseSweepSize } from '#tests/support/sweep.ts';
import { createWritingDevices } from '#tests/support/writing-devices.ts';

const shownIn = (row: WritingRow | undefined) =>
  hasWritingContent(row) ? row.versions.map(({ text }) => text).filter((text) => text !== '') : [];

const steps = fc.array(
  fc.record({
    device: fc.nat(2),
    other: fc.nat(2),
    action: fc.constantFrom('type', 'type', 'type', 'clear', 'delete', 'choose', 'merge', 'merge'),
    field: fc.constantFrom('prompt', 'answer'),
    clockHours: fc.constantFrom(0, 0, 0, -3, 500),
  }),
  { maxLength: 25, size: 'max' },
);

test.each(writingKinds)(
  '%s: a writing keeps every text that nobody has seen and removed, and no replaced one returns',
  (kind) => {
    fc.assert(
      fc.property(steps, (history) => {
        const { rowOn, write, merge, exchange } = createWritingDevices(kind);
        const typed: string[] = [];
        const replaced = new Set<string>();
        const deleted = new Set<string>();
        for (const { device, other, action, field, clockHours } of history) {
          const row = rowOn(device);
          const text = action === 'clear' ? '' : `Text ${typed.length}.`;
          if (action === 'merge') merge(device, other);
          else if (action === 'delete') {
            for (const shown of shownIn(row)) deleted.add(shown);
            if (hasWritingContent(row)) write(device, buildDeleteEdit(row), clockHours);
          } else {
            const isChoice = action === 'choose' && hasWritingContent(row);
            for (const old of isChoice ? listConflictingVersions(row, field) : [{ text: getFieldText(row, field) }])
              replaced.add(old.text);
            if (text !== '') typed.push(text);
            write(
              device,
              isChoice
                ? buildConflictResolutionEdit(row, { [field]: text })
                : buildWritingEdit('key', row, { [field]: text }),
              clockHours,
            );
          }
        }
        const left = shownIn(exchange());
        expect(typed.filter((text) => !replaced.has(text) && !deleted.has(text) && !left.includes(text))).toEqual([]);
        expect(left.filter((text) => replaced.has(text))).toEqual([]);
      }),
      { seed: 53, numRuns: chooseSweepSize(50, 150) },
    );
  },
);

/** What an older app shows, which is the last save or nothing after a deletion. */
function formOfOlderApp(log: readonly LogEvent[]): FieldTexts {
  const last = sortEvents(log)
    .filter(isKnownEvent)
    .findLast(({ kind }) => kind !== 'clockCorrected');
  if (last?.kind === 'designReviewSaved') return last.answers;
  return last?.kind === 'cardReworded' ? { prompt: last.prompt, answer: last.answer } : {};
}

const olderSave = (kind: WritingKind, answers: FieldTexts): EventBody =>
  kind === 'wording'
    ? { kind: 'cardReworded', card: 'key', prompt: answers['prompt'] ?? '', answer: answers['answer'] ?? '' }
    : { kind: 'designReviewSaved', review: 'key', system: '', answers };
const olderDeletion = (kind: WritingKind): EventBody =>
  kind === 'wording' ? olderSave(kind, {}) : { kind: 'designReviewDeleted', review: 'key' };

test.each(['designReview', 'wording'] as const)(
  'a %s of older apps keeps every text that nobody has seen and removed',
  (kind) => {
    fc.assert(
      fc.property(steps, (history) => {
        const { logOf, append, merge, exchange } = createWritingDevices(kind);
        const typed: string[] = [];
        const removed = new Set<string | undefined>();
        for (const { device, other, action, field } of history) {
          const form = formOfOlderApp(logOf(device));
          if (action === 'merge') merge(device, other);
          else if (action === 'delete') {
            for (const shown of Object.values(form)) removed.add(shown);
            if (Object.values(form).some((shown) => shown !== '')) append(device, olderDeletion(kind));
          } else {
            const text = action === 'clear' ? '' : `This is text number ${typed.length}.`;
            if (text === (form[field] ?? '')) continue;
            removed.add(form[field]);
            if (text !== '') typed.push(text);
            append(device, olderSave(kind, { ...form, [field]: text }));
          }
        }
        const left = shownIn(exchange());
        expect(typed.filter((text) => !removed.has(text) && !left.includes(text))).toEqual([]);
      }),
      { seed: 53, numRuns: chooseSweepSize(150, 600) },
    );
  },
);

test.each(['designReview', 'wording'] as const)(
  'a %s that an older app wrote on one device shows its last save, without a choice',
  (kind) => {
    const text = fc.constantFrom('', 'a', 'a b', 'Something else');
    const saves = fc.array(fc.option(fc.record({ prompt: text, answer: text })), { minLength: 1 });
    fc.assert(
      fc.property(saves, (forms) => {
        const { append, rowOn } = createWritingDevices(kind);
        for (const form of forms) append(0, form ? olderSave(kind, form) : olderDeletion(kind));
        const row = rowOn(0);
        expect({ prompt: getFieldText(row, 'prompt'), answer: getFieldText(row, 'answer') }).toEqual(
          forms.at(-1) ?? { prompt: '', answer: '' },
        );
        expect(row && hasWritingConflict(row)).toBe(false);
      }),
      { seed: 53 },
    );
  },
);
