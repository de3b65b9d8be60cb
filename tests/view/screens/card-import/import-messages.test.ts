import { expect, test } from 'vitest';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import { summariseImportLosses, getWarningRank } from '#view/screens/card-import/import-messages.ts';
import type { ImportSource } from '#device/services/cards/import-source.ts';

const buildWarning = (kind: ImportWarning['kind'], media: string[] = []): ImportWarning => ({
  row: { number: 1, line: 0, cells: [] },
  kind,
  media,
});

test('missing images and lost text come before colours and scripts, both in the summary and in the list', () => {
  const worstFirst = [
    buildWarning('media', ['a.png']),
    buildWarning('missing'),
    buildWarning('media', ['a.mp3']),
    buildWarning('colours'),
    buildWarning('script'),
  ];
  const warnings = worstFirst.toReversed();
  expect(warnings.toSorted((a, b) => getWarningRank(a) - getWarningRank(b))).toEqual(worstFirst);
  expect(summariseImportLosses(warnings, 0, { kind: 'package' } as ImportSource, new Set())).toMatch(
    /^1 note has an image that is missing.* text that isn’t.* sound.* colours.* scripts/,
  );
});
