import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { readSettings } from '#device/services/study/read-settings.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

/** Renders the settings. By default, the course has 200 new cards and today is Sunday 22 November 2026. */
async function renderSettings(services = fakeServices(fixtureContent(withManyCards(200)))) {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByLabelText('Ready by');
  return services;
}
const chooseDate = (value: string) => fireEvent.change(screen.getByLabelText('Ready by'), { target: { value } });
/** Returns the number at the start of the text that matches `pattern`. */
const getLeadingNumber = (pattern: RegExp) => Number.parseInt(screen.getByText(pattern).textContent);

test('the retention slider only saves, and updates its review estimate, when it’s released', async () => {
  const { progress } = await renderSettings();
  const reviewsPerDay = getLeadingNumber(/reviews a day/);
  const slider = screen.getByRole('slider', { name: /Desired retention/ });
  fireEvent.input(slider, { target: { value: '95' } });
  expect(getLeadingNumber(/reviews a day/)).toBe(reviewsPerDay);
  expect((await readSettings(progress)).retention).toBe(0.9);
  fireEvent.change(slider);
  await waitFor(async () => expect((await readSettings(progress)).retention).toBe(0.95));
  await waitFor(() => expect(getLeadingNumber(/reviews a day/)).toBeGreaterThan(reviewsPerDay));
});

test('the review limit says how long a whole day takes, unless a deadline has its own estimate', async () => {
  await renderSettings();
  const readDayMinutes = () => Number(/\d+/.exec(screen.getByText(/a full day takes about/).textContent)?.[0]);
  const minutes = readDayMinutes();
  expect(minutes).toBeGreaterThan(15);
  fireEvent.change(screen.getByLabelText('Daily review limit'), { target: { value: '5' } });
  await waitFor(() => expect(readDayMinutes()).toBe(minutes - 10));
  chooseDate('2026-12-31');
  await waitFor(() => expect(screen.queryByText(/a full day takes about/)).toBeNull());
});

test('a deadline spreads out the new cards, and once it has passed the usual daily number applies again', async () => {
  const services = await renderSettings();
  // There are 40 days up to the deadline, including today. New cards get 30 of them, and 200 / 30 rounds up to 7.
  chooseDate('2026-12-31');
  await screen.findByText(/200 cards not started yet. Starting 7 a day takes about 3 minutes of the review/);
  cleanup();
  services.advanceTime({ days: 40 });
  await renderSettings(services);
  screen.getByText(/Your date was yesterday, so you’re back to 10 new cards a day/);
  fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
  await screen.findByText(/If you have a deadline/);
});

test('if a deadline’s new cards don’t fit in the daily minutes, the page says so', async () => {
  await renderSettings();
  // There are 3 days up to the deadline, including today, and new cards get 2 of them.
  chooseDate('2026-11-24');
  await screen.findByText(/Starting 100 a day takes about 34 minutes, which is over your review limit/);
});

test('setting a deadline asks for study days, with none selected, and says how many there are', async () => {
  const { progress } = await renderSettings();
  expect(screen.queryByRole('group', { name: 'Which days will you study?' })).toBeNull();
  chooseDate('2026-12-20');
  const daysGroup = within(await screen.findByRole('group', { name: 'Which days will you study?' }));
  expect(daysGroup.getAllByRole('checkbox', { checked: false })).toHaveLength(7);
  // The 200 cards are spread over 22 of the 29 days, and then over 7 of the 9 that fall on a weekend.
  await screen.findByText(/Starting 10 a day/);
  for (const name of ['Saturday', 'Sunday']) fireEvent.click(daysGroup.getByRole('checkbox', { name }));
  await screen.findByText(/Starting 29 a day/);
  // The weekdays are a bitmask, with Monday as the lowest bit.
  expect((await readSettings(progress)).readyByWeekdays).toBe(0b110_0000);
  screen.getByText(/^9 study days/);
});

test('Today gives the same study days and minutes as the settings', async () => {
  const services = await renderSettings();
  chooseDate('2026-12-20');
  const { textContent } = await screen.findByText(/^29 study days .* minutes a day/);
  cleanup();
  await renderScreen(todayScreen, {}, services);
  await screen.findByText(textContent.trim());
});

test('on a day off, Today says that its tasks can wait, and doesn’t urge the learner to start', async () => {
  const services = await renderSettings();
  chooseDate('2026-12-20');
  await screen.findByText(/^29 study days/);
  await appendTestEvents(services, { kind: 'settingChanged', name: 'readyByWeekdays', value: 0b000_0011 });
  cleanup();
  await renderScreen(todayScreen, {}, services);
  await screen.findByRole('heading', { name: 'Sunday is a day off' });
  screen.getByText(/^This can wait until Monday\. 8 study days/);
  expect(document.querySelector('[data-primary]')).toBeNull();
  cleanup();
  services.advanceTime({ days: 1 });
  await renderScreen(todayScreen, {}, services);
  await screen.findByRole('heading', { name: /^About \d+ minutes$/ });
  expect(document.querySelector('[data-primary]')).not.toBeNull();
});

test('a date in the past is rejected with an explanation', async () => {
  const { progress } = await renderSettings();
  chooseDate('2026-11-21');
  await screen.findByText(/between today and a year/);
  // 0 means that there's no deadline.
  expect((await readSettings(progress)).readyBy).toBe(0);
});

test('a weekly review is only offered after the course', async () => {
  const { progress, clock } = await renderSettings();
  expect(screen.queryByLabelText('When to review')).toBeNull();
  const attempt = { attempt: 'one', module: '9.1' };
  await progress.append(
    [
      { kind: 'checkStarted', ...attempt, items: [] },
      { kind: 'checkFinished', ...attempt, right: 9, of: 10, passed: true },
    ],
    clock.now(),
  );
  fireEvent.change(await screen.findByLabelText('When to review'), { target: { value: 'friday' } });
  await waitFor(async () => expect((await readSettings(progress)).reviewOn).toBe('friday'));
  screen.getByText('Weekly review: On Fridays');
});

test.each([
  ['closes the page', () => fireEvent(window, new Event('pagehide'))],
  ['switches to another app', () => fireEvent(document, new Event('visibilitychange'))],
  ['goes back', cleanup],
])('a number that’s still being typed is saved if the learner %s', async (_, leave) => {
  const { progress } = await renderSettings();
  fireEvent.input(screen.getByLabelText('New cards per day'), { target: { value: '25' } });
  fireEvent.input(screen.getByLabelText('Daily review limit'), { target: { value: '999' } });
  const { reviewMinutesPerDay } = await readSettings(progress);
  leave();
  await waitFor(async () => expect(await readSettings(progress)).toMatchObject({ newCardsPerDay: 25 }));
  expect(await readSettings(progress)).toMatchObject({ reviewMinutesPerDay });
});

test('the reminder names a deadline’s days, and its next file cancels them once the deadline is cleared', async () => {
  const services = await renderSettings();
  const createFile = async () => {
    const fileCount = services.savedFiles.length;
    fireEvent.click(screen.getByRole('button', { name: 'Create calendar file' }));
    await waitFor(() => expect(services.savedFiles).toHaveLength(fileCount + 1));
    return services.savedFiles.at(-1)?.text;
  };
  expect(await createFile()).not.toContain('quorum-deadline');
  await appendTestEvents(services, { kind: 'settingChanged', name: 'readyByWeekdays', value: 0b1_0001 });
  chooseDate('2026-12-06');
  await screen.findByText(/on Mondays and Fridays until your deadline, and every day after that\.$/);
  expect(await createFile()).toContain('RRULE:FREQ=WEEKLY;BYDAY=MO,FR;COUNT=4');
  await appendTestEvents(services, { kind: 'settingChanged', name: 'readyBy', value: 0 });
  await screen.findByLabelText('Every day at');
  expect(await createFile()).toContain('STATUS:CANCELLED');
});

test('the reminder’s hour is kept in the log without creating the file', async () => {
  const services = await renderSettings();
  fireEvent.change(screen.getByLabelText(/ at$/), { target: { value: '7' } });
  await waitFor(async () => expect((await readSettings(services.progress)).reminderHour).toBe(7));
});
