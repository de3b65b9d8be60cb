import { expect, test } from 'vitest';
import type { CheckAnswer } from '#study/assessment/check-attempt.ts';
import { linearizableReads } from '#study/drills/families/linearizable-reads.ts';
import type { CheckRow } from '#study/progress/projections/rows.ts';
import { restoreAnsweredItem } from '#view/screens/check/check-item.ts';
import { sampleDrill } from '#tests/study/drills/sample-drill.ts';

test('an answer from when a drill had hot spots still opens', () => {
  const answer = { response: { kind: 'hot-spot', chosen: 'ben' } } as CheckAnswer;
  const open = restoreAnsweredItem({ attempt: 'old' } as CheckRow, sampleDrill(linearizableReads, 1, 0), answer);
  expect(open?.shown.parts.find(({ id }) => open.draft.chosen.includes(id))?.text).toBe('Ben’s read');
});
