import { act, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import { loadFigureClaims } from '#authoring/prove/figure-claims.ts';
import { ProofPanel } from '#view/figures/proof/proof-panel.tsx';
import type { SearchOutcome } from '#device/services/simulation/search-service.ts';
import { ServicesContext } from '#device/services/services.ts';
import { announce, LiveRegion } from '#view/ui/layout/live-region.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';

beforeEach(() => announce(''));

/**
 * Renders the panel with a fake search service. `endSearch` ends the latest search and waits for the panel to update.
 */
function renderPanel() {
  const services = fakeServices();
  const { unmount } = render(
    <ServicesContext.Provider value={services}>
      <ProofPanel question={{ protocol: 'request-response', requests: [[], [20]] }} />
      <LiveRegion />
    </ServicesContext.Provider>,
  );
  const getLatestSearch = () => services.searches.asked.at(-1)!;
  const endSearch = async (outcome: SearchOutcome) => {
    getLatestSearch().end(outcome);
    await waitForSearchEnd();
  };
  return { services, unmount, getLatestSearch, endSearch };
}

const getButton = (name: string) => screen.getByRole('button', { name });
const press = (name: string) => act(async () => void fireEvent.click(getButton(name)));
const withinPanel = () => within(screen.getByRole('group', { name: 'Every order' }));
const getAriaBusy = () => screen.getByRole('group', { name: 'Every order' }).getAttribute('aria-busy');
const waitForSearchEnd = () => waitFor(() => expect(getAriaBusy()).toBe('false'));
const getPanelText = () => screen.getByRole('group', { name: 'Every order' }).textContent;
const getAnnouncement = () => screen.getByRole('status').textContent?.trim();

const violationOutcome: SearchOutcome = {
  kind: 'found',
  invariant: 'Charged at most once',
  why: 'a payment of 20 was charged more than once',
  moves: ['Customer pays 20', 'Customer’s request times out'],
  path: [],
  states: 23,
};
const holdsOutcome: SearchOutcome = {
  kind: 'holds',
  hasFewerFaults: false,
  invariants: ['Charged at most once'],
  states: 2113,
  depth: 17,
  digest: '0123456789abcdef',
  bounds: ['2 nodes', '1 crash', 'no other fault'],
};

test('the search only starts on request, with the figure’s own question and a limit that a phone can handle', async () => {
  const { services, getLatestSearch } = renderPanel();
  expect(services.searches.asked).toEqual([]);
  await press('Can the customer be charged twice?');
  expect(getLatestSearch().question).toEqual({
    protocol: 'request-response',
    requests: [[], [20]],
    shown: [],
    limit: 50_000,
  });
});

test('a running search shows its progress, but announces only its start', async () => {
  const { getLatestSearch } = renderPanel();
  expect(getAriaBusy()).toBe('false');
  await press('Can the customer be charged twice?');
  expect(getAriaBusy()).toBe('true');
  expect(getAnnouncement()).toBe('Searching every order.');
  await act(async () => getLatestSearch().progress({ states: 12_400, edges: 40_000, depth: 7 }));
  expect(getPanelText()).toContain('Searching: 12,400 worlds so far, 7 moves deep.');
  expect(getAnnouncement()).toBe('Searching every order.');
});

test('the answer is a single sentence, and the search’s size and bounds are collapsed', async () => {
  const { endSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  await endSearch(holdsOutcome);
  expect(getAnnouncement()).toBe(withinPanel().getByText(/^No, not in any[^.]*\.$/).textContent);
  const details = withinPanel().getByText('What was searched').closest('details');
  expect(details?.open).toBe(false);
  expect(details?.textContent).toMatch(/2,113 worlds.*17 moves/);
  expect(details?.textContent).toContain('2 nodes, 1 crash, no other fault');
  expect(details?.textContent).toContain('“Charged at most once”');
  expect(details?.textContent).toContain('0123456789abcdef');
  expect(getAriaBusy()).toBe('false');
});

test('if an invariant can break, the answer shows the moves that lead there, and names the missing rule', async () => {
  const { endSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  await endSearch({ ...violationOutcome, missing: 'A retry carries nothing by which the server could know it.' });
  expect(withinPanel().getByText(/^Yes.* 2 steps/)).toBeTruthy();
  const steps = within(screen.getByRole('list', { name: 'Shortest sequence' })).getAllByRole('listitem');
  // Each item starts with its step number.
  expect(steps.map(({ textContent }) => textContent)).toEqual(['1Customer pays 20', '2Customer’s request times out']);
  expect(getPanelText()).toMatch(/missing: A retry carries nothing/);
  expect(getPanelText()).toMatch(/“Charged at most once”.*a payment of 20/);
});

test('a stopped search has no result, and the focus returns to the button that started it', async () => {
  const { getLatestSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  await act(async () => getLatestSearch().progress({ states: 4000, edges: 9000, depth: 5 }));
  getButton('Stop').focus();
  await press('Stop');
  await waitForSearchEnd();
  expect(getLatestSearch().signal.aborted).toBe(true);
  expect(withinPanel().getByText('Not settled: you stopped the solver.')).toBeTruthy();
  expect(screen.queryByRole('button', { name: 'Stop' })).toBeNull();
  expect(document.activeElement).toBe(getButton('Can the customer be charged twice?'));
});

test('the focus stays on the button during the search, and pressing it again does not start a second one', async () => {
  const { services, endSearch } = renderPanel();
  getButton('Can the customer be charged twice?').focus();
  await press('Can the customer be charged twice?');
  expect(getButton('Can the customer be charged twice?').getAttribute('aria-disabled')).toBe('true');
  await press('Can the customer be charged twice?');
  expect(services.searches.asked).toHaveLength(1);
  await endSearch(holdsOutcome);
  expect(document.activeElement).toBe(getButton('Can the customer be charged twice?'));
  await press('Can the customer be charged twice?');
  expect(services.searches.asked).toHaveLength(2);
  expect(getPanelText()).not.toContain('No, not in any');
});

test.each<[SearchOutcome, string | RegExp]>([
  [{ kind: 'unknown', states: 50_000, limit: 50_000 }, /^Not settled: there are too many/],
  [{ kind: 'failed', why: 'There is no protocol “x”.' }, 'There is no protocol “x”.'],
  [{ ...violationOutcome, moves: [] }, 'Yes, right from the start.'],
  [{ ...violationOutcome, moves: ['A crashes'] }, /^Yes.* 1 step\./],
  [{ ...holdsOutcome, hasFewerFaults: true }, /^Not settled.*fewer faults.*too many/],
])('the outcome of a search is described to the learner: %o', async (outcome, expectedText) => {
  const { endSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  await endSearch(outcome);
  expect(withinPanel().getByText(expectedText)).toBeTruthy();
});

test('a search stops when the learner leaves the page', async () => {
  const { unmount, getLatestSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  await act(async () => void unmount());
  expect(getLatestSearch().signal.aborted).toBe(true);
});

test('if the search’s code can’t be loaded, the panel says so, and the learner can try again', async () => {
  const { getLatestSearch, endSearch } = renderPanel();
  await press('Can the customer be charged twice?');
  getLatestSearch().fail(new Error('no network'));
  await waitForSearchEnd();
  expect(withinPanel().getByText('The solver failed: Error: no network')).toBeTruthy();
  await press('Can the customer be charged twice?');
  await endSearch(holdsOutcome);
  expect(getPanelText()).toContain('No, not in any');
});

test('a stored answer needs no search, and says where its limits were tighter than the figure’s', async () => {
  const { simulation } = loadFigureClaims(process.cwd()).find(
    ({ section, simulation: { breaks } }) => section === 'elections-nobody-needs' && !breaks,
  )!;
  const services = fakeServices();
  renderWithServices(services, <ProofPanel question={simulation} />);
  await press('Can a committed entry be lost?');
  await waitFor(() => expect(getPanelText()).toContain('tighter limits'));
  expect(getPanelText()).toContain('runs that lose many');
  expect(getPanelText()).toMatch(/Timers fire 3 times.*more than/);
  expect(services.searches.asked).toEqual([]);
});
