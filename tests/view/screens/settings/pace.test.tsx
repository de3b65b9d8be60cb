// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { settingsScreen } from '#view/screens/settings/settings-screen.tsx';
import { todayScreen } from '#view/screens/today/today-screen.tsx';
import { readSettings } from '#device/services/study/read-settings.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { appendTestEvents } from '#tests/support/studying.ts';

/** Opens the settings on 22 November 2026, with 200 new cards. */
async function open(services = fakeServices(fixtureContent(withManyCards(200)))) {
  await renderScreen(settingsScreen, {}, services);
  await screen.findByLabelText('Ready by');
  return services;
}
const chooseDate = (value: string) => fireEvent.change(screen.getByLabelText('Ready by'), { target: { value } });
const figure = (words: RegExp) => Number.parseInt(screen.getByText(words).textContent);

test('the slider saves and estimates its reviews when it is released', async () => {
  const { progress } = await open();
  const reviews = figure(/reviews a day/);
  const slider = screen.getByRole('slider', { name: /Desired retention/ });
  fireEvent.input(slider, { target: { value: '95' } });
  expect(figure(/reviews a day/)).toBe(reviews);
  expect((await readSettings(progress)).retention).toBe(0.9);
  fireEvent.change(slider);
  await waitFor(async () => expect((await readSettings(progress)).retention).toBe(0.95));
  await waitFor(() => expect(figure(/reviews a day/)).toBeGreaterThan(reviews));
});

test('a date spreads the new cards, and once it has passed the usual number applies again', async () => {
  const services = await open();
  chooseDate('2026-12-31');
  await screen.findByText(/200 cards not started yet. Starting 5 a day takes about 2 minutes of the review/);
  cleanup();
  services.advanceTime({ days: 40 });
  await open(services);
  screen.getByText(/Your date was yesterday, so you’re back to 10 new cards a day/);
  fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
  await screen.findByText(/If you have a deadline/);
});

test('if a date’s new cards don’t fit the daily minutes, the page says so', async () => {
  await open();
  chooseDate('2026-11-24');
  await screen.findByText(/Starting 67 a day takes about 23 minutes, which is over your review limit/);
});

test('setting a date asks for the days, with none ticked, and says what a study day then takes', async () => {
  const { progress } = await open();
  expect(screen.queryByRole('group', { name: 'Which days will you study?' })).toBeNull();
  chooseDate('2026-12-20');
  const days = within(await screen.findByRole('group', { name: 'Which days will you study?' }));
  expect(days.getAllByRole('checkbox', { checked: false })).toHaveLength(7);
  await screen.findByText(/Starting 7 a day/);
  for (const name of ['Saturday', 'Sunday']) fireEvent.click(days.getByRole('checkbox', { name }));
  await screen.findByText(/Starting 23 a day/);
  expect((await readSettings(progress)).readyByWeekdays).toBe(0b110_0000);
  const minutes = screen
    .getByText(/^On a study day/)
    .textContent.match(/\d+/g)!
    .map(Number);
  expect(minutes).toEqual([minutes[1]! + 15, minutes[1], 15]);
});

test('Today asks for the days until they’re chosen, and again after two misses until they’re kept', async () => {
  const services = await open();
  const readCard = async () => {
    cleanup();
    await renderScreen(todayScreen, {}, services);
    const { textContent } = await screen.findByRole('link', { name: /^Course deadline: 20 December/ });
    cleanup();
    await open(services);
    return textContent;
  };
  chooseDate('2026-12-20');
  await screen.findByText(/^On a study day/);
  expect(await readCard()).toMatch(/Choose your days$/);
  await appendTestEvents(services, { kind: 'settingChanged', name: 'readyByWeekdays', value: 0b000_0011 });
  expect(await readCard()).toMatch(/Sunday is a day off, so this can wait until Monday\.$/);
  services.advanceTime({ days: 8 });
  expect(await readCard()).toMatch(/Check your days$/);
  fireEvent.click(screen.getByRole('button', { name: 'Keep these days' }));
  await screen.findByRole('button', { name: 'Days saved' });
  expect(await readCard()).toMatch(/Your days: Mon, Tue\.$/);
});

test('a date in the past is rejected with an explanation', async () => {
  const { progress } = await open();
  chooseDate('2026-11-21');
  await screen.findByText('Choose a date between today and a year from now.');
  expect((await readSettings(progress)).readyBy).toBe(0);
});

test('a weekly review is only offered after the course', async () => {
  const { progress, clock } = await open();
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
