// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { settingsScreen } from '#screens/settings/settings-screen.tsx';
import { todayScreen } from '#screens/today/today-screen.tsx';
import { readSettings } from '#services/study/settings.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { withManyCards } from '#tests/support/many-cards.ts';
import { append } from '#tests/support/studying.ts';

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
  await screen.findByText(/200 new cards should fit your daily limit. You get up to 5 new cards per visit/);
  cleanup();
  services.pass({ days: 40 });
  await open(services);
  screen.getByText(/Your date was yesterday, so you’re back to 10 new cards a day/);
  fireEvent.click(screen.getByRole('button', { name: 'Clear' }));
  await screen.findByText(/If you have a deadline/);
});

test('if a date does not fit the daily minutes, the page says so and offers one that does', async () => {
  await open();
  chooseDate('2026-11-24');
  await screen.findByText(/About \d+ cards won’t fit your daily limit. To be ready in time, allow more/);
  fireEvent.click(screen.getByRole('button', { name: /^Move it to/ }));
  await screen.findByText(/should fit your daily limit/);
});

test('a deadline says which rhythm it assumes, and forecasts with it', async () => {
  const services = await open();
  chooseDate('2026-12-20');
  await screen.findByText(/7 new cards per visit.*you study every day/);
  cleanup();
  for (const section of ['one', 'two']) {
    await append(services, { kind: 'sectionRead', module: '9.1', section });
    services.pass({ days: 7 });
  }
  await open(services);
  screen.getByText(/allows for gaps of 7 days.*may not fit.*study more often/);
  fireEvent.change(screen.getByLabelText(/Daily review limit/), { target: { value: '60' } });
  chooseDate('2027-04-18');
  await screen.findByText(/allows for gaps of 7 days.*10 new cards per visit/);
});

test.each(['2026-11-24', '2026-12-31'])('Today and Settings give the same verdict on %s', async (date) => {
  const services = await open();
  chooseDate(date);
  const inSettings = (await screen.findByText(/fit your daily limit/)).textContent;
  cleanup();
  await renderScreen(todayScreen, {}, services);
  const cards = await screen.findByText(/fit your daily limit/);
  expect(inSettings).toContain(screen.getByText(/per visit/).textContent + cards.textContent);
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
