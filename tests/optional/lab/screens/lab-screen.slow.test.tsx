import { act, cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { afterEach, expect, test, vi } from 'vitest';
import { getFieldText } from '#study/progress/writing/writing.ts';
import { searchProtocol } from '#device/workers/protocol-search.ts';
import { labScreen } from '#optional/lab/screens/lab-screen.tsx';
import { parseLabFragment } from '#optional/lab/screens/settings-link.ts';
import { serialiseLabSettings } from '#optional/lab/rules/settings-params.ts';
import { initialLabSettings } from '#optional/lab/rules/lab-settings.ts';
import { pushLinkFragment } from '#tests/support/link-fragment.ts';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { sampleWhatIf } from './open-lab.ts';

afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
  vi.useRealTimers();
});

const getButton = (name: string | RegExp) => screen.getByRole('button', { name });
const clickButton = (name: string) => fireEvent.click(getButton(name));
const selectOption = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } });
/** Presses S, the shortcut that advances the run by one move. */
const makeOneMove = () => fireEvent.keyDown(document.body, { key: 's' });
const getMomentText = () => document.querySelector('[data-moment]')?.textContent ?? '';
const getFaultList = () => screen.getByRole('list', { name: 'Active faults' });
const getNarration = () => document.querySelector('[data-narration]')?.textContent;
/** Returns the screen reader text of each node's button. */
const listNodeTexts = () => [...document.querySelectorAll('[data-node]')].map(({ textContent }) => textContent);
const getNodeButton = (name: string) => document.querySelector(`[data-node="${name}"]`)!;
/** Opens a node's dialog, and presses these buttons in it. */
function tapNode(name: string, ...verbs: string[]): void {
  fireEvent.click(getNodeButton(name));
  for (const verb of verbs) fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: verb }));
}
/** Opens the "What if?" question with this name. */
function ask(name: string): void {
  fireEvent.click(getButton('What if?'));
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name }));
}

/** With `null` for the link, it opens the current history entry again, as a reload does. */
async function openLab(link: string | null = `#${serialiseLabSettings(initialLabSettings)}`, question = sampleWhatIf) {
  if (link !== null) pushLinkFragment(link);
  const services = fakeServices({ ...fixtureContent(), whatIfs: async () => ({ whatIfs: [question] }) });
  await renderScreen(labScreen, {}, services);
  await screen.findByRole('button', { name: /^Protocol/ });
  return services;
}

/** Makes the `prefers-reduced-motion` media query match. */
function preferReducedMotion() {
  const originalMatchMedia = window.matchMedia.bind(window);
  vi.spyOn(window, 'matchMedia').mockImplementation((query) =>
    originalMatchMedia(query.includes('prefers-reduced-motion') ? 'all' : query),
  );
}

/** Advances the fake clock, which runs the animation frames that fall due. */
const advanceFrames = (ms: number) => act(() => void vi.advanceTimersByTime(ms));

test('the table of logs has no columns for entries that no server has', async () => {
  await openLab('#protocol=raft&size=3&seed=1&rounds=2&loss=0&copies=0&time=1500');
  const logs = within(await screen.findByRole('table', { name: 'Logs' }));
  expect(logs.getAllByRole('columnheader').map(({ textContent }) => textContent)).toEqual(['log', '1', '2']);
  expect(logs.getAllByRole('cell')).toHaveLength(6);
});

test('without a link, the lab shows a running cluster, and the learner can start their own run', async () => {
  vi.useFakeTimers({ toFake: ['requestAnimationFrame', 'cancelAnimationFrame', 'performance'] });
  await openLab('');
  screen.getByText(/^Crash nodes and cut links/);
  await advanceFrames(1_000);
  // Without a link, the run opens at 900 ms, so it must have moved on from there.
  expect(getMomentText()).not.toMatch(/^900 ms /);
  expect(location.hash).toBe('');
  for (const name of ['Start your own run', 'Play']) fireEvent.click(getButton(name));
  expect(parseLabFragment(location.hash)).toEqual(initialLabSettings);
  expect(listNodeTexts()).toHaveLength(6);
  await advanceFrames(3_000);
  expect(getNarration()).toContain('starts an election');
  expect(screen.getByRole('status').textContent).toBe(getNarration());
  fireEvent.click(getButton('Pause'));
  const pausedMoment = getMomentText();
  await advanceFrames(2_000);
  expect(getMomentText()).toBe(pausedMoment);
  expect(getButton('Play')).toBeTruthy();
});

test('with reduced motion, nothing plays automatically, and a question is answered immediately', async () => {
  preferReducedMotion();
  await openLab('');
  expect(getMomentText()).toMatch(/^900 ms /);
  fireEvent.click(getButton('Start your own run'));
  expect(getMomentText()).toBe('0 ms · move 0');
  expect(screen.queryByRole('button', { name: /^(Play|Pause)/ })).toBeNull();
  fireEvent.keyDown(document.body, { key: ' ' });
  expect(screen.queryByRole('button', { name: /^Speed/ })).toBeNull();
  makeOneMove();
  expect(getMomentText()).toMatch(/move 1$/);
  ask('Crash one of three');
  expect(screen.queryByText('Two of three are a majority.', { exact: false })).toBeNull();
  fireEvent.click(getButton('It goes on'));
  expect(screen.getByText('Correct.')).toBeTruthy();
  // The sample question crashes B, and its run ends at 900 ms.
  expect(getNodeButton('B').textContent).toBe('B, down');
  expect(getMomentText()).toMatch(/^900 ms /);
});

test('a question about a broken rule hides the safety check until the learner continues the run', async () => {
  preferReducedMotion();
  await openLab(undefined, { ...sampleWhatIf, system: { broken: 'quorumIsHalf' } });
  const querySafetyCheck = () => screen.queryByRole('region', { name: 'Safety check' });
  ask('Crash one of three');
  expect(querySafetyCheck()).toBeNull();
  fireEvent.click(getButton('It goes on'));
  expect(querySafetyCheck()).toBeNull();
  makeOneMove();
  expect(querySafetyCheck()).not.toBeNull();
});

test('the introduction lists the questions about the chosen protocol, and ends when one is asked', async () => {
  preferReducedMotion();
  await openLab('');
  for (const name of [/^Protocol/, 'Paxos']) fireEvent.click(getButton(name));
  screen.getByText(/^Crash nodes and cut links/);
  expect(screen.queryByText('Crash one of three')).toBeNull();
  for (const name of [/^Protocol/, 'Raft', 'Crash one of three']) fireEvent.click(getButton(name));
  expect(screen.queryByText(/^Crash nodes and cut links|^Next step/)).toBeNull();
  fireEvent.click(getButton('It goes on'));
  expect(screen.queryByText('Back to my run')).toBeNull();
});

test('after a link to an unknown protocol, the learner can choose another', async () => {
  await openLab('#protocol=ferries');
  for (const name of [/^Protocol/, 'Raft']) fireEvent.click(getButton(name));
  expect(listNodeTexts()).toHaveLength(6);
});

test('a link to a question opens that question', async () => {
  await openLab('#protocol=raft&seed=2&ask=crash-the-leader');
  expect(document.activeElement?.textContent).toBe('B crashes. Does the cluster still work?');
  expect(screen.getByRole('group', { name: 'Your answer' }).contains(getButton('It stops'))).toBe(true);
  expect(getMomentText()).toMatch(/^300 ms /);
});

test('a question waits for a guess, plays the answer, and says whether the guess was correct', async () => {
  await openLab();
  ask('Crash one of three');
  expect(getMomentText()).toMatch(/^300 ms /);
  expect(screen.getByText('B crashes. Does the cluster still work?')).toBeTruthy();
  fireEvent.click(getButton('It stops'));
  expect(screen.queryByRole('button', { name: 'It goes on' })).toBeNull();
  for (let taps = 0; taps < 40 && screen.queryByText('Skip to the answer'); taps++) {
    fireEvent.click(getButton('Next step'));
  }
  expect(document.activeElement?.textContent).toContain('Not quite. The answer is “It goes on”.');
  expect(document.querySelector('[data-right=false]')?.textContent?.trim()).toBe('Wrong: It stops');
  expect(document.querySelector('[data-right=true]')?.textContent).toMatch(/^Correct: It goes on.*Two of three/s);
  screen.getByText('B crashes. Does the cluster still work?');
  expect(document.activeElement?.textContent).toContain('Two of three are a majority.');
  expect(getMomentText()).toMatch(/^900 ms /);
  ask('Crash one of three');
  for (const name of ['It goes on', 'Skip to the answer']) fireEvent.click(getButton(name));
  screen.getByText('Correct.');
});

test('the learner can step through a run in both directions, and see a server’s state at each moment', async () => {
  await openLab('#protocol=raft&size=3&seed=3');
  expect(getNarration()).toMatch(/^There’s no leader yet\./);
  for (let i = 0; i < 12; i++) makeOneMove();
  expect(getMomentText()).toMatch(/ move 12$/);
  expect(screen.getByRole('status').textContent).toMatch(/^\w.+\.$/);
  fireEvent.click(getButton('History'));
  const slider = screen.getByRole('slider', { name: 'Moment' });
  expect(slider.getAttribute('aria-valuetext')).toMatch(/^Move 12 of 12/);
  const latestNodeText = getNodeButton('B').textContent;
  fireEvent.input(slider, { target: { value: '0' } });
  expect(getMomentText()).toMatch(/ move 1$/);
  expect(getNodeButton('B').textContent).not.toBe(latestNodeText);
  fireEvent.input(slider, { target: { value: '11' } });
  expect(getNodeButton('B').textContent).toBe(latestNodeText);
});

test('tapping a server shows its actions, and the network can be split between any nodes', async () => {
  // In a link, `copies` is the duplication rate.
  await openLab('#protocol=raft&size=5&seed=1&loss=0&copies=0');
  tapNode('D', 'Cut off');
  tapNode('D', 'Crash');
  expect(getNodeButton('D').textContent).toBe('D, down, cut off');
  tapNode('A', 'Split the network');
  fireEvent.click(screen.getByRole('checkbox', { name: 'E' }));
  fireEvent.click(getButton('Split A and E from the rest'));
  expect(getNodeButton('E').textContent).toBe('E, cut off from Client, B, C, D');
  expect(document.querySelectorAll('[data-island]')).toHaveLength(2);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(0);
  fireEvent.click(within(getFaultList()).getByRole('button', { name: /Repair the network/ }));
  expect(document.querySelectorAll('[data-island]')).toHaveLength(1);
  expect(document.activeElement?.textContent).toBe(getNarration());
});

test('a single link can be cut and repaired', async () => {
  await openLab('#protocol=raft&size=5&seed=1&loss=0&copies=0');
  tapNode('A', 'Cut one link', 'Cut the link to D');
  expect([getNodeButton('A').textContent, getNodeButton('D').textContent]).toEqual([
    'A, cut off from D',
    'D, cut off from A',
  ]);
  expect(document.querySelectorAll('[data-cut]')).toHaveLength(1);
  expect(getNarration()).toMatch(/^The link between A and D is cut\./);
  tapNode('D', 'Cut one link', 'Repair the link to A');
  expect(listNodeTexts().join()).not.toContain('cut off');
  expect(screen.queryByRole('list', { name: 'Active faults' })).toBeNull();
});

test('every number in the configuration starts out valid, and a loss or duplication rate can be set back to 0', async () => {
  await openLab();
  fireEvent.click(getButton('Configure'));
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

test('a question says that it uses its own cluster, and the learner can return to their own run afterwards', async () => {
  preferReducedMotion();
  await openLab('#protocol=raft&size=4&seed=1&loss=0&copies=0&time=700');
  tapNode('C', 'Crash');
  const originalNodeTexts = listNodeTexts();
  const originalMoment = getMomentText();
  fireEvent.click(getButton('What if?'));
  screen.getByText(/^Each question uses its own cluster/);
  fireEvent.click(getButton('Crash one of three'));
  fireEvent.click(getButton('It goes on'));
  // The question's cluster has three servers and a client.
  expect(listNodeTexts()).toHaveLength(4);
  fireEvent.click(getButton('Back to my run'));
  expect([listNodeTexts(), getMomentText()]).toEqual([originalNodeTexts, originalMoment]);
});

test('every active fault is listed while the cluster runs, and tapping a fault repairs it', async () => {
  await openLab('#protocol=raft&size=5&seed=1&loss=0.1&copies=0');
  tapNode('B', 'Crash');
  tapNode('C', 'Pause');
  tapNode('D', 'Cut off');
  fireEvent.click(getButton('Play'));
  const listFaultTexts = () =>
    within(getFaultList())
      .getAllByRole('button')
      .map(({ textContent }) => textContent);
  expect(listFaultTexts()).toEqual([
    'B is down: Restart B',
    'C is paused: Resume C',
    'D is cut off: Reconnect D',
    'Messages: 10% lost: Deliver every message once',
  ]);
  fireEvent.click(within(getFaultList()).getByRole('button', { name: /^Messages/ }));
  fireEvent.click(within(getFaultList()).getByRole('button', { name: /^B is down/ }));
  expect(listFaultTexts()).toEqual(['C is paused: Resume C', 'D is cut off: Reconnect D']);
  expect(getNodeButton('B').textContent).not.toContain('down');
  expect(screen.getByRole('status').textContent).toMatch(/^B restarts/);
});

test('Next step goes from one event to the next, and each is read out with its cause', async () => {
  await openLab('#protocol=raft&size=3&seed=1&loss=0&copies=0');
  const narrations = Array.from({ length: 3 }, () => {
    fireEvent.click(getButton('Next step'));
    expect(screen.getByRole('status').textContent).toBe(getNarration());
    return getNarration();
  });
  expect(narrations).toEqual([
    'B times out without hearing from a leader, so it starts an election in term 1.',
    'C votes for B, because it has cast no other vote in term 1, and B’s log is not behind its own.',
    'B becomes leader in term 1, because A and B voted for it, and 2 of 3 are a majority.',
  ]);
  fireEvent.click(getButton('Previous step'));
  expect(getNarration()).toBe(narrations[1]);
  fireEvent.click(within(screen.getByRole('list', { name: 'Latest events' })).getAllByRole('button')[0]!);
  expect(getNarration()).toBe(narrations[0]);
});

test('several servers can be cut off at the same time', async () => {
  await openLab('#protocol=raft&size=5&seed=1');
  tapNode('D', 'Cut off');
  tapNode('E', 'Cut off');
  expect(getNarration()).toMatch(/^D and E are cut off\./);
  expect(listNodeTexts().filter((nodeText) => nodeText?.endsWith('cut off'))).toEqual(['D, cut off', 'E, cut off']);
  tapNode('D', 'Reconnect');
  expect(listNodeTexts().filter((nodeText) => nodeText?.endsWith('cut off'))).toEqual(['E, cut off']);
});

test('an OR-Set’s replicas are shown side by side with their elements', async () => {
  await openLab('#protocol=or-set&seed=1');
  const getReplicaTableText = () => screen.getByRole('table', { name: 'The replicas' }).textContent;
  expect(getReplicaTableText()).not.toContain('milk');
  fireEvent.click(getButton('Next step'));
  expect(getReplicaTableText()).toContain('milk');
  screen.getByText('The table shows 2 different states.');
});

test('changing the protocol, the rules or the seed starts a new run and updates the URL', async () => {
  await openLab();
  for (const name of ['Protocol: Raft', 'Quorum register', 'Configure']) fireEvent.click(getButton(name));
  selectOption('Rules', 'noWriteBack');
  fireEvent.click(getButton('New seed'));
  expect(parseLabFragment(location.hash)).toEqual({
    protocol: 'quorum-register',
    broken: 'noWriteBack',
    seed: 1,
    loss: 0,
    duplication: 0,
  });
  expect(getMomentText()).toBe('0 ms · move 0');
});

test('removing a rule explains how the cluster has changed, and keeps the client', async () => {
  await openLab();
  fireEvent.click(getButton('Configure'));
  expect(listNodeTexts()).toHaveLength(6);
  selectOption('Rules', 'quorumIsHalf');
  expect(screen.getByText(/^The cluster now has Client, A, B, C, D, which is enough/)).toBeTruthy();
  expect(listNodeTexts()).toHaveLength(5);
  selectOption('Rules', '');
  expect(screen.queryByText(/^The cluster now has/)).toBeNull();
  expect(parseLabFragment(location.hash)).toEqual(initialLabSettings);
});

test('a link to a moment opens the same moment on another device, and changes with the moment', async () => {
  await openLab('#protocol=raft&size=3&seed=1');
  for (let i = 0; i < 30; i++) makeOneMove();
  tapNode('B', 'Crash');
  fireEvent.click(getButton('Share'));
  const link = screen.getByText(/\/lab\/#protocol=raft/).textContent!;
  const originalNodeTexts = listNodeTexts();
  const originalMoment = getMomentText();
  for (const name of ['Close', 'Previous step', 'Share']) fireEvent.click(getButton(name));
  expect(screen.getByText(/\/lab\/#protocol=raft/).textContent).not.toBe(link);
  cleanup();
  await openLab(link.slice(link.indexOf('#')));
  expect(listNodeTexts()).toEqual(originalNodeTexts);
  expect(getMomentText()).toBe(originalMoment);
  expect(screen.queryByText(/lab has changed/)).toBeNull();
});

test('a link to a moment between two moves shows the time that its sender saw, unless its digest is wrong', async () => {
  await openLab('#protocol=raft&size=3&seed=1&time=930');
  const originalMoment = getMomentText();
  expect(originalMoment).toMatch(/^930 ms /);
  fireEvent.click(getButton('Share'));
  const link = screen.getByText(/\/lab\/#protocol=raft/).textContent!;
  cleanup();
  await openLab(link.slice(link.indexOf('#')));
  expect(getMomentText()).toBe(originalMoment);
  cleanup();
  // Corrupt the link's eight-digit digest, so that the lab can't confirm the moment and starts from the beginning.
  await openLab(link.slice(link.indexOf('#')).replace(/\.[0-9a-f]{8}/, '.00000000'));
  expect(getMomentText()).toBe('0 ms · move 0');
});

test('a configuration name that’s too long stays in its field, with an error message', async () => {
  await openLab('#protocol=paxos&seed=8');
  fireEvent.click(getButton('Configure'));
  fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'a'.repeat(201) } });
  fireEvent.click(getButton('Save'));
  screen.getAllByText(/it has 201 characters and the limit is 200/);
  expect(screen.getByLabelText('Configuration name')).toHaveProperty('value', 'a'.repeat(201));
});

test('a configuration can be saved under a name, reopened and deleted', async () => {
  const services = await openLab('#protocol=paxos&seed=8');
  fireEvent.click(getButton('Configure'));
  fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'Duel' } });
  fireEvent.click(getButton('Save'));
  const link = await screen.findByRole('link', { name: 'Duel' });
  expect(await services.progress.row('labSetUp', 'Duel')).toMatchObject({
    value: { versions: [{ text: 'protocol=paxos&seed=8' }] },
  });
  fireEvent.click(getButton('New seed'));
  expect(parseLabFragment(location.hash)?.seed).toBe(2);
  fireEvent.click(link);
  expect(parseLabFragment(location.hash)).toEqual({ protocol: 'paxos', seed: 8 });
  fireEvent.click(getButton('Delete “Duel”'));
  fireEvent.click(within(screen.getByRole('dialog', { name: 'Delete “Duel”?' })).getByText('Delete'));
  await waitFor(() => expect(screen.queryByRole('link', { name: 'Duel' })).toBeNull());
});

test('saving a configuration under an existing name asks before it replaces the other one', async () => {
  const { progress } = await openLab('#protocol=paxos&seed=8');
  const readSavedLink = async () => getFieldText(await unwrapValue(progress.row('labSetUp', 'Duel')), 'link');
  const saveAsDuel = () => {
    fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'Duel' } });
    fireEvent.click(getButton('Save'));
  };
  fireEvent.click(getButton('Configure'));
  saveAsDuel();
  await screen.findByRole('link', { name: 'Duel' });
  fireEvent.click(getButton('New seed'));
  saveAsDuel();
  fireEvent.click(getButton('Cancel'));
  expect(await readSavedLink()).toBe('protocol=paxos&seed=8');
  expect(screen.getByLabelText('Configuration name')).toHaveProperty('value', 'Duel');
  saveAsDuel();
  fireEvent.click(getButton('Replace'));
  await waitFor(async () => expect(await readSavedLink()).toBe('protocol=paxos&seed=2'));
});

test('a shared link stays in the address bar until the run moves on', async () => {
  await openLab();
  tapNode('B', 'Crash');
  makeOneMove();
  const sharedMoment = getMomentText();
  fireEvent.click(getButton('Share'));
  const { hash } = new URL(screen.getByText(/\/lab\/#/).textContent);
  cleanup();
  await openLab(hash);
  expect([location.hash, getMomentText()]).toEqual([hash, sharedMoment]);
  makeOneMove();
  expect(parseLabFragment(location.hash)).toEqual(initialLabSettings);
});

test('a link to a question stays in the address bar', async () => {
  await openLab(`#protocol=raft&seed=2&ask=${sampleWhatIf.id}`);
  expect(parseLabFragment(location.hash)?.ask).toBe(sampleWhatIf.id);
});

/** Remembers the current history entry, and returns a function that makes it current again. */
function rememberEntry(): () => void {
  const [state, url] = [history.state as unknown, location.href];
  return () => history.replaceState(state, '', url);
}

test.each([
  ['the introduction', '#'],
  ['the same configuration', undefined],
])('going back restores a run after a later history entry has shown %s', async (_, link) => {
  await openLab();
  tapNode('B', 'Crash');
  const goBack = rememberEntry();
  cleanup();
  await openLab(link);
  expect(getNodeButton('B').textContent).not.toContain('down');
  cleanup();
  goBack();
  await openLab(null);
  expect(getNodeButton('B').textContent).toContain('down');
});

test('going back restores a run after a link has replaced it without leaving the lab', async () => {
  await openLab();
  tapNode('B', 'Crash');
  const goBack = rememberEntry();
  const notify = () => act(() => void dispatchEvent(new Event('hashchange')));
  pushLinkFragment('#protocol=gossip&seed=1');
  await notify();
  await screen.findByRole('button', { name: /^Protocol: Gossip/ });
  goBack();
  await notify();
  expect(getNodeButton('B').textContent).toContain('down');
});

test('a run that version 2.1.0 saved in this tab still opens', async () => {
  await openLab();
  tapNode('B', 'Crash');
  clickButton('Share');
  const [, run] = screen.getByText(/\/lab\/#/).textContent.split('#');
  cleanup();
  sessionStorage.setItem('quorum.lab-run', `${location.hash.slice(1)} ${run}`);
  history.replaceState({ hasLabRun: true }, '');
  await openLab(null);
  expect(getNodeButton('B').textContent).toContain('down');
});

test.each([
  ['steps', `at=${'9'.repeat(12)}.00000000`],
  ['manual moves', `at=0.00000000.${'0~0_'.repeat(100_000)}0~0`],
  ['time', 'time=1000000'],
  ['comparison', 'faults=1000000~crash~0&change=size~6&joins=0'],
])('a link is given up on with a reason if its %s would freeze the page', async (_, param) => {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 10));
  await openLab(`#protocol=raft&size=5&seed=1&${param}`);
  screen.getByText(/too long to replay/);
  expect(getMomentText()).toMatch(/move 0$/);
});

test('a link that was given up on can still be replayed in full', async () => {
  let nowMs = 0;
  vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 1000));
  await openLab('#protocol=raft&seed=1&time=900');
  clickButton('Replay it anyway');
  expect(getMomentText()).toContain('900');
  expect(screen.queryByText(/too long to replay/)).toBeNull();
});

test('a run that doesn’t fit in an event isn’t saved, and keeps its typed name', async () => {
  const names = encodeURIComponent(JSON.stringify(['A', 'B', 'é'.repeat(20_000)]));
  const { progress } = await openLab(`#protocol=raft&size=3&seed=1&names=${names}`);
  clickButton('Configure');
  const nameField = screen.getByLabelText<HTMLInputElement>('Configuration name');
  fireEvent.input(nameField, { target: { value: 'Long' } });
  clickButton('Save');
  await within(screen.getByRole('dialog')).findAllByText(/too long to save/);
  expect([nameField.value, await unwrapValue(progress.rows('labSetUp'))]).toEqual(['Long', []]);
});

test('the learner’s own run survives a reload during a question', async () => {
  await openLab();
  tapNode('B', 'Crash');
  const ownMoment = getMomentText();
  ask(sampleWhatIf.name);
  cleanup();
  await openLab(null);
  fireEvent.click(getButton('What if?'));
  fireEvent.click(getButton('Back to my run'));
  expect([getMomentText(), getNodeButton('B').textContent]).toEqual([ownMoment, expect.stringContaining('down')]);
});

test.each([
  ['a new seed', ['Configure', 'New seed', 'New seed', 'Done']],
  ['another protocol', [/^Protocol/, /Paxos/]],
])('a run with the learner’s own moves can be brought back after %s', async (_, buttonNames) => {
  await openLab();
  tapNode('B', 'Crash');
  const nodeTexts = listNodeTexts();
  for (const name of buttonNames) fireEvent.click(getButton(name));
  expect(listNodeTexts()).not.toEqual(nodeTexts);
  fireEvent.click(getButton('Undo'));
  expect(listNodeTexts()).toEqual(nodeTexts);
  expect(screen.queryByRole('button', { name: 'Undo' })).toBeNull();
  await screen.findByRole('button', { name: 'Protocol: Raft' });
});

test('removing all the scheduled faults can be undone', async () => {
  await openLab('#protocol=gossip&seed=1&faults=0~crash~0_9~crash~1');
  for (const name of ['Configure', 'Remove all', 'Done', 'Undo']) fireEvent.click(getButton(name));
  expect(parseLabFragment(location.hash)?.faults).toHaveLength(2);
});

test('a scheduled fault is listed, happens at its time, and can be removed', async () => {
  await openLab('#protocol=gossip&seed=1&faults=0~crash~0');
  for (let i = 0; i < 3; i++) makeOneMove();
  expect(getNodeButton('A').textContent).toBe('A, down');
  fireEvent.click(getButton('Configure'));
  fireEvent.click(getButton(/^Remove: At 0 ms: A crashes/));
  expect(screen.getByText('No faults are scheduled.')).toBeTruthy();
  expect(getNodeButton('A').textContent).not.toContain('down');
});

test.each<[string, () => unknown]>([
  ['a reload', () => (cleanup(), openLab(null))],
  ['a what-if question', () => (ask(sampleWhatIf.name), ['What if?', 'Back to my run'].map(clickButton))],
])('moves after the moment being viewed survive %s', async (_, leaveAndReturn) => {
  await openLab();
  clickButton('Next step');
  tapNode('B', 'Crash');
  clickButton('Previous step');
  const viewedMoment = getMomentText();
  await leaveAndReturn();
  expect([getMomentText(), getNodeButton('B').textContent]).toEqual([
    viewedMoment,
    expect.not.stringContaining('down'),
  ]);
  clickButton('Next step');
  expect(getNodeButton('B').textContent).toContain('down');
});

test('a reload keeps the answer to a what-if question, but its link still asks it', async () => {
  preferReducedMotion();
  await openLab();
  ask(sampleWhatIf.name);
  clickButton('It stops');
  cleanup();
  await openLab(null);
  screen.getByText(/^Not quite/);
  expect(parseLabFragment(location.hash)).toEqual({ protocol: 'raft', seed: 2, ask: sampleWhatIf.id });
});

test('a saved configuration includes the faults that the learner caused by hand', async () => {
  await openLab();
  tapNode('B', 'Crash');
  clickButton('Configure');
  fireEvent.input(screen.getByLabelText('Configuration name'), { target: { value: 'Without B' } });
  clickButton('Save');
  const link = await screen.findByRole('link', { name: 'Without B' });
  clickButton('New seed');
  fireEvent.click(link);
  expect(getNodeButton('B').textContent).toContain('down');
});

test('the Paxos table shows what each node has learned', async () => {
  await openLab('#protocol=paxos&seed=1&loss=0&copies=0&time=2000');
  const rows = within(screen.getByRole('table', { name: 'The replicas' })).getAllByRole('row');
  const [heading, learnedValue] = rows.map((row) => row.lastElementChild?.textContent);
  expect(heading).toBe('learned');
  expect(listNodeTexts().join()).toContain(`learned ${learnedValue}`);
});

test('a reload keeps the moment that a link opened', async () => {
  await openLab('#protocol=raft&size=5&seed=3&time=900');
  const moment = getMomentText();
  cleanup();
  await openLab(null);
  expect([moment, getMomentText()]).toEqual([expect.stringMatching(/^900 ms/), moment]);
});

test('a link that changes only the fragment starts at its own moment, even if its entry inherits a run’s ID', async () => {
  await openLab('#protocol=raft&size=5&seed=3');
  tapNode('B', 'Crash');
  for (const size of [3, 5]) {
    history.pushState(history.state, '', `#protocol=raft&size=${size}&seed=3`);
    fireEvent(window, new Event('hashchange'));
    expect([listNodeTexts().length, getMomentText()]).toEqual([size + 1, '0 ms · move 0']);
  }
});

const getSafetyCheckText = () => screen.getByRole('region', { name: 'Safety check' }).textContent;

function stepToViolation(): string {
  for (let taps = 0; taps < 100 && !getSafetyCheckText().includes('That violates'); taps++) clickButton('Next step');
  return getSafetyCheckText();
}

test('the configuration dialog rejects an impossible quorum, and offers the run that breaks an unsafe one', async () => {
  await openLab('#protocol=quorum-register&seed=1');
  clickButton('Configure');
  const enterReadQuorum = (value: string) => {
    fireEvent.input(screen.getByLabelText(/^R:/), { target: { value } });
    fireEvent(screen.getByLabelText(/^R:/), new Event('change', { bubbles: true }));
  };
  enterReadQuorum('4');
  screen.getAllByText(/^R = 4 is more than N = 3/);
  expect(location.hash).not.toContain('options');
  fireEvent.change(screen.getByLabelText(/^N:/), { target: { value: '5' } });
  screen.getAllByText(/every read sees the latest finished write/);
  enterReadQuorum('2');
  fireEvent.click(within(screen.getByRole('dialog')).getByRole('button', { name: 'Show the run that breaks it' }));
  screen.getByText(/^Unsafe: R \+ W = 5 is not more than N = 5.* Step through/);
  expect(stepToViolation()).toContain('That violates “Linearizability”');
});

const expectFocusOn = (text: string) => waitFor(() => expect(document.activeElement?.textContent).toContain(text));

test('an unsafe change is flagged first, shows the run that breaks it, and links back to the comparison', async () => {
  const change = 'Turn off “A read writes its value back before it returns”';
  await openLab('#protocol=quorum-register&seed=1&loss=0&copies=0');
  await press('Compare', change);
  await expectFocusOn('Unsafe: Reads do not write back');
  await press('Show the run that breaks it');
  await expect.poll(() => screen.getByRole('status').textContent).toContain('The run that breaks it starts here.');
  expect(stepToViolation()).toMatch(/returned nothing.*earlier read.*returned x/);
  await press('Comparison');
  await expectFocusOn('Unsafe: Reads do not write back');
  await press('Another change');
  getButton(change);
});

test('breaking a rule is unsafe even if it did no harm in this run, and a search finds a run where it does', async () => {
  const { searches } = await openLab('#protocol=lease-lock&seed=1&loss=0&copies=0&change=without~noFencingToken');
  await expectFocusOn('Unsafe: With the rule broken');
  await press('Watch it');
  expect(getSafetyCheckText()).toContain('It hasn’t done any harm so far.');
  await press('Comparison', 'Show the run that breaks it');
  for (const search of searches.asked) search.end(await searchProtocol(search.question, { report: () => {} }));
  await expect.poll(getSafetyCheckText).toContain('Step through the run');
  getButton('Comparison');
});
