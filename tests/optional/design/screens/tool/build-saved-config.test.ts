/** Tests the text that a design review saves for a configuration, using the real models and their prose. */
import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import { findAlternatives } from '#optional/design/rules/alternatives.ts';
import { computeDesignAnswers } from '#optional/design/rules/answers.ts';
import { findCombinations } from '#optional/design/rules/combinations.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { SettingValues } from '#optional/design/rules/model.ts';
import { completeSettings } from '#optional/design/rules/model-settings.ts';
import { buildSavedDesignConfig } from '#optional/design/screens/tool/build-saved-config.ts';
import type { LoadedDesign } from '#optional/design/screens/tool/load-design.ts';
import { allDesignModels, readDesignText } from '#tests/optional/design/rules/configs.ts';

/**
 * Builds the configuration that a review would save, plus a `getFinding` helper that looks up a question's finding.
 * `ruledOut` lists the kinds of fault to exclude from the search.
 *
 * If a finding has `details`, the first entry is the story of how the harm happens, and the last compares alternatives.
 */
function buildSavedConfig(modelId: string, settings: SettingValues = {}, ruledOut: FaultKind[] = []) {
  const model =
    allDesignModels.find((candidate) => candidate.id === modelId) ?? expect.fail(`There is no model ${modelId}.`);
  const page = { ...readDesignText(model), records: [] } as unknown as DesignPage;
  const config = { model: modelId, settings: completeSettings(model, settings), ruledOut };
  const answers = computeDesignAnswers(model, config);
  const alternatives = findAlternatives(model, config, answers.answers, page.advice ?? []);
  const combinations = findCombinations(model, config, answers.answers, page.advice ?? [], alternatives);
  const design = { model, page, allSources: [] } as unknown as LoadedDesign;
  const report = { answers, singles: alternatives, combinations, hasFailed: false };
  const savedConfig = buildSavedDesignConfig(design, config, report) ?? expect.fail('The report is complete.');
  const getFinding = (question: string) =>
    savedConfig.findings.find(({ topics }) => topics.includes(`${modelId}/${question}`)) ??
    expect.fail(`No ${question}.`);
  return { ...savedConfig, getFinding };
}

test('a risk that takes several faults keeps its severity and its fault count, and isn’t described as remote', () => {
  const { getFinding, findings } = buildSavedConfig('kafka', { replicas: '2', controllers: 'separate', offsets: '3' });
  expect(getFinding('splitStops')).toMatchObject({ rank: 'outage', faults: 2 });
  expect(getFinding('splitStops').headline).toMatch(
    /only links among brokers.*one network partition also stops writes/,
  );
  expect(JSON.stringify(findings)).not.toMatch(/remote|worth|plan for/i);
});

test('a risk that takes several faults is also compared with alternatives', () => {
  const outageFinding = buildSavedConfig('etcd', { zones: '1+1+1' }).getFinding('writesStop');
  expect(outageFinding.faults).toBe(2);
  expect(outageFinding.details.at(-1)).toMatch(/^In the model, the verdict is better with .*Five/);
});

test.each([
  ['1', 'a second'],
  ['15', '15 seconds'],
  ['60', 'a minute'],
  ['600', '10 minutes'],
  ['3600', 'an hour'],
])('with a lease of %s seconds, one crashed holder is said to block everyone for up to %s', (lease, durationText) => {
  for (const renewal of ['never', 'background', 'stops']) {
    const { getFinding, limits } = buildSavedConfig('lock', { service: 'consensus', lease, renewal });
    expect(getFinding('writesStop').headline).toContain(`(up to ${durationText})`);
    expect(limits.join()).toMatch(/crashed holder keeps the lock until it expires/);
  }
});

test.each<[string, SettingValues, string, RegExp]>([
  ['outbox', {}, 'lostWrite', /visibility timeout if its consumer crashes/],
  ['postgresql', { failover: 'patroni' }, 'writesStop', /until the leader key expires/],
  ['kafka', { offsets: '3' }, 'consumersStop', /crashed consumer stalls its partitions/],
  ['retry', { key: 'same', saved: 'started' }, 'writesStop', /marked as started blocks every retry/],
])(
  'for %s with %o, the %s finding says how long one crash holds up the work',
  (id, settings, question, expectedText) => {
    expect(buildSavedConfig(id, settings).getFinding(question).headline).toMatch(expectedText);
  },
);

test('faults that the learner excluded are reported as excluded, so they aren’t mistaken for a search result', () => {
  const { findings, limits, advice = [] } = buildSavedConfig('etcd', {}, ['pause']);
  const gains = advice.map(({ details }) => details[1]);
  for (const text of [limits.join(), ...gains, ...findings.map(({ headline }) => headline)]) {
    expect(text).toContain('excluded a long pause');
  }
});

const synchronousPatroni = { failover: 'patroni', mode: 'on' };

test('synchronous Patroni without strict mode is compared with alternatives for both its data loss and its stale read', () => {
  const { getFinding } = buildSavedConfig('postgresql', synchronousPatroni);
  const [loss] = buildSavedConfig('postgresql', { ...synchronousPatroni, zones: '1+1' }).findings;
  expect(loss?.details.at(-1)).toMatch(/^In the model, the verdict is better with .*Strict.*cancelled COMMIT/);
  expect(getFinding('staleRead').details.at(-1)).toMatch(/^In the model, the verdict is better with .*watchdog/);
});

test.each<[SettingValues, FaultKind[], RegExp]>([
  [{}, ['lostDisk'], /before B had the write.*was cancelled/],
  [
    { cancelled: 'unknown', standbys: '2', zones: '1+2', count: '2' },
    ['pause'],
    /before any standby.*replication had been disabled/,
  ],
  [{ commit: 'local' }, [], /before any standby.*`synchronous_commit = local`/],
])(
  'synchronous Patroni with %o says why the write was lost, and which standby it promotes',
  (settings, ruledOut, reason) => {
    const [story] = buildSavedConfig('postgresql', { ...synchronousPatroni, ...settings }, [
      ...ruledOut,
      'lostZone',
    ]).getFinding('lostWrite').details;
    expect(story).toMatch(reason);
    expect(story).toMatch(/never automatically promotes.*wasn’t synchronous/);
  },
);

test('a risk that a crash can cause says that the watchdog only helps with a long pause', () => {
  expect(buildSavedConfig('postgresql', { failover: 'patroni' }).getFinding('lostWrite').details.at(-1)).toContain(
    'watchdog (only helps with a long pause)',
  );
});

test('losing the only zone loses etcd’s majority too, and a story says so if the majority is in another zone', () => {
  const listZoneLossStories = (settings: SettingValues) =>
    buildSavedConfig('postgresql', { ...synchronousPatroni, ...settings })
      .findings.flatMap(({ details }) => details[0] ?? [])
      .filter((story) => story.includes('is permanently lost'));
  expect(listZoneLossStories({})).toHaveLength(2);
  for (const story of listZoneLossStories({})) expect(story).toContain('along with A, B and etcd’s majority');
  expect(listZoneLossStories({ standbys: '2', zones: '2+1' }).join()).toContain('etcd’s majority is in another zone');
});

test('if no listed change helps, the finding names the fields that matter in the model, but no operational ones', () => {
  const cnpgFindings = buildSavedConfig('postgresql', { standbys: '2', zones: '1+1+1', failover: 'cnpg' }).findings;
  expect(JSON.stringify(cnpgFindings)).toMatch(/isn’t complete.*depends on “Where is etcd\?”/);
  const outageFinding = buildSavedConfig('postgresql', {
    standbys: '2',
    names: 'any-1-BC',
    failover: 'compared',
  }).getFinding('writesStop');
  expect(outageFinding.details.at(-1)).toMatch(/but the list isn’t complete\.$/);
});

test('an alternative names every setting that differs, including where a new server is placed', () => {
  const { advice = [] } = buildSavedConfig('postgresql', { zones: '1+1', failover: 'cnpg' });
  expect(advice.find(({ title }) => title.startsWith('Synchronous replication'))?.details[0]).toMatch(
    /^What differs: Standbys: 1 → 2; Where are the servers\? 1 \+ 1 in two zones → 1 \+ 1 \+ 1 in three zones/,
  );
});

test('a finding says if a timeout could lower its fault count, because the model counts a timeout as a fault', () => {
  const redisSettings = { zones: '1+1+1', persistence: 'everysec', wait: 'wait-1', restart: 'held' };
  expect(buildSavedConfig('redis', redisSettings).getFinding('lostWrite').headline).toMatch(
    /one crash or lost zone can lose writes when replica lag/,
  );
  const strictPatroni = {
    ...synchronousPatroni,
    standbys: '2',
    zones: '1+1+1',
    dcs: 'apart',
    strict: 'true',
    watchdog: 'active',
  };
  expect(buildSavedConfig('postgresql', strictPatroni).getFinding('lostWrite').headline).toMatch(
    /^Two faults[^.]*in practice one fault can be enough\..*one network partition if a timeout/,
  );
});

test('an alternative warns about a loss that it introduces but the model can’t see', () => {
  const { advice = [] } = buildSavedConfig('postgresql', { failover: 'patroni' });
  const synchronousAdvice = advice.find(({ title }) => title === 'Patroni’s synchronous mode');
  expect(synchronousAdvice?.details.join(' ')).toMatch(/partition.*failover.*lose commits/);
});

test('Cassandra in two data centres is compared with EACH_QUORUM, and with each change only once', () => {
  const { advice = [] } = buildSavedConfig('cassandra', { remote: '3', write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' });
  const titles = advice.map(({ title }) => title);
  expect(titles).toContain('Quorum writes in each data centre');
  expect(titles).toEqual([...new Set(titles)]);
});

test('Patroni without strict mode says in each headline about its loss that one fault is enough', () => {
  const { findings } = buildSavedConfig('postgresql', synchronousPatroni);
  const losses = findings.filter(({ rank }) => rank === 'loss');
  expect(losses).toHaveLength(2);
  for (const loss of losses) {
    expect(loss.headline).toMatch(/Outside the model, .*one (fault can be enough|lost disk can lose writes)/);
  }
});

test('a comparison’s first line warns that the change can stop writes, and it says what can still fail outside the model', () => {
  const { getFinding, advice } = buildSavedConfig('postgresql', { standbys: '2', zones: '1+1+1' });
  expect(getFinding('lostWrite').details.at(-1)).toMatch(/both standbys”.*easier to stop writes/);
  expect(JSON.stringify(advice)).toMatch(
    /Otherwise, one fault can be enough\..*With this change, [^.]*can stop writes/,
  );
});

test('a risk’s story includes the steps that aren’t faults, because its outcome can depend on them', () => {
  const settings = {
    ...synchronousPatroni,
    standbys: '2',
    zones: '1+1+1',
    dcs: 'apart',
    strict: 'true',
    watchdog: 'active',
  };
  expect(buildSavedConfig('postgresql', settings).getFinding('writesStop').details[0]).toMatch(
    /bulk load.*this far behind/,
  );
});

test('Redis says why its replicas do not save the data', () => {
  expect(buildSavedConfig('redis').getFinding('lostData').details[0]).toMatch(
    /A has restarted empty\. Replicas discard .* even from an empty/,
  );
});

test('a harm that the search misses, but that’s known to happen, is flagged in the first sentence', () => {
  const splitBrainFinding = buildSavedConfig('redis', { zones: '1+1+1', 'min-replicas': '1' }).getFinding('twoMasters');
  expect(splitBrainFinding).toMatchObject({ path: '', faults: 0 });
  expect(splitBrainFinding.headline).toMatch(/^[^.]*in practice it can happen without any fault\./);
});

test('strict Patroni names the fault that its link shows, has no circular gain, and says what isn’t compared', () => {
  const { getFinding, advice, limits } = buildSavedConfig('postgresql', {
    ...synchronousPatroni,
    standbys: '2',
    zones: '1+1+1',
    strict: 'true',
  });
  expect(getFinding('writesStop').headline).toMatch(/^One fault.*crash or a network partition,/);
  expect(JSON.stringify(advice)).toMatch(/cancelled wait[^.]*can no longer/);
  expect(JSON.stringify(advice)).not.toMatch(/cancelled wait[^.]*as long as no timeout cancels/);
  expect(limits.join()).toContain('restart, promote or fence');
});

test('a stale read from a synchronous standby is explained with a single “but”', () => {
  const [story] = buildSavedConfig('postgresql', { ...synchronousPatroni, reads: 'standby' }).getFinding(
    'staleRead',
  ).details;
  expect(story).toMatch(/began, but B hasn’t replayed/);
});
