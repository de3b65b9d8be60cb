// @vitest-environment happy-dom
/** The page around a run may be drawn again just as the run ends, for example because the answer has been saved. */
import { act, cleanup, fireEvent, render, screen } from '@testing-library/preact';
import type { ComponentChild } from 'preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RunReplay } from '#view/figures/player/run-replay.tsx';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';
import { sampleFigure } from '../sample-figure.ts';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  announce('');
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const LAST_STEP = 'Payments charges a second time.';
const OUTCOME = 'That is partial failure.';

const replay = () => <RunReplay run={sampleFigure} title="A run" top={{ current: null }} outcome={<p>{OUTCOME}</p>} />;

const heard = () => screen.getByRole('status').textContent?.trim();
const seek = (step: number) => fireEvent.input(screen.getByRole('slider'), { target: { value: step } });

/** Shows a run. The function that it returns ends the run, and draws the page again before any effect has run. */
function show(run: () => ComponentChild) {
  const page = () => (
    <>
      {run()}
      <LiveRegion />
    </>
  );
  const { rerender } = render(page());
  return () =>
    act(() => {
      seek(sampleFigure.events.length);
      rerender(page());
      rerender(page());
    });
}

test('the explanation of a replay is read out after its last step', async () => {
  await show(replay)();
  expect(heard()).toBe(`${LAST_STEP} ${OUTCOME}`);
});

test('the last step is read out by itself when the learner comes to it again', async () => {
  const end = show(replay);
  await end();
  seek(1);
  await end();
  expect(heard()).toBe(LAST_STEP);
});
