import { expect, test } from 'vitest';
import type { ImportWarning } from '#study/card-files/import-warning.ts';
import { summariseImportLosses, getWarningRank } from '#view/screens/card-import/import-messages.ts';
import type { ImportSource } from '#device/services/cards/import-source.ts';

const remarkOf = (kind: ImportWarning['kind'], media: string[] = []): ImportWarning => ({
  row: { number: 1, line: 0, cells: [] },
  kind,
  media,
});

test('missing pictures and lost words come before colours and scripts, in the summary and in the list', () => {
  const worstFirst = [
    remarkOf('media', ['a.png']),
    remarkOf('missing'),
    remarkOf('media', ['a.mp3']),
    remarkOf('colours'),
    remarkOf('script'),
  ];
  const found = worstFirst.toReversed();
  expect(found.toSorted((one, other) => getWarningRank(one) - getWarningRank(other))).toEqual(worstFirst);
  expect(summariseImportLosses(found, 0, { kind: 'package' } as ImportSource, new Set())).toMatch(
    /^1 note has an image that is missing.* text that isn’t.* sound.* colours.* scripts/,
  );
});
