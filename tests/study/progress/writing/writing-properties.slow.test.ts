/**
 * Typed text is never lost. It's only removed when the learner changes or deletes it on a device that was showing it.
 */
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

const listVisibleTexts = (row: WritingRow | undefined) =>
  hasWritingContent(row) ? row.versions.map(({ text }) => text).filter((text) => text !== '') : [];

const anyHistory = fc.array(
  fc.record({
    device: fc.nat(2),
    /** The device to merge from, if the action is `merge`. */
    other: fc.nat(2),
    // `choose` resolves a conflict by typing over all of the field's versions. Repeated actions are picked more often.
    action: fc.constantFrom('type', 'type', 'type', 'clear', 'delete', 'choose', 'merge', 'merge'),
    field: fc.constantFrom('prompt', 'answer'),
    /** How wrong the device's clock is, in hours. */
    clockHours: fc.constantFrom(0, 0, 0, -3, 500),
  }),
  { maxLength: 25, size: 'max' },
);

test.each(writingKinds)(
  '%s: a writing keeps all text that wasn’t removed on a device that showed it, and replaced text never returns',
  async (kind) => {
    await fc.assert(
      fc.property(anyHistory, (history) => {
        const { rowOn, write, merge, exchange } = createWritingDevices(kind);
        const typedTexts: string[] = [];
        const replacedTexts = new Set<string>();
        const deletedTexts = new Set<string>();
        for (const { device, other: sourceDevice, action, field, clockHours } of history) {
          const row = rowOn(device);
          const text = action === 'clear' ? '' : `Text ${typedTexts.length}.`;
          if (action === 'merge') merge(device, sourceDevice);
          else if (action === 'delete') {
            for (const visibleText of listVisibleTexts(row)) deletedTexts.add(visibleText);
            if (hasWritingContent(row)) write(device, buildDeleteEdit(row), clockHours);
          } else {
            const isResolvingConflict = action === 'choose' && hasWritingContent(row);
            for (const oldVersion of isResolvingConflict
              ? listConflictingVersions(row, field)
              : [{ text: getFieldText(row, field) }]) {
              replacedTexts.add(oldVersion.text);
            }
            if (text !== '') typedTexts.push(text);
            write(
              device,
              isResolvingConflict
                ? buildConflictResolutionEdit(row, { [field]: text })
                : buildWritingEdit('key', row, { [field]: text }),
              clockHours,
            );
          }
        }
        const remainingTexts = listVisibleTexts(exchange());
        expect(
          typedTexts.filter(
            (text) => !replacedTexts.has(text) && !deletedTexts.has(text) && !remainingTexts.includes(text),
          ),
        ).toEqual([]);
        expect(remainingTexts.filter((text) => replacedTexts.has(text))).toEqual([]);
      }),
      { seed: 53, numRuns: chooseSweepSize(50, 150) },
    );
  },
);

/** Returns the fields that an older app version would show: the last save, or nothing after a deletion. */
function getLegacyForm(log: readonly LogEvent[]): FieldTexts {
  const lastEvent = sortEvents(log)
    .filter(isKnownEvent)
    .findLast(({ kind }) => kind !== 'clockCorrected');
  if (lastEvent?.kind === 'designReviewSaved') return lastEvent.answers;
  return lastEvent?.kind === 'cardReworded' ? { prompt: lastEvent.prompt, answer: lastEvent.answer } : {};
}

const buildLegacySave = (kind: WritingKind, answers: FieldTexts): EventBody =>
  kind === 'wording'
    ? { kind: 'cardReworded', card: 'key', prompt: answers['prompt'] ?? '', answer: answers['answer'] ?? '' }
    : { kind: 'designReviewSaved', review: 'key', system: '', answers };
const buildLegacyDeletion = (kind: WritingKind): EventBody =>
  kind === 'wording' ? buildLegacySave(kind, {}) : { kind: 'designReviewDeleted', review: 'key' };

test.each(['designReview', 'wording'] as const)(
  'a %s from older app versions keeps all text that wasn’t removed on a device that showed it',
  async (kind) => {
    await fc.assert(
      fc.property(anyHistory, (history) => {
        const { logOf, append, merge, exchange } = createWritingDevices(kind);
        const typedTexts: string[] = [];
        const removedTexts = new Set<string | undefined>();
        for (const { device, other: sourceDevice, action, field } of history) {
          const form = getLegacyForm(logOf(device));
          if (action === 'merge') merge(device, sourceDevice);
          else if (action === 'delete') {
            for (const visibleText of Object.values(form)) removedTexts.add(visibleText);
            if (Object.values(form).some((visibleText) => visibleText !== '')) {
              append(device, buildLegacyDeletion(kind));
            }
          } else {
            const text = action === 'clear' ? '' : `This is text number ${typedTexts.length}.`;
            if (text === (form[field] ?? '')) continue;
            removedTexts.add(form[field]);
            if (text !== '') typedTexts.push(text);
            append(device, buildLegacySave(kind, { ...form, [field]: text }));
          }
        }
        const remainingTexts = listVisibleTexts(exchange());
        expect(typedTexts.filter((text) => !removedTexts.has(text) && !remainingTexts.includes(text))).toEqual([]);
      }),
      { seed: 53, numRuns: chooseSweepSize(150, 600) },
    );
  },
);

test.each(['designReview', 'wording'] as const)(
  'a %s that an older app version wrote on a single device shows its last save, without a conflict',
  async (kind) => {
    const anyText = fc.constantFrom('', 'a', 'a b', 'Something else');
    /** A `null` entry is a deletion. */
    const anySaves = fc.array(fc.option(fc.record({ prompt: anyText, answer: anyText })), { minLength: 1 });
    await fc.assert(
      fc.property(anySaves, (forms) => {
        const { append, rowOn } = createWritingDevices(kind);
        for (const form of forms) append(0, form ? buildLegacySave(kind, form) : buildLegacyDeletion(kind));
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
