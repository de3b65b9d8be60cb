import { expect, test } from 'vitest';
import type { ImportWarning } from '#optional/card-files/rules/import-warning.ts';
import { summariseImportLosses, getWarningRank } from '#optional/card-files/screens/import-messages.ts';
import type { ImportSource } from '#optional/card-files/services/import-source.ts';

const buildWarning = (kind: ImportWarning['kind'], media: string[] = []): ImportWarning => ({
  row: { number: 1, line: 0, cells: [] },
  kind,
  media,
});

test('losses are ordered as images, text, sounds, colours and scripts, both in the summary and in the list', () => {
  const worstFirst = [
    buildWarning('media', ['a.png']),
    // `missing` means lost text. Lost images and sounds are both `media`.
    buildWarning('missing'),
    buildWarning('media', ['a.mp3']),
    buildWarning('colours'),
    buildWarning('script'),
  ];
  const warnings = worstFirst.toReversed();
  // A lower rank is more serious.
  expect(warnings.toSorted((a, b) => getWarningRank(a) - getWarningRank(b))).toEqual(worstFirst);
  // The import includes no images (0), and no image is too large (the empty set).
  expect(summariseImportLosses(warnings, 0, { kind: 'package' } as ImportSource, new Set())).toMatch(
    /^1 note has an image that is missing.* text that isn’t.* sound.* colours.* scripts/,
  );
});
