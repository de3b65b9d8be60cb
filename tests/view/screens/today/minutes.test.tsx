/** The minutes a day on the real course: choosing them, what a deadline needs, and what Today makes of them. */
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test, vi } from 'vitest';
import type { SettingName } from '#study/progress/log/settings.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { readSettings } from '#device/services/study/read-settings.ts';
import type { Screen } from '#view/features/page/screen.ts';
import { minutesScreen } from '#view/screens/minutes/minutes-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { describeDayOutlook, formatDayStatus, formatTimeLeft } from '#view/screens/today/day-text.ts';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { appendGrade, appendTestEvents } from '#tests/support/studying.ts';

const content = createPinnedContent();

let services: FakeServices;
beforeEach(() => {
  services = fakeServices(content);
});

async function showScreen<Data>(screenToShow: Screen<Data>): Promise<void> {
  cleanup();
  await renderScreen(screenToShow, {}, services);
}
const changeSetting = (name: SettingName, value: number) =>
  appendTestEvents(services, { kind: 'settingChanged', name, value });
/** Today is Sunday 22 November 2026. */
const setDeadline = (days: number) => changeSetting('readyBy', toStudyDay(services.clock.now()) + days);
const readMinutes = async () => (await readSettings(services.progress)).minutesPerDay;
const findNotice = () => screen.findByRole('region', { name: 'Your deadline' });
const queryPrimaryButton = () => document.querySelector('[data-primary]');

test('more minutes finish the course earlier, and saving a choice leads to Today', async () => {
  await showScreen(minutesScreen);
  await screen.findByRole('radio', { name: /^20 minutes/, checked: true });
  const [slowEnd, middleEnd, fastEnd] = [20, 30, 45].map((minutes) => {
    const { textContent } = screen.getByText(new RegExp(`^${minutes} minutes: finish around`));
    const date = textContent.replaceAll(/\s/g, ' ').replace(/.* around /, '');
    // A date only has its year if that isn't this one.
    return Date.parse(/\d{4}/.test(date) ? date : `${date} 2026`);
  });
  screen.getByRole('radio', { name: /^5 minutes: takes about \d\smonths$/ });
  expect(fastEnd).toBeLessThan(middleEnd!);
  expect(middleEnd).toBeLessThan(slowEnd!);
  fireEvent.click(screen.getByRole('radio', { name: /^45 minutes/ }));
  fireEvent.click(screen.getByRole('button', { name: 'Save' }));
  await waitFor(() => expect(services.visitedPaths).toEqual(['/']));
  expect(await readMinutes()).toBe(45);
});

test('every screen names the same minutes for a deadline, and Use puts the learner on track', async () => {
  await setDeadline(13);
  await showScreen(todayScreen);
  const { textContent: noticeText } = await findNotice();
  const minutes = Number(/^This date needs about (\d+) minutes a day\. 14 study days/.exec(noticeText)?.[1]);
  expect(minutes).toBeGreaterThan(20);
  await showScreen(progressScreen);
  const paceLine = await screen.findByRole('link', { name: `5 December needs about ${minutes} minutes a day` });
  expect(paceLine.getAttribute('href')).toBe('/minutes/');
  await showScreen(minutesScreen);
  const [firstEnough] = await screen.findAllByRole('radio', { name: /Meets your deadline$/ });
  expect(firstEnough!.getAttribute('value')).toBe(String(minutes));
  screen.getByRole('radio', { name: /Not enough for your deadline$/, checked: true });
  await showScreen(settingsScreen);
  await screen.findByText(new RegExp(`^14 study days .* about ${minutes} minutes a day`));
  await showScreen(todayScreen);
  const notice = await findNotice();
  expect(within(notice).getByRole('link', { name: 'Move the date' }).getAttribute('href')).toBe(
    '/you/settings/#deadline',
  );
  fireEvent.click(within(notice).getByRole('button', { name: `Use ${minutes}` }));
  await within(notice).findByText(/^You’re on track/);
  expect(within(notice).queryByRole('button')).toBeNull();
  expect(await readMinutes()).toBe(minutes);
  await showScreen(progressScreen);
  await screen.findByRole('link', { name: 'You’re on track for 5 December' });
});

test('without a deadline, Progress and the minutes page name the same last day', async () => {
  await showScreen(progressScreen);
  const { textContent } = await screen.findByRole('link', { name: /^20 min a day: finish around/ });
  await showScreen(minutesScreen);
  await screen.findByRole('radio', { name: textContent.replace('min a day', 'minutes'), checked: true });
});

test('Keep stops the question until the date changes, but Today still says that the learner is behind', async () => {
  await setDeadline(13);
  await showScreen(todayScreen);
  const notice = await findNotice();
  fireEvent.click(within(notice).getByRole('button', { name: 'Keep 20' }));
  await waitFor(() => expect(within(notice).queryByRole('button')).toBeNull());
  expect(notice.textContent).toMatch(/^This date needs about/);
  expect(await readMinutes()).toBe(20);
  await setDeadline(12);
  await within(notice).findByRole('button', { name: 'Keep 20' });
});

test('if no setting can meet a deadline, Today says what the time covers', async () => {
  await setDeadline(0);
  await showScreen(todayScreen);
  expect((await findNotice()).textContent).toMatch(/^At 60 minutes a day, expect to finish \d+ of the \d+ sections/);
  fireEvent.click(screen.getByRole('button', { name: 'Use 60' }));
  await screen.findByRole('button', { name: 'Keep the date' });
});

test('on a day off, neither Today nor Progress has a primary button', async () => {
  await setDeadline(28);
  // This gives Progress a weak idea to practise.
  await appendGrade(services, (await services.content.deck()).cards[0]!.id, 'again');
  // The weekdays are a bitmask, with Monday as the lowest bit.
  await changeSetting('readyByWeekdays', 0b000_0011);
  for (const days of [0, 1]) {
    services.advanceTime({ days });
    for (const page of [todayScreen, progressScreen] as readonly Screen<unknown>[]) {
      await showScreen(page);
      await screen.findByText(page === todayScreen ? /8 study days/ : 'Weak spot');
      expect(screen.queryByText(/^Sunday is a day off/) !== null).toBe(days === 0 && page === todayScreen);
      expect(queryPrimaryButton() === null).toBe(days === 0);
    }
  }
});

test('one tap on Not today puts off all of the day’s practice', async () => {
  await changeSetting('minutesPerDay', 30);
  await changeSetting('newCardsPerDay', 10);
  await appendTestEvents(services, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '5.1',
    right: 9,
    of: 10,
    passed: true,
  });
  services.advanceTime({ days: 1 });
  await showScreen(todayScreen);
  await screen.findByRole('link', { name: /^Practise .* then .*(?:quiz|puzzle|case)/ });
  const headline = screen.getByRole('heading', { name: /minutes/ });
  // Another change reaches the screen while the tap is being saved.
  const { append } = services.progress;
  vi.spyOn(services.progress, 'append').mockImplementationOnce(async (...args) => {
    const { textContent } = headline;
    await changeSetting('minutesPerDay', 60);
    await waitFor(() => expect(headline.textContent).not.toBe(textContent));
    expect(document.activeElement).not.toBe(headline);
    return append(...args);
  });
  fireEvent.click(screen.getByRole('button', { name: 'Not today' }));
  await screen.findByRole('link', { name: /Not today/ });
  expect(document.activeElement).toBe(headline);
  expect(screen.queryByRole('button', { name: 'Not today' })).toBeNull();
});

test.each([
  ['without a deadline', 0],
  ['with a deadline and days off', 20],
])('%s, Today’s headline has at most one number, and at most one sentence follows it', async (_name, deadlineDays) => {
  const learner = await createDailyLearner(content);
  if (deadlineDays > 0) await learner.set('readyBy', learner.today() + deadlineDays);
  await learner.set('readyByWeekdays', 0b001_0101);
  const expectShortHeadline = async () => {
    const day = await learner.day();
    expect(formatTimeLeft(day) ?? formatDayStatus(day)).toMatch(/^[^\d.]*\d*[^\d.]*$/);
    expect(describeDayOutlook(day)).toMatch(/^([^.]{1,60}\.)?$/);
  };
  for (const days of [0, 1, 1, 2, 15, 2]) {
    learner.wait(days);
    await expectShortHeadline();
    await learner.finishDay(expectShortHeadline);
  }
});
