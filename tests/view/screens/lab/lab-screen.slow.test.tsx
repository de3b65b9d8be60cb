// @vitest-environment happy-dom
import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { labScreen } from '#view/screens/lab/lab-screen.tsx';
import { parseLabFragment } from '#view/screens/lab/settings-link.ts';
import { serialiseLabSettings } from '#simulation/lab/settings-params.ts';
import { initialLabSettings } from '#simulation/lab/lab-settings.ts';
import { pushLinkFragment } from '#tests/support/link-fragment.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { sampleWhatIf } from './open-lab.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const button = (name: string | RegExp) => screen.getByRole('button', { name });
const choose = (label: string, value: string) => fireEvent.change(screen.getByLabelText(label), { target: { value } });
const makeOneMove = () => fireEvent.keyDown(document.body, { key: 's' });
const moment = () => document.querySelector('[data-moment]')?.textContent ?? '';
const wrong = () => screen.getByRole('list', { name: 'Active faults' });
const narration = () => document.querySelector('[data-narration]')?.textContent;
/** What the buttons on the nodes say to a screen reader. */
const nodes = () => [...document.querySelectorAll('[data-node]')].map(({ textContent }) => textContent);
const node = (name: string) => document.querySelector(`[data-node="${name}"]`)!;
/** Opens the dialog of a node, and presses these buttons in it. */
function tap(name: string, ...verbs: string[]): void {
  fireEvent.click(node(name));
  for (const verb of verbs) fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: verb }));
}
function ask(name: string): void {
  fireEvent.click(button('What if?'));
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name }));
}

async function open(link = `#${serialiseLabSettings(initialLabSettings)}`, question = sampleWhatIf) {
  pushLinkFragment(link);
  const services = fakeServices({ ...fixtureContent(), whatIfs: async () => ({ whatIfs: [question] }) });
  await renderScreen(labScreen, {}, services);
  await screen.findByRole('button', { name: /^Protocol/ });
  return services;
}

/** Makes the device ask for less motion. */
function preferStillness() {
  const original = window.matchMedia.bind(window);
  vi.spyOn(window, 'matchMedia').mockImplementation((query) =>
    original(query.includes('prefers-reduced-motion') ? 'all' : query),
  );
}

/** Lets frames be drawn for this long, by a clock that stands still otherwise. */
const letFramesPass = (ms: number) => act(() => void vi.advanceTimersByTime(ms));

test('without a link, the lab shows a running cluster, and the learner can start their own run', async () => {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame', 'performance'] });
  await open('');
  screen.getByText(/^Crash nodes and cut links/);
  await letFramesPass(1_000);
  expect(moment()).not.toMatch(/^900 ms /);
  expect(location.hash).toBe('');
  for (const name of ['Start your own run', 'Play']) fireEvent.click(button(name));
  expect(parseLabFragment(location.hash)).toEqual(initialLabSettings);
  expect(nodes()).toHaveLength(6);
  await letFramesPass(3_000);
  expect(narration()).toContain('starts an election');
  expect(screen.getByRole('status').textContent).toBe(narration());
  fireEvent.click(button('Pause'));
  const paused = moment();
  await letFramesPass(2_000);
  expect(moment()).toBe(paused);
  expect(button('Play')).toBeTruthy();
});

test('without motion nothing runs by itself, and a question is answered at once', async () => {
  preferStillness();
  await open('');
  expect(moment()).toMatch(/^900 ms /);
  fireEvent.click(button('Start your own run'));
  expect(moment()).toBe('0 ms · move 0');
  expect(screen.queryByRole('button', { name: /^(Play|Pause)/ })).toBeNull();
  fireEvent.keyDown(document.body, { key: ' ' });
  expect(screen.queryByRole('button', { name: /^Speed/ })).toBeNull();
  makeOneMove();
  expect(moment()).toMatch(/move 1$/);
  ask('Crash one of three');
  expect(screen.queryByText('Two of three are a majority.', { exact: false })).toBeNull();
  fireEvent.click(button('It goes on'));
  expect(screen.getByText('Correct.')).toBeTruthy();
  expect(node('B').textContent).toBe('B, down');
  expect(moment()).toMatch(/^900 ms /);
});

test('a question about a broken rule shows only its own answer, until the reader takes the run further', async () => {
  preferStillness();
  await open(undefined, { ...sampleWhatIf, system: { broken: 'quorumIsHalf' } });
  const verdict = () => screen.queryByRole('region', { name: 'Safety check' });
  ask('Crash one of three');
  expect(verdict()).toBeNull();
  fireEvent.click(button('It goes on'));
  expect(verdict()).toBeNull();
  makeOneMove();
  expect(verdict()).not.toBeNull();
});

test('the introduction lists the questions about the chosen protocol, and ends when one is asked', async () => {
  preferStillness();
  await open('');
  for (const name of [/^Protocol/, 'Paxos']) fireEvent.click(button(name));
  screen.getByText(/^Crash nodes and cut links/);
  expect(screen.queryByText('Crash one of three')).toBeNull();
  for (const name of [/^Protocol/, 'Raft', 'Crash one of three']) fireEvent.click(button(name));
  expect(screen.queryByText(/^Crash nodes and cut links|^Next step/)).toBeNull();
  fireEvent.click(button('It goes on'));
  expect(screen.queryByText('Back to my run')).toBeNull();
});

test('after a link to an unknown protocol, the learner can choose another', async () => {
  await open('#protocol=ferries');
  for (const name of [/^Protocol/, 'Raft']) fireEvent.click(button(name));
  expect(nodes()).toHaveLength(6);
});

test('a link to a question asks it', async () => {
  await open('#protocol=raft&seed=2&ask=crash-the-leader');
  expect(document.activeElement?.textContent).toBe('B crashes. Does the cluster still work?');
  expect(screen.getByRole('group', { name: 'Your answer' }).contains(button('It stops'))).toBe(true);
  expect(moment()).toMatch(/^300 ms /);
});

test('a question waits for a guess, plays the answer, and says whether the guess was right', async () => {
  await open();
  ask('Crash one of three');
  expect(moment()).toMatch(/^300 ms /);
  expect(screen.getByText('B crashes. Does the cluster still work?')).toBeTruthy();
  fireEvent.click(button('It stops'));
  expect(screen.queryByRole('button', { name: 'It goes on' })).toBeNull();
  for (let taps = 0; taps < 40 && screen.queryByText('Skip to the answer'); taps++) {
    fireEvent.click(button('Next step'));
  }
  expect(document.activeElement?.textContent).toContain('Not quite. The answer is “It goes on”.');
  expect(document.querySelector('[data-right=false]')?.textContent?.trim()).toBe('Wrong: It stops');
  expect(document.querySelector('[data-right=true]')?.textContent).toMatch(/^Correct: It goes on.*Two of three/s);
  screen.getByText('B crashes. Does the cluster still work?');
  expect(document.activeElement?.textContent).toContain('Two of three are a majority.');
  expect(moment()).toMatch(/^900 ms /);
  ask('Crash one of three');
  for (const name of ['It goes on', 'Skip to the answer']) fireEvent.click(button(name));
  screen.getByText('Correct.');
});

test('the reader can step through a run in both directions, and see what a server holds at each moment', async () => {
  await open('#protocol=raft&size=3&seed=3');
  expect(narration()).toMatch(/^There’s no leader yet\./);
  for (let made = 0; made < 12; made++) makeOneMove();
  expect(moment()).toMatch(/ move 12$/);
  expect(screen.getByRole('status').textContent).toMatch(/^\w.+\.$/);
  fireEvent.click(button('History'));
  const slider = screen.getByRole('slider', { name: 'Moment' });
  expect(slider.getAttribute('aria-valuetext')).toMatch(/^Move 12 of 12/);
  const held = node('B').textContent;
  fireEvent.input(slider, { target: { value: '0' } });
  expect(moment()).toMatch(/ move 1$/);
  expect(node('B').textContent).not.toBe(held);
  fireEvent.input(slider, { target: { value: '11' } });
  expect(node('B').textContent).toBe(held);
});

test('a tap on a server shows what can be done with it, and the network can be split between any nodes', async () => {
  await open('#protocol=raft&size=5&seed=1&loss=0&copies=0');
  tap('D', 'Cut off');
  tap('D', 'Crash');
  expect(node('D').textContent).toBe('D, down, cut off');
  tap('A', 'Split the network');
  fireEvent.click(screen.getByRole('checkbox', { name: 'E' }));
  fireEvent.click(button('Split A and E from the rest'));
  expect(node('E').textContent).toBe('E, cut off from Client, B, C, D');
  expect(document.querySelectorAll('[data-island]')).toHaveLength(2);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(0);
  fireEvent.click(within(wrong()).getByRole('button', { name: /Repair the network/ }));
  expect(document.querySelectorAll('[data-island]')).toHaveLength(1);
  expect(document.activeElement?.textContent).toBe(narration());
});

test('a single link can be cut and repaired', async () => {
  await open('#protocol=raft&size=5&seed=1&loss=0&copies=0');
  tap('A', 'Cut one link', 'Cut the link to D');
  expect([node('A').textContent, node('D').textContent]).toEqual(['A, cut off from D', 'D, cut off from A']);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(1);
  expect(narration()).toMatch(/^The link between A and D is cut\./);
  tap('D', 'Cut one link', 'Repair the link to A');
  expect(nodes().join()).not.toContain('cut off');
  expect(screen.queryByRole('list', { name: 'Active faults' })).toBeNull();
});

test('every number of the set-up starts valid, and a loss can be set back to 0', async () => {
  await open();
  fireEvent.click(button('Configure'));
  for (const [label, key] of [
    [/^Loss rate/, 'loss'],
    [/^Duplication rate/, 'duplication'],
  ] as const) {
    for (const value of ['0.3', '0']) {
      fireEvent.input(screen.getByLabelText(label), { target: { value } });
      fireEvent(screen.getByLabelText(label), new Event('change', { bubbles: true }));
      expect(parseLabFragment(location.hash)?.[key]).toBe(Number(value));
      expect(document.querySelectorAll('[aria-invalid=true]')).toHaveLength(0);
    }
  }
});

test('a question says that it brings its own cluster, and the reader gets their own run back', async () => {
  preferStillness();
  await open('#protocol=raft&size=4&seed=1&loss=0&copies=0&time=700');
  tap('C', 'Crash');
  const seen = nodes();
  const there = moment();
  fireEvent.click(button('What if?'));
  screen.getByText(/^Each question uses its own cluster/);
  fireEvent.click(button('Crash one of three'));
  fireEvent.click(button('It goes on'));
  expect(nodes()).toHaveLength(4);
  fireEvent.click(button('Back to my run'));
  expect([nodes(), moment()]).toEqual([seen, there]);
});

test('everything that is wrong can be seen while the cluster runs, and a tap repairs it', async () => {
  await open('#protocol=raft&size=5&seed=1&loss=0.1&copies=0');
  tap('B', 'Crash');
  tap('C', 'Pause');
  tap('D', 'Cut off');
  fireEvent.click(button('Play'));
  const faults = () =>
    within(wrong())
      .getAllByRole('button')
      .map(({ textContent }) => textContent);
  expect(faults()).toEqual([
    'B is down: Restart B',
    'C is paused: Resume C',
    'D is cut off: Reconnect D',
    'Messages: 10% lost: Deliver every message once',
  ]);
  fireEvent.click(within(wrong()).getByRole('button', { name: /^Messages/ }));
  fireEvent.click(within(wrong()).getByRole('button', { name: /^B is down/ }));
  expect(faults()).toEqual(['C is paused: Resume C', 'D is cut off: Reconnect D']);
  expect(node('B').textContent).not.toContain('down');
  expect(screen.getByRole('status').textContent).toMatch(/^B restarts/);
});

test('Next step leads from one event to the next, and screen readers hear each with its cause', async () => {
  await open('#protocol=raft&size=3&seed=1&loss=0&copies=0');
  const seen = Array.from({ length: 3 }, () => {
    fireEvent.click(button('Next step'));
    expect(screen.getByRole('status').textContent).toBe(narration());
    return narration();
  });
  expect(seen).toEqual([
    'B times out without hearing from a leader, so it starts an election in term 1.',
    'C votes for B, because it has cast no other vote in term 1, and B’s log is not behind its own.',
    'B becomes leader in term 1, because A and B voted for it, and 2 of 3 are a majority.',
  ]);
  fireEvent.click(button('Previous step'));
  expect(narration()).toBe(seen[1]);
  fireEvent.click(within(screen.getByRole('list', { name: 'Latest events' })).getAllByRole('button')[0]!);
  expect(narration()).toBe(seen[0]);
});

test('several servers can be cut off at the same time', async () => {
  await open('#protocol=raft&size=5&seed=1');
  tap('D', 'Cut off');
  tap('E', 'Cut off');
  expect(narration()).toMatch(/^D and E are cut off\./);
  expect(nodes().filter((says) => says?.endsWith('cut off'))).toEqual(['D, cut off', 'E, cut off']);
  tap('D', 'Reconnect');
  expect(nodes().filter((says) => says?.endsWith('cut off'))).toEqual(['E, cut off']);
});

test('the replicas of an OR-Set stand side by side with their elements', async () => {
  await open('#protocol=or-set&seed=1');
  const replicas = () => screen.getByRole('table', { name: 'The replicas' }).textContent;
  expect(replicas()).not.toContain('milk');
  fireEvent.click(button('Next step'));
  expect(replicas()).toContain('milk');
  screen.getByText('They’re in 2 different states.');
});

test('another protocol, another rule or another seed starts a new run, and changes the address', async () => {
  await open();
  for (const name of ['Protocol: Raft', 'Quorum register', 'Configure']) fireEvent.click(button(name));
  choose('Rules', 'noWriteBack');
  fireEvent.click(button('New seed'));
  expect(parseLabFragment(location.hash)).toEqual({
    protocol: 'quorum-register',
    broken: 'noWriteBack',
    seed: 1,
    loss: 0,
    duplication: 0,
  });
  expect(moment()).toBe('0 ms · move 0');
});

test('whoever takes a rule away is told how that changes the cluster, and keeps the client', async () => {
  await open();
  fireEvent.click(button('Configure'));
  expect(nodes()).toHaveLength(6);
  choose('Rules', 'quorumIsHalf');
  expect(screen.getByText(/^The cluster now has Client, A, B, C, D, which is enough/)).toBeTruthy();
  expect(nodes()).toHaveLength(5);
  choose('Rules', '');
  expect(screen.queryByText(/^The cluster now has/)).toBeNull();
  expect(parseLabFragment(location.hash)).toEqual(initialLabSettings);
});

test('a link to a moment opens the same moment on another device, and is hidden when the moment changes', async () => {
  await open('#protocol=raft&size=3&seed=1');
  for (let made = 0; made < 30; made++) makeOneMove();
  tap('B', 'Crash');
  fireEvent.click(button('History'));
  fireEvent.click(button('Copy a link to this moment'));
  const link = screen.getByText(/\/lab\/#protocol=raft/).textContent!;
  const seen = nodes();
  const there = moment();
  fireEvent.input(screen.getByRole('slider', { name: 'Moment' }), { target: { value: '0' } });
  expect(screen.queryByText(/\/lab\/#protocol=raft/)).toBeNull();
  cleanup();
  await open(link.slice(link.indexOf('#')));
  expect(nodes()).toEqual(seen);
  expect(moment()).toBe(there);
  expect(screen.queryByText(/^The lab has changed/)).toBeNull();
});

test('a link to a moment between two moves shows the time that its sender saw', async () => {
  await open('#protocol=raft&size=3&seed=1&time=930');
  const there = moment();
  expect(there).toMatch(/^930 ms /);
  fireEvent.click(button('History'));
  fireEvent.click(button('Copy a link to this moment'));
  const link = screen.getByText(/\/lab\/#protocol=raft/).textContent!;
  cleanup();
  await open(link.slice(link.indexOf('#')));
  expect(moment()).toBe(there);
  cleanup();
  await open(link.slice(link.indexOf('#')).replace(/\.[0-9a-f]{8}/, '.00000000'));
  expect(moment()).toBe('0 ms · move 0');
});

test('a name that is too long for a set-up stays in its field, which says so', async () => {
  await open('#protocol=paxos&seed=8');
  fireEvent.click(button('Configure'));
  fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'a'.repeat(201) } });
  fireEvent.click(button('Save'));
  screen.getAllByText(/it has 201 characters and the limit is 200/);
  expect(screen.getByLabelText('Configuration name')).toHaveProperty('value', 'a'.repeat(201));
});

test('a set-up can be saved under a name, opened again and deleted', async () => {
  const services = await open('#protocol=paxos&seed=8');
  fireEvent.click(button('Configure'));
  fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'Duel' } });
  fireEvent.click(button('Save'));
  const link = await screen.findByRole('link', { name: 'Duel' });
  expect(await services.progress.row('labSetUp', 'Duel')).toMatchObject({
    value: { versions: [{ text: 'protocol=paxos&seed=8' }] },
  });
  fireEvent.click(button('New seed'));
  expect(parseLabFragment(location.hash)?.seed).toBe(2);
  fireEvent.click(link);
  expect(parseLabFragment(location.hash)).toEqual({ protocol: 'paxos', seed: 8 });
  fireEvent.click(button('Delete “Duel”'));
  await waitFor(() => expect(screen.queryByRole('link', { name: 'Duel' })).toBeNull());
});

test('a planned fault is listed, happens at its time, and can be removed', async () => {
  await open('#protocol=gossip&seed=1&faults=0~crash~0');
  for (let made = 0; made < 3; made++) makeOneMove();
  expect(node('A').textContent).toBe('A, down');
  fireEvent.click(button('Configure'));
  fireEvent.click(button(/^Remove: At 0 ms: A crashes/));
  expect(screen.getByText('No faults are scheduled.')).toBeTruthy();
  expect(node('A').textContent).not.toContain('down');
});
