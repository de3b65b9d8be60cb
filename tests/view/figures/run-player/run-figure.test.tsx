import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Figure } from '#content/figures/figure.ts';
import { countRepeatedSteps } from '#content/figures/second-run.ts';
import { RunDialog } from '#view/figures/run-player/run-dialog.tsx';
import { RunFigure } from '#view/figures/run-player/run-figure.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { announce } from '#view/ui/layout/live-region.tsx';
import { sampleFigure } from '../sample-figure.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  announce('');
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

/** Renders the replay dialog. `from` is the index of the first step to play, which defaults to the last one. */
function renderDialog(run: Figure = sampleFigure, from = run.events.length - 1) {
  const services = fakeServices();
  const view = renderWithServices(services, <RunDialog run={run} title={run.title} from={from} onClose={() => {}} />);
  return { ...view, services };
}

const getDiagramLabel = () => screen.getByRole('img').getAttribute('aria-label');
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
/** Advances the timers by this many playback steps. 1100 ms is the player's `STEP_MS`. */
const advancePlayback = (stepCount: number) => {
  for (let step = 0; step < stepCount; step++) void act(() => void vi.advanceTimersByTime(1100));
};

test('before the prediction, only the first events are shown, and the run cannot be played', () => {
  render(<RunFigure run={sampleFigure} title={sampleFigure.title} stopsAt={3} />);
  expect(getDiagramLabel()).toMatch(/^A charge, sent again.*You and Payments.*3 of 5 steps/);
  expect(screen.queryByRole('button', { name: 'Replay' })).toBeNull();
  press('As text');
  // Each item starts with its step number.
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    '1You send a charge.',
    '2Payments charges the card.',
    '3The answer is lost.',
  ]);
});

test('a timer runs only while the run is playing', () => {
  const { unmount } = renderDialog(sampleFigure, 2);
  expect(vi.getTimerCount()).toBe(1);
  press('Pause');
  expect(vi.getTimerCount()).toBe(0);
  press('Play');
  advancePlayback(2);
  expect(vi.getTimerCount()).toBe(0);
  press('Replay');
  expect(vi.getTimerCount()).toBe(1);
  void act(() => void unmount());
  expect(vi.getTimerCount()).toBe(0);
});

test('each step is announced as a sentence, and the focus stays where it is', () => {
  renderDialog(sampleFigure, 3);
  press('Pause');
  const nextButton = screen.getByRole('button', { name: 'Next step' });
  nextButton.focus();
  fireEvent.click(nextButton);
  expect(document.activeElement).toBe(nextButton);
  expect(screen.getByRole('status').textContent?.trim()).toBe('Payments charges a second time.');
  expect(nextButton.getAttribute('aria-disabled')).toBe('true');
  press('Previous step');
  expect(screen.getByRole('status').textContent?.trim()).toBe('You send it again.');
});

test('the slider jumps to any step, and reports the step’s number to screen readers', () => {
  renderDialog();
  const slider = screen.getByRole('slider', { name: 'Step' });
  fireEvent.input(slider, { target: { value: '2' } });
  expect(getDiagramLabel()).toContain('2 of 5 steps');
  expect(slider.getAttribute('aria-valuetext')).toBe('Step 2 of 5');
});

test('a step can be chosen in the text or in the picture, and is then marked as the current one', () => {
  const { container } = renderDialog();
  press('As text');
  const list = screen.getByRole('list', { name: 'Steps as text' });
  const getCurrentIndex = () =>
    within(list)
      .getAllByRole('listitem')
      .findIndex((item) => item.getAttribute('aria-current') === 'step');
  expect(getCurrentIndex()).toBe(4);
  fireEvent.click(within(list).getByRole('button', { name: 'Payments charges the card.' }));
  expect(getCurrentIndex()).toBe(1);
  const event = container.querySelector('[data-event="2"]');
  expect(event).not.toBeNull();
  if (event) fireEvent.click(event);
  expect(getCurrentIndex()).toBe(2);
});

test('the replay of a second run starts at the first step that differs', () => {
  const events = sampleFigure.events.map((event, index) => (index < 2 ? event : { ...event, text: 'Now with a key.' }));
  renderDialog({ ...sampleFigure, events }, countRepeatedSteps(sampleFigure, { events }));
  expect(getDiagramLabel()).toContain('3 of 5 steps shown');
});

test('after a simulated run, the learner can start a search of every order of events', async () => {
  vi.useRealTimers();
  const simulation = { protocol: 'request-response', moves: ['Customer asks: pay 20'] };
  const { services } = renderDialog({ ...sampleFigure, simulation });
  fireEvent.click(await screen.findByRole('button', { name: 'Can the customer be charged twice?' }));
  expect(services.searches.asked.map(({ question }) => question.protocol)).toEqual(['request-response']);
});

test('a hand-written run doesn’t offer to search other orders', () => {
  renderDialog();
  expect(screen.queryByRole('group', { name: 'Every order' })).toBeNull();
});
