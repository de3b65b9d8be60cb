/** Figures and puzzles have links that open their run in the lab. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { buildRunLabLink, buildPuzzleLabLink } from '#view/figures/run-player/lab-link.ts';
import { simulate } from '#view/figures/trace-to-run/simulate.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { labScreen } from '#optional/lab/screens/lab-screen.tsx';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { pushLinkFragment } from '#tests/support/link-fragment.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';

async function openLab(link: string) {
  pushLinkFragment(link);
  await renderScreen(labScreen, {}, fakeServices());
  await screen.findByRole('button', { name: 'Play' });
}

const getMomentText = () => document.querySelector('[data-moment]')?.textContent;

test('the lab plays a figure’s script with its requests and node names', async () => {
  const figure = {
    protocol: 'request-response',
    broken: 'noIdempotencyKey',
    requests: [[], [20]],
    moves: [
      'Anna asks: pay 20',
      'Deliver Pay(20, try 1) from Anna to Shop',
      'Anna’s retry timer fires',
      'Deliver Pay(20, try 2) from Anna to Shop',
    ],
    names: ['Shop', 'Anna'],
    breaks: 'Charged at most once',
  };
  await openLab(buildRunLabLink({ events: [] }, figure, 0));
  expect(getMomentText()).toMatch(/\bmove 0$/);
  cleanup();
  const run = simulate(await protocolCatalog['request-response']!(), figure);
  if (!run.ok) throw new Error('The figure cannot be simulated.');
  const { events } = run.value;
  await openLab(buildRunLabLink({ events }, figure, events.length));
  expect(getMomentText()).toBe('move 4');
  expect(screen.getByRole('region', { name: 'Safety check' }).textContent).toContain('“Charged at most once”');
  expect(document.querySelector('[data-node=Anna]')?.textContent).toMatch(/^Anna/);
});

test('a seeded figure opens at the moment that the learner has reached, with its network settings and faults', async () => {
  const figure = {
    protocol: 'raft',
    timed: {
      seed: 9,
      until: 400,
      link: { latency: [5, 15] as [number, number], loss: 0.1, duplication: 0 },
      faults: [
        { at: 40, move: 'Crash B' },
        { at: 60, move: 'Cut the link between A and C' },
      ],
    },
  };
  const run = simulate(await protocolCatalog['raft']!(), figure);
  if (!run.ok) throw new Error('The figure cannot be simulated.');
  const { events } = run.value;
  await openLab(buildRunLabLink({ events }, figure, events.length));
  expect(screen.queryByText(/lab has changed/)).toBeNull();
  // The moment must be after the last fault, which is at 60 ms.
  expect(Number(/^(\S+) m?s/.exec(getMomentText() ?? '')?.[1])).toBeGreaterThan(60);
  await waitFor(() =>
    expect(parseLabFragment(location.hash)).toEqual({
      protocol: 'raft',
      seed: 9,
      latency: [5, 15],
      loss: 0.1,
      duplication: 0,
      rounds: 1,
      faults: [
        { at: 40, kind: 'crash', node: 1 },
        { at: 60, kind: 'cut', node: 0, other: 2 },
      ],
      position: expect.objectContaining({ made: [] }),
      time: expect.any(Number),
    }),
  );
});

test('a puzzle’s position opens in the lab, and can be continued there', async () => {
  const system = { protocol: 'request-response', requests: [[], [30]], names: ['Shop', 'Anna'] };
  await openLab(buildPuzzleLabLink(system, ['Anna asks: pay 30']));
  expect(getMomentText()).toMatch(/\bmove 1$/);
  // The puzzle's network has no random message loss, so the lab's mustn't either.
  expect(screen.queryByRole('list', { name: 'Active faults' })).toBeNull();
  fireEvent.click(screen.getByRole('button', { name: 'Messages (1)' }));
  expect(screen.getByRole('group', { name: /^Anna’s request to pay 30 .*, to Shop/ })).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Close' }));
  fireEvent.keyDown(document.body, { key: 's' });
  expect(getMomentText()).toMatch(/\bmove 2$/);
});

test('a script that the lab no longer understands is played as far as possible, and the learner is told', async () => {
  const system = { protocol: 'request-response', requests: [[], [30]], names: ['Shop', 'Anna'] };
  await openLab(buildPuzzleLabLink(system, ['Anna asks: pay 30', 'Anna flies away']));
  expect(screen.getByText(/lab has changed.*some of its moves/)).toBeTruthy();
  expect(getMomentText()).toMatch(/\bmove 1$/);
});
