// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen, within } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Figure } from '#content/figure.ts';
import { FigurePlayer } from '#figures/player/figure-player.tsx';
import { ServicesContext } from '#services/services.ts';
import { fakeServices } from '#tests/support/fake-services.tsx';
import { announce, LiveRegion } from '#ui/layout/live-region.tsx';
import { sampleFigure } from '../sample-figure.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  announce('');
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.restoreAllMocks();
});

const predicted: [string, boolean][] = [];

function show(answered: string | null = null, figure: Figure = sampleFigure) {
  predicted.length = 0;
  let told = 0;
  const services = fakeServices();
  const view = render(
    <ServicesContext.Provider value={services}>
      <FigurePlayer
        figure={figure}
        answered={answered}
        onPredict={(choice, isRight) => predicted.push([choice, isRight])}
        onVerdictShown={() => told++}
      />
      <LiveRegion />
    </ServicesContext.Provider>,
  );
  return { ...view, services, told: () => told };
}

const picture = () => screen.getByRole('img').getAttribute('aria-label');
const press = (name: string) => fireEvent.click(screen.getByRole('button', { name }));
const predict = (name: string) => {
  fireEvent.click(screen.getByRole('radio', { name }));
  press('Run it');
};
const playOn = (steps: number) => {
  for (let step = 0; step < steps; step++) void act(() => void vi.advanceTimersByTime(1100));
};

test('before the prediction, only the first events are shown, and the run cannot be played', () => {
  show();
  expect(picture()).toBe('A charge, sent again. Timeline of You and Payments, time running down, 3 of 5 steps shown.');
  expect(screen.queryByRole('button', { name: 'Next step' })).toBeNull();
  expect(screen.queryByText('Nothing tells the two charges apart.')).toBeNull();
  press('As text');
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    '1You send a charge.',
    '2Payments charges the card.',
    '3The answer is lost.',
  ]);
});

test('the run does not start before the learner has chosen a prediction', () => {
  show();
  expect(screen.getByRole('button', { name: 'Run it' }).getAttribute('aria-disabled')).toBe('true');
  press('Run it');
  expect(predicted).toEqual([]);
  expect(picture()).toContain('3 of 5 steps');
});

test('a prediction is reported once, with whether it was right, and the run then plays to its end', () => {
  show();
  predict('The second one is refused');
  expect(predicted).toEqual([['refused', false]]);
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Pause' }));
  expect(picture()).toContain('4 of 5 steps');
  expect(screen.queryByText('Not quite.')).toBeNull();
  playOn(1);
  expect(picture()).toContain('all 5 steps');
  expect(screen.getByText('Not quite.')).toBeTruthy();
  expect(screen.getByText('The second charge is as good as the first.')).toBeTruthy();
});

test('the end explains the learner’s prediction and the right one, but no other option', () => {
  show();
  predict('The second one is refused');
  playOn(2);
  expect(document.body.textContent).toContain('Nothing tells the two charges apart.');
  expect(screen.getByText('Wrong:').closest('li')?.textContent).toContain('Refusing needs a key to know it by.');
  expect(document.body.textContent).not.toContain('The server is well.');
});

test('a timer runs only while the run is playing', () => {
  const { unmount } = show();
  expect(vi.getTimerCount()).toBe(0);
  predict('The customer pays twice');
  expect(vi.getTimerCount()).toBe(1);
  press('Pause');
  expect(vi.getTimerCount()).toBe(0);
  press('Play');
  playOn(2);
  expect(vi.getTimerCount()).toBe(0);
  press('Replay');
  expect(vi.getTimerCount()).toBe(1);
  void act(() => void unmount());
  expect(vi.getTimerCount()).toBe(0);
});

test('each step is announced as a sentence, and the focus stays where it is', () => {
  show();
  predict('The customer pays twice');
  press('Pause');
  const step = screen.getByRole('button', { name: 'Next step' });
  step.focus();
  fireEvent.click(step);
  expect(document.activeElement).toBe(step);
  expect(screen.getByRole('status').textContent?.trim()).toBe(
    'Payments charges a second time. You were right. The second charge is as good as the first.',
  );
  expect(step.getAttribute('aria-disabled')).toBe('true');
  press('Previous step');
  expect(screen.getByRole('status').textContent?.trim()).toBe('You send it again.');
  expect(screen.getByText('You were right.')).toBeTruthy();
});

test.each([
  ['twice', false],
  ['refused', true],
])('after the prediction “%s”, the reason for the right option is shown: %s', (prediction, isShown) => {
  show(prediction);
  const { why } = sampleFigure.prediction.options.find(({ id }) => id === 'twice')!;
  expect(screen.queryByText(why) !== null).toBe(isShown);
});

test('a figure that was answered before shows the whole run at once, announces nothing, and can be replayed', () => {
  show('twice');
  expect(picture()).toContain('all 5 steps');
  expect(screen.getByText('You were right.')).toBeTruthy();
  expect(screen.getByRole('status').textContent?.trim()).toBe('');
  expect(document.activeElement).toBe(document.body);
  press('Replay');
  expect(picture()).toContain('0 of 5 steps');
  playOn(2);
  expect(picture()).toContain('2 of 5 steps');
  expect(predicted).toEqual([]);
});

test('if the earlier answer is read only after the first paint, the whole run appears without an announcement', () => {
  const { rerender } = show(null);
  rerender(
    <>
      <FigurePlayer figure={sampleFigure} answered="refused" onPredict={() => {}} />
      <LiveRegion />
    </>,
  );
  expect(picture()).toContain('all 5 steps');
  expect(screen.getByRole('status').textContent?.trim()).toBe('');
  expect(screen.queryByRole('radio')).toBeNull();
});

test('the slider goes to any step, and says which one it is', () => {
  show('twice');
  const scrubber = screen.getByRole('slider', { name: 'Step' });
  fireEvent.input(scrubber, { target: { value: '2' } });
  expect(picture()).toContain('2 of 5 steps');
  expect(scrubber.getAttribute('aria-valuetext')).toBe('Step 2 of 5');
});

test('a step can be chosen in the text or in the picture, and is then marked as the current one', () => {
  const { container } = show('twice');
  press('As text');
  const list = screen.getByRole('list', { name: 'Steps as text' });
  const current = () =>
    within(list)
      .getAllByRole('listitem')
      .findIndex((item) => item.getAttribute('aria-current') === 'step');
  expect(current()).toBe(4);
  fireEvent.click(within(list).getByRole('button', { name: 'Payments charges the card.' }));
  expect(current()).toBe(1);
  const event = container.querySelector('[data-event="2"]');
  expect(event).not.toBeNull();
  if (event) fireEvent.click(event);
  expect(current()).toBe(2);
});

const withSecondRun: Figure = {
  ...sampleFigure,
  again: { title: 'With a key', nodes: sampleFigure.nodes, events: sampleFigure.events.slice(0, 4) },
};

test('if there is a second run, the outcome is explained only after both', () => {
  show(null, withSecondRun);
  expect(screen.queryByRole('button', { name: 'Play the second run' })).toBeNull();
  predict('The customer pays twice');
  playOn(1);
  expect(screen.queryByText('You were right.')).toBeNull();
  press('Play the second run');
  expect(document.activeElement).toBe(screen.getByRole('button', { name: 'Pause' }));
  expect(picture()).toBe('With a key. Timeline of You and Payments, time running down, 1 of 4 steps shown.');
  playOn(3);
  expect(screen.getByText('You were right.')).toBeTruthy();
  press('Watch the first run again');
  expect(picture()).toContain('A charge, sent again.');
  expect(picture()).toContain('0 of 5 steps');
  playOn(5);
  expect(picture()).toContain('all 5 steps');
});

test('the second run begins with the first step in which it differs', () => {
  const events = sampleFigure.events.map((event, index) => (index < 2 ? event : { ...event, text: 'Now with a key.' }));
  show(null, { ...sampleFigure, again: { title: 'With a key', nodes: sampleFigure.nodes, events } });
  predict('The customer pays twice');
  playOn(1);
  press('Play the second run');
  expect(picture()).toContain('3 of 5 steps shown');
  expect(screen.queryByText('You were right.')).toBeNull();
  playOn(2);
  expect(screen.getByText('You were right.')).toBeTruthy();
});

test('the learner can watch the first run again during the second, which then waits', () => {
  show(null, withSecondRun);
  predict('The customer pays twice');
  playOn(1);
  press('Play the second run');
  press('Watch the first run again');
  playOn(9);
  expect(screen.queryByText('You were right.')).toBeNull();
  press('Play the second run');
  playOn(3);
  expect(screen.getByText('You were right.')).toBeTruthy();
});

test('the page scrolls to the picture when the run starts, and to the verdict when it ends', () => {
  const scrolled: Element[] = [];
  vi.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(function scroll(this: Element) {
    scrolled.push(this);
  });
  const { told } = show();
  predict('The customer pays twice');
  expect(scrolled).toEqual([screen.getByRole('figure')]);
  expect(told()).toBe(0);
  playOn(1);
  expect(scrolled.slice(1).map((element) => element.textContent)).toEqual([
    'You were right.The second charge is as good as the first.',
  ]);
  expect(told()).toBe(1);
  cleanup();
  show('twice');
  expect(scrolled).toHaveLength(2);
});

test('a skipped run is shown completely, with its outcome but without a verdict', () => {
  const { rerender } = show();
  const player = (isSkipped: boolean) => (
    <>
      <FigurePlayer figure={sampleFigure} answered={null} isSkipped={isSkipped} onPredict={() => {}} />
      <LiveRegion />
    </>
  );
  rerender(player(false));
  rerender(player(true));
  expect(picture()).toContain('all 5 steps');
  expect(screen.getByRole('status').textContent?.trim()).toBe('The second charge is as good as the first.');
  expect(document.body.textContent).toContain('Nothing tells the two charges apart.');
  expect(document.body.textContent).not.toMatch(/(You were right|Not quite)|You predicted this/);
  expect(screen.queryByRole('radio')).toBeNull();
});

test('when the first of two runs ends, the page scrolls to the button for the second', () => {
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  show(null, withSecondRun);
  predict('The customer pays twice');
  playOn(1);
  expect(scroll.mock.contexts.at(-1)).toBe(screen.getByRole('button', { name: 'Play the second run' }).parentElement);
});

test('on a later visit, both runs can be replayed', () => {
  show('twice', withSecondRun);
  expect(screen.getByText('You were right.')).toBeTruthy();
  press('Play the second run');
  expect(picture()).toContain('With a key.');
});

test('after a simulated run, the reader can let the device try every order of events', async () => {
  vi.useRealTimers();
  const simulation = { protocol: 'request-response', moves: ['Customer asks: pay 20'] };
  const { services } = show('twice', { ...sampleFigure, simulation });
  fireEvent.click(await screen.findByRole('button', { name: 'Can the customer be charged twice?' }));
  expect(services.searches.asked.map(({ question }) => question.protocol)).toEqual(['request-response']);
});

test('a run that was written by hand has no search for other orders', () => {
  show('twice');
  expect(screen.queryByRole('group', { name: 'Every order' })).toBeNull();
});
