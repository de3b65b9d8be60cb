import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { afterEach, expect, test } from 'vitest';
import type { LabModel } from '#optional/lab/screens/lab-model.ts';
import type { LabSettings } from '#optional/lab/rules/lab-settings.ts';
import { SafetyCheckPanel } from '#optional/lab/screens/safety-check-panel.tsx';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { searchProtocol, type ProtocolSearchRequest } from '#device/workers/protocol-search.ts';
import { protocolCatalog } from '#simulation/protocols/catalog.ts';
import { sampleUntilRelease } from '#tests/support/sweep.ts';
import { openLabModel, serialiseRunPosition, getRunProgress, loadTestLabConfig } from './open-lab.ts';

afterEach(cleanup);

function SafetyCheck({ model }: { readonly model: LabModel }) {
  const progress = model.progress.value;
  return progress && <SafetyCheckPanel model={model} progress={progress} />;
}

function renderPanel(model: LabModel) {
  const services = fakeServices();
  renderWithServices(services, <SafetyCheck model={model} />);
  return services;
}

const queryPanel = () => screen.queryByRole('region', { name: 'Safety check' });
const getPanelText = () => queryPanel()?.textContent ?? '';

/**
 * Opens the lab with lost and duplicated messages, and steps until the run ends or has a violation, at most 200 times.
 */
async function openAndRun(settings: LabSettings): Promise<LabModel> {
  const model = await openLabModel({ ...settings, rounds: 3, loss: 0.1, duplication: 0.1 });
  const { run } = getRunProgress(model);
  for (let step = 0; step < 200 && run.violation() === null && !run.hasEnded(); step++) model.step();
  return model;
}

// Each seed gives a run that violates the invariant if the rule is broken.
for (const [checker, protocol, broken, seed, invariantName] of [
  ['an invariant', 'raft', 'noLogCheckOnVotes', 685, 'Leader Completeness'],
  ['linearizability', 'quorum-register', 'versionIsNotAsked', 1, 'Linearizability'],
  ['mutual exclusion', 'lease-lock', 'noFencingToken', 22, 'Mutual exclusion at the store'],
  ['convergence', 'two-phase-set', 'noTombstones', 3, 'Replicas that saw the same updates agree'],
  ['a session guarantee', 'session-reads', 'tokenIgnoresOwnPosts', 2, 'Read your writes'],
  ['another session guarantee', 'session-reads', 'tokenIgnoresReads', 77, 'Monotonic reads'],
] as const) {
  test(`the lab checks ${checker}: it reports a violation if a rule is missing, and none otherwise`, async () => {
    const model = await openAndRun({ protocol, broken, seed });
    renderPanel(model);
    expect(getPanelText()).toContain(`That violates “${invariantName}”.`);
    const why = getRunProgress(model).run.violation()!.why.replace(/\.$/, '');
    expect(getPanelText()).toContain(why.charAt(0).toUpperCase() + why.slice(1));
    cleanup();
    const correctModel = await openAndRun({ protocol, seed });
    expect(getRunProgress(correctModel).run.violation()).toBeNull();
    renderPanel(correctModel);
    expect(queryPanel()).toBeNull();
  });
}

test('the violation is hidden before the step where it happens, and afterwards a button goes back to that step', async () => {
  const model = await openAndRun({ protocol: 'lease-lock', broken: 'noFencingToken', seed: 22 });
  const violationIndex = model.cursor.value;
  renderPanel(model);
  expect(screen.queryByRole('button', { name: 'Go to that step' })).toBeNull();
  model.step();
  fireEvent.click(await screen.findByRole('button', { name: 'Go to that step' }));
  expect(model.cursor.value).toBe(violationIndex);
  model.seek(violationIndex - 1);
  await waitFor(() => expect(getPanelText()).toContain('Step through the run'));
  expect(getPanelText()).not.toContain('Mutual exclusion');
});

test('a history that isn’t linearizable is drawn, and the operation that doesn’t fit is named', async () => {
  renderPanel(await openAndRun({ protocol: 'quorum-register', broken: 'versionIsNotAsked', seed: 1 }));
  expect(getPanelText()).toMatch(/no other order explains the read that returned /);
  expect(screen.getByRole('img', { name: /^Each client operation/ })).toBeTruthy();
});

const runSearch = (request: ProtocolSearchRequest) => searchProtocol(request, { report: () => {} });

const shortestRunCases = [
  ['request-response', 'noIdempotencyKey', 'Charged at most once'],
  ['lease-lock', 'noFencingToken', 'Mutual exclusion at the store'],
  // In the next two runs, two in-flight messages have the same description.
  ['quorum-register', 'noWriteBack', 'Linearizability'],
  ['session-reads', 'tokenIgnoresReads', 'Monotonic reads'],
  ['pn-counter', 'oneNumberGoesBothWays', 'Replicas that saw the same updates agree'],
] as const;

// The lease-lock search takes longer than the other four put together.
for (const [protocol, broken, invariantName] of sampleUntilRelease(
  shortestRunCases,
  4,
  ([id]) => id !== 'lease-lock',
)) {
  test(`turning off a rule shows the shortest run that breaks “${invariantName}”, from its first move to its last`, async () => {
    const model = await openLabModel({ protocol, broken, seed: 1 });
    const { searches } = renderPanel(model);
    const [search] = searches.asked;
    expect(search?.question).toMatchObject({ protocol, broken });
    const outcome = await runSearch(search!.question);
    if (outcome.kind !== 'found') throw new Error(`The search of ${protocol} ended as ${outcome.kind}.`);
    search!.end(outcome);
    await waitFor(() => expect(getRunProgress(model).run.currentPath().made.length).toBe(outcome.path.length));
    const { run } = getRunProgress(model);
    expect(model.error.value).toBeNull();
    expect(model.cursor.value).toBe(-1);
    expect(getPanelText()).toContain('Step through the run');
    expect(run.violation()).toMatchObject({ invariant: invariantName, step: run.moveCount() });
    // The run that was just found doesn't trigger a second search.
    expect(searches.asked).toHaveLength(1);
    for (let step = 1; step < run.history().length; step++) model.step();
    await waitFor(() => expect(getPanelText()).not.toContain(invariantName));
    model.step();
    await waitFor(() => expect(getPanelText()).toContain(`That violates “${invariantName}”.`));
  }, 180_000);
}

const brokenRuleCases = await Promise.all(
  Object.values(protocolCatalog).map(async (load) => {
    const { id, brokenRules } = await load();
    return Object.keys(brokenRules).map((broken) => [id, broken] as const);
  }),
);

test.each(sampleUntilRelease(brokenRuleCases.flat(), 4))(
  'a comparison of %s with the broken rule %s leads to a run with a violation',
  async (protocol, broken) => {
    const model = await openLabModel({ protocol, seed: 1 });
    const { searches } = renderPanel(model);
    model.showUnsafeRun(await loadTestLabConfig({ protocol, broken, seed: 1 }));
    await waitFor(() => expect(searches.asked.length + getRunProgress(model).run.moveCount()).toBeGreaterThan(0));
    for (const search of searches.asked) search.end(await runSearch(search.question));
    await waitFor(() => expect(getRunProgress(model).run.violation()).not.toBeNull());
  },
  180_000,
);

test('if the learner makes a move during a search, its result doesn’t replace the run on the board', async () => {
  const model = await openLabModel({ protocol: 'request-response', broken: 'noIdempotencyKey', seed: 1 });
  const { searches } = renderPanel(model);
  const [search] = searches.asked;
  const outcome = await runSearch(search!.question);
  model.step();
  const positionBefore = serialiseRunPosition(getRunProgress(model).run);
  search!.end(outcome);
  // Give the panel time to handle the result.
  await new Promise((resolve) => setTimeout(resolve));
  expect(serialiseRunPosition(getRunProgress(model).run)).toBe(positionBefore);
});

test('another run that breaks the rule is found on request', async () => {
  const model = await openLabModel({ protocol: 'lease-lock', broken: 'noFencingToken', seed: 1 });
  renderPanel(model);
  fireEvent.click(screen.getByRole('button', { name: 'Find another run that breaks it' }));
  await waitFor(() => expect(getRunProgress(model).run.violation()?.invariant).toBe('Mutual exclusion at the store'));
  expect(model.settings.value.seed).toBeGreaterThan(1);
  await waitFor(() => expect(document.activeElement?.textContent).toContain('Step through the run'));
  model.seek(Infinity);
  await screen.findByRole('button', { name: 'Find another run that breaks it' });
});
