import { expect, test } from 'vitest';
import type { Remark } from '#study/card-files/import-warning.ts';
import { lossWords, rankOf } from '#view/screens/card-import/import-messages.ts';
import type { ImportSource } from '#device/services/cards/import-source.ts';

const remarkOf = (kind: Remark['kind'], media: string[] = []): Remark => ({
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
  expect(found.toSorted((one, other) => rankOf(one) - rankOf(other))).toEqual(worstFirst);
  expect(lossWords(found, 0, { kind: 'package' } as ImportSource, new Set())).toMatch(
    /^1 note has an image that is missing.* text that isn’t.* sound.* colours.* scripts/,
  );
});
