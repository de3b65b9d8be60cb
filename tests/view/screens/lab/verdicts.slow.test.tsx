// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import type { LabModel } from '#view/screens/lab/lab-model.ts';
import type { LabSettings } from '#simulation/lab/lab-settings.ts';
import { SafetyCheckPanel } from '#view/screens/lab/safety-check-panel.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { searchProtocol, type ProtocolSearchRequest } from '#device/workers/protocol-search.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { openLabModel, serialiseRunPosition, getRunProgress, loadTestLabConfig } from './open-lab.ts';

afterEach(cleanup);

function Verdict({ model }: { readonly model: LabModel }) {
  const progress = model.progress.value;
  return progress && <SafetyCheckPanel model={model} progress={progress} />;
}

function open(model: LabModel) {
  const services = fakeServices();
  renderWithServices(services, <Verdict model={model} />);
  return services;
}

const region = () => screen.queryByRole('region', { name: 'Safety check' });
const text = () => region()?.textContent ?? '';

/** A run of many moves, with lost and duplicated messages. */
async function ranFor(settings: LabSettings): Promise<LabModel> {
  const model = await openLabModel({ ...settings, rounds: 3, loss: 0.1, duplication: 0.1 });
  const { run } = getRunProgress(model);
  for (let made = 0; made < 200 && run.violation() === null && !run.hasEnded(); made++) model.step();
  return model;
}

for (const [checker, protocol, broken, seed, name] of [
  ['an invariant', 'raft', 'noLogCheckOnVotes', 685, 'Leader Completeness'],
  ['linearizability', 'quorum-register', 'versionIsNotAsked', 1, 'Linearizability'],
  ['mutual exclusion', 'lease-lock', 'noFencingToken', 22, 'Mutual exclusion at the store'],
  ['convergence', 'two-phase-set', 'noTombstones', 3, 'Replicas that saw the same updates agree'],
  ['a session guarantee', 'session-reads', 'tokenIgnoresOwnPosts', 2, 'Read your writes'],
  ['another session guarantee', 'session-reads', 'tokenIgnoresReads', 77, 'Monotonic reads'],
] as const) {
  test(`the lab checks ${checker}: it names what is broken if a rule is missing, and is silent if nothing is`, async () => {
    const model = await ranFor({ protocol, broken, seed });
    open(model);
    expect(text()).toContain(`That violates “${name}”.`);
    const why = getRunProgress(model).run.violation()!.why.replace(/\.$/, '');
    expect(text()).toContain(why.charAt(0).toUpperCase() + why.slice(1));
    cleanup();
    const sound = await ranFor({ protocol, seed });
    expect(getRunProgress(sound).run.violation()).toBeNull();
    open(sound);
    expect(region()).toBeNull();
  });
}

test('before the moment at which a rule breaks, nothing is given away, and after it a button leads back there', async () => {
  const model = await ranFor({ protocol: 'lease-lock', broken: 'noFencingToken', seed: 22 });
  const index = model.cursor.value;
  open(model);
  expect(screen.queryByRole('button', { name: 'Go to that step' })).toBeNull();
  model.step();
  fireEvent.click(await screen.findByRole('button', { name: 'Go to that step' }));
  expect(model.cursor.value).toBe(index);
  model.seek(index - 1);
  await waitFor(() => expect(text()).toContain('Step through the run to see what goes wrong.'));
  expect(text()).not.toContain('Mutual exclusion');
});

test('a history that has no order is drawn, with the operation that has no place in it', async () => {
  open(await ranFor({ protocol: 'quorum-register', broken: 'versionIsNotAsked', seed: 1 }));
  expect(text()).toMatch(/no other order explains the read that returned /);
  expect(screen.getByRole('img', { name: /^Each client operation/ })).toBeTruthy();
});

async function searched(question: ProtocolSearchRequest) {
  const search = searchProtocol(question);
  for (;;) {
    const next = await search.next();
    if (next.done) return next.value;
  }
}

const shortestRuns = [
  ['request-response', 'noIdempotencyKey', 'Charged at most once'],
  ['lease-lock', 'noFencingToken', 'Mutual exclusion at the store'],
  // In these two runs, two messages that are under way have the same sentence.
  ['quorum-register', 'noWriteBack', 'Linearizability'],
  ['session-reads', 'tokenIgnoresReads', 'Monotonic reads'],
  ['pn-counter', 'oneNumberGoesBothWays', 'Replicas that saw the same updates agree'],
] as const;

// The search for the lock takes longer than the four others together.
for (const [protocol, broken, name] of sampleUntilRelease(shortestRuns, 4, ([id]) => id !== 'lease-lock')) {
  test(`whoever takes a rule away sees the shortest run that breaks “${name}”, from its beginning to its last move`, async () => {
    const model = await openLabModel({ protocol, broken, seed: 1 });
    const { searches } = open(model);
    const [search] = searches.asked;
    expect(search?.question).toMatchObject({ protocol, broken });
    const outcome = await searched(search!.question);
    if (outcome.kind !== 'found') throw new Error(`The search of ${protocol} ended as ${outcome.kind}.`);
    search!.end(outcome);
    await waitFor(() => expect(getRunProgress(model).run.currentPath().made.length).toBe(outcome.path.length));
    const { run } = getRunProgress(model);
    expect(model.error.value).toBeNull();
    expect(model.cursor.value).toBe(-1);
    expect(text()).toContain('Step through the run to see what goes wrong.');
    expect(run.violation()).toMatchObject({ invariant: name, step: run.moveCount() });
    // No second search is made for the run that has just been found.
    expect(searches.asked).toHaveLength(1);
    for (let made = 1; made < run.history().length; made++) model.step();
    await waitFor(() => expect(text()).not.toContain(name));
    model.step();
    await waitFor(() => expect(text()).toContain(`That violates “${name}”.`));
  }, 180_000);
}

const rules = await Promise.all(
  Object.values(protocolCatalog).map(async (load) => {
    const { id, brokenRules } = await load();
    return Object.keys(brokenRules).map((broken) => [id, broken] as const);
  }),
);

test.each(sampleUntilRelease(rules.flat(), 4))(
  'a comparison of %s that breaks %s leads to a run that goes wrong',
  async (protocol, broken) => {
    const model = await openLabModel({ protocol, seed: 1 });
    const { searches } = open(model);
    model.showUnsafeRun(await loadTestLabConfig({ protocol, broken, seed: 1 }));
    await waitFor(() => expect(searches.asked.length + getRunProgress(model).run.moveCount()).toBeGreaterThan(0));
    for (const search of searches.asked) search.end(await searched(search.question));
    await waitFor(() => expect(getRunProgress(model).run.violation()).not.toBeNull());
  },
  180_000,
);

test('if the reader has gone on while the search was running, its run does not replace the one on the board', async () => {
  const model = await openLabModel({ protocol: 'request-response', broken: 'noIdempotencyKey', seed: 1 });
  const { searches } = open(model);
  const [search] = searches.asked;
  const outcome = await searched(search!.question);
  model.step();
  const before = serialiseRunPosition(getRunProgress(model).run);
  search!.end(outcome);
  await new Promise((resolve) => setTimeout(resolve));
  expect(serialiseRunPosition(getRunProgress(model).run)).toBe(before);
});

test('another run that breaks the rule is found on request', async () => {
  const model = await openLabModel({ protocol: 'lease-lock', broken: 'noFencingToken', seed: 1 });
  open(model);
  fireEvent.click(screen.getByRole('button', { name: 'Find another run that breaks it' }));
  await waitFor(() => expect(getRunProgress(model).run.violation()?.invariant).toBe('Mutual exclusion at the store'));
  expect(model.settings.value.seed).toBeGreaterThan(1);
  await waitFor(() =>
    expect(document.activeElement?.textContent).toContain('Step through the run to see what goes wrong.'),
  );
  model.seek(Infinity);
  await screen.findByRole('button', { name: 'Find another run that breaks it' });
});
