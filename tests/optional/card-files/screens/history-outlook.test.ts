import { expect, test } from 'vitest';
import { defaultSettings } from '#study/progress/log/settings.ts';
import { describeHistoryOutlook } from '#optional/card-files/screens/history-outlook.ts';
import type { PlannedSchedule } from '#optional/card-files/worker/import/import-schedules.ts';

// The default day is 20 minutes, and a card takes 20 seconds, so a quarter of the day fits 15 cards.
test.each([
  [15, /15 cards are due now\.$/],
  [16, /16 cards are due.*Catching up/],
])('an import with %d due cards only warns if they’d take more than a quarter of the day', (length, expectedText) => {
  // Every card is due on day 100, which is also passed as today.
  const dueSchedule = { after: { memory: { dueDay: 100 }, isSuspended: false } } as PlannedSchedule;
  expect(
    describeHistoryOutlook(
      Array.from({ length }, () => dueSchedule),
      defaultSettings,
      100,
    ),
  ).toMatch(expectedText);
});
