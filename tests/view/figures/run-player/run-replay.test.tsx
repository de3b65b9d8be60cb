import { act, cleanup, fireEvent, render, screen } from '@testing-library/preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RunReplay } from '#view/figures/run-player/run-replay.tsx';
import { sampleFigure } from '../sample-figure.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const renderReplay = () =>
  act(
    () =>
      void render(
        <RunReplay
          run={sampleFigure}
          title="What happened"
          scrollTargetRef={{ current: document.body }}
          outcome={<p>That is partial failure.</p>}
        />,
      ),
  );
/** Advances the timers by this many playback steps. 1100 ms is the player's `STEP_MS`. */
const advancePlayback = (stepCount: number) => {
  for (let step = 0; step < stepCount; step++) void act(() => void vi.advanceTimersByTime(1100));
};

test('the page scrolls to the run when it starts, and to the explanation when it ends', () => {
  const scrolledTo: (string | null)[] = [];
  const scrollSpy = vi.spyOn(Element.prototype, 'scrollIntoView').mockImplementation(function (this: Element) {
    scrolledTo.push(this.textContent);
  });
  void renderReplay();
  expect(scrolledTo).toEqual([expect.stringMatching(/^What happened/)]);
  // The run has five steps and opens on the first, so four more finish it.
  advancePlayback(4);
  expect(scrolledTo.slice(1)).toEqual(['That is partial failure.']);
  scrollSpy.mockRestore();
});

test('the explanation appears when the run has ended, and stays there during a replay', () => {
  void renderReplay();
  advancePlayback(3);
  expect(screen.queryByText('That is partial failure.')).toBeNull();
  advancePlayback(1);
  expect(screen.getByText('That is partial failure.')).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Replay' }));
  expect(screen.getByRole('img', { name: /0 of 5 steps shown/ })).toBeTruthy();
  expect(screen.getByText('That is partial failure.')).toBeTruthy();
});
