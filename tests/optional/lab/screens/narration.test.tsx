import { act, render, screen } from '@testing-library/preact';
import { createRef } from 'preact';
import { expect, test } from 'vitest';
import { LabNarration, getLabNarration } from '#optional/lab/screens/narration.tsx';
import { LiveRegion } from '#view/ui/layout/live-region.tsx';
import { openLabModel, getRunProgress } from './open-lab.ts';

test('a violation is read out with its event, even while the run keeps playing', async () => {
  const faults = { rounds: 3, loss: 0.1, duplication: 0.1 };
  const model = await openLabModel({ protocol: 'lease-lock', broken: 'noFencingToken', seed: 22, ...faults });
  const { run } = getRunProgress(model);
  for (let i = 0; i < 200 && run.violation() === null; i++) model.step();
  const violationCursor = model.cursor.value;
  // Go one move past the violation, and then back to just before it.
  model.step();
  model.seek(violationCursor - 1);
  render(
    <>
      <LabNarration model={model} narrationRef={createRef()} />
      <LiveRegion />
    </>,
  );
  expect(screen.getByRole('status').textContent).not.toContain('is violated');
  await act(() => {
    model.seek(violationCursor);
    model.isPlaying.value = true;
  });
  expect(screen.getByRole('status').textContent).toBe(
    `${getLabNarration(model)} Mutual exclusion at the store is violated: ${run.violation()!.why}`,
  );
});
