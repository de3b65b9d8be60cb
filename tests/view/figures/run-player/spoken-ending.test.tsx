/**
 * The page around an animated run can re-render just as the run ends, for example because the answer was saved. These
 * tests check that the last step and the run's outcome are still announced correctly.
 */
import { act, cleanup, fireEvent, render, screen } from '@testing-library/preact';
import type { ComponentChild } from 'preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { RunReplay } from '#view/figures/run-player/run-replay.tsx';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';
import { sampleFigure } from '../sample-figure.ts';

beforeEach(() => {
  // Fake the playback timer, so that the run only advances when a test seeks.
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] });
  // Clear the previous test's announcement.
  announce('');
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
});

const LAST_STEP_TEXT = 'Payments charges a second time.';
const OUTCOME_TEXT = 'That is partial failure.';

const buildReplay = () => (
  <RunReplay run={sampleFigure} title="A run" scrollTargetRef={{ current: null }} outcome={<p>{OUTCOME_TEXT}</p>} />
);

const getAnnouncement = () => screen.getByRole('status').textContent?.trim();
const seek = (step: number) => fireEvent.input(screen.getByRole('slider'), { target: { value: step } });

/** Renders a run. Returns a function that seeks to the run's end and re-renders the page before any effect has run. */
function renderRun(buildRun: () => ComponentChild) {
  const buildPage = () => (
    <>
      {buildRun()}
      <LiveRegion />
    </>
  );
  const { rerender } = render(buildPage());
  return () =>
    act(() => {
      seek(sampleFigure.events.length);
      rerender(buildPage());
      rerender(buildPage());
    });
}

test('a replay’s outcome is read out after its last step', async () => {
  await renderRun(buildReplay)();
  expect(getAnnouncement()).toBe(`${LAST_STEP_TEXT} ${OUTCOME_TEXT}`);
});

test('only the last step is read out when the learner reaches it a second time', async () => {
  const finishRun = renderRun(buildReplay);
  await finishRun();
  seek(1);
  await finishRun();
  expect(getAnnouncement()).toBe(LAST_STEP_TEXT);
});
