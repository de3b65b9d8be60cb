import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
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
  fireEvent.click(screen.getByText('How many reviews that takes'));
  await screen.findByText(/reviews a day/);
  const reviewsPerDay = getLeadingNumber(/reviews a day/);
  const slider = screen.getByRole('slider', { name: /Desired retention/ });
  fireEvent.input(slider, { target: { value: '95' } });
  expect(getLeadingNumber(/reviews a day/)).toBe(reviewsPerDay);
  expect((await readSettings(progress)).retention).toBe(0.85);
  fireEvent.change(slider);
  await waitFor(async () => expect((await readSettings(progress)).retention).toBe(0.95));
  await waitFor(() => expect(getLeadingNumber(/reviews a day/)).toBeGreaterThan(reviewsPerDay));
});

test('the new cards follow the minutes a day, until the learner sets them', async () => {
  const { progress } = await renderSettings();
  const newCardsField = screen.getByLabelText<HTMLInputElement>('New cards per day');
  fireEvent.change(screen.getByLabelText('Minutes a day'), { target: { value: '30' } });
  await waitFor(() => expect(newCardsField.value).toBe('20'));
  fireEvent.change(newCardsField, { target: { value: '7' } });
  fireEvent.change(screen.getByLabelText('Minutes a day'), { target: { value: '45' } });
  await waitFor(async () =>
    expect(await readSettings(progress)).toMatchObject({ minutesPerDay: 45, newCardsPerDay: 7 }),
  );
});

test('a deadline says what’s left to do, and can be cleared once it has passed', async () => {
  const services = await renderSettings();
  chooseDate('2026-12-31');
  await screen.findByText(/^1 section and 1 check left\. 200 cards not started yet/);
  cleanup();
  services.advanceTime({ days: 40 });
  await renderSettings(services);
  screen.getByText(/^Your date was yesterday/);
  fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
  await screen.findByText(/^Set a date/);
});

test('setting a deadline asks for study days, with none selected, and says how many there are', async () => {
  const { progress } = await renderSettings();
  expect(screen.queryByRole('group', { name: 'Which days will you study?' })).toBeNull();
  chooseDate('2026-12-20');
  const daysGroup = within(await screen.findByRole('group', { name: 'Which days will you study?' }));
  expect(daysGroup.getAllByRole('checkbox', { checked: false })).toHaveLength(7);
  await screen.findByText(/\b29 study days/);
  for (const name of ['Saturday', 'Sunday']) fireEvent.click(daysGroup.getByRole('checkbox', { name }));
  await screen.findByText(/\b9 study days/);
  // The weekdays are a bitmask, with Monday as the lowest bit.
  expect((await readSettings(progress)).readyByWeekdays).toBe(0b110_0000);
});

test('a date in the past is rejected with an explanation', async () => {
  const { progress } = await renderSettings();
  chooseDate('2026-11-21');
  await screen.findByText(/between today and a year/);
  // 0 means that there's no deadline.
  expect((await readSettings(progress)).readyBy).toBe(0);
});

test('a weekly review is only offered after the course, says what it costs, and moves the reminder to its day', async () => {
  const { progress, clock, savedFiles } = await renderSettings();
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
  screen.getByText(/forget more than with daily reviews/);
  await screen.findByLabelText('On Fridays at');
  fireEvent.click(screen.getByRole('button', { name: 'Create calendar file' }));
  await expect.poll(() => savedFiles[0]?.text).toMatch(/DTSTART:20261127T190000\r\n.*\r\nRRULE:FREQ=WEEKLY/);
});

test.each([
  ['closes the page', () => fireEvent(window, new Event('pagehide'))],
  ['switches to another app', () => fireEvent(document, new Event('visibilitychange'))],
  ['goes back', cleanup],
])('a number that’s still being typed is saved if the learner %s', async (_, leave) => {
  const { progress } = await renderSettings();
  fireEvent.input(screen.getByLabelText('New cards per day'), { target: { value: '25' } });
  fireEvent.input(screen.getByLabelText('Minutes a day'), { target: { value: '999' } });
  leave();
  await waitFor(async () => expect(await readSettings(progress)).toMatchObject({ newCardsPerDay: 25 }));
  expect(await readSettings(progress)).toMatchObject({ minutesPerDay: 20 });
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
