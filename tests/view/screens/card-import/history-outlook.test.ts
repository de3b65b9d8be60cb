import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { describeHistoryOutlook } from '#view/screens/card-import/history-outlook.ts';
import type { PlannedSchedule } from '#device/services/cards/import-plan.ts';

test.each([
  [22, /22 cards are due now\.$/],
  [23, /23 cards are due now\. Catching up may take a while/],
])('an import with %d due cards only warns if they’d take more than half of a day’s review', (length, expectedText) => {
  const dueSchedule = { after: { memory: { dueDay: 100 }, isSuspended: false } } as PlannedSchedule;
  expect(
    describeHistoryOutlook(
      Array.from({ length }, () => dueSchedule),
      defaultSettings,
      100,
    ),
  ).toMatch(expectedText);
});
