/** What the real models and their prose say about a set-up, in the words that a review keeps. */
import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import { findAlternatives } from '#simulation/design/alternatives.ts';
import { computeDesignAnswers } from '#simulation/design/answers.ts';
import { findCombinations } from '#simulation/design/combinations.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { SettingValues } from '#simulation/design/model.ts';
import { completeSettings } from '#simulation/design/model-settings.ts';
import { buildSavedDesignConfig } from '#view/screens/design/build-saved-config.ts';
import type { LoadedDesign } from '#view/screens/design/load-design.ts';
import { allDesignModels, readDesignText } from '#tests/simulation/design/configs.ts';

function filed(id: string, wanted: SettingValues = {}, ruledOut: FaultKind[] = []) {
  const model = allDesignModels.find((each) => each.id === id) ?? expect.fail(`There is no model ${id}.`);
  const page = { ...readDesignText(model), records: [] } as unknown as DesignPage;
  const setUp = { model: id, settings: completeSettings(model, wanted), ruledOut };
  const answers = computeDesignAnswers(model, setUp);
  const help = findAlternatives(model, setUp, answers.answers, page.advice ?? []);
  const combinations = findCombinations(model, setUp, answers.answers, page.advice ?? [], help);
  const design = { model, page, allSources: [] } as unknown as LoadedDesign;
  const report = { answers, singles: help, combinations, hasFailed: false };
  const all = buildSavedDesignConfig(design, setUp, report) ?? expect.fail('The report is complete.');
  const about = (question: string) =>
    all.findings.find(({ topics }) => topics.includes(`${id}/${question}`)) ?? expect.fail(`No ${question}.`);
  return { ...all, about };
}

test('a risk that takes several faults keeps its severity and its count, and nobody calls it remote', () => {
  const { about, findings } = filed('kafka', { replicas: '2', controllers: 'separate', offsets: '3' });
  expect(about('splitStops')).toMatchObject({ rank: 'outage', faults: 2 });
  expect(about('splitStops').headline).toMatch(/only links among brokers.*one network partition also stops writes/);
  expect(JSON.stringify(findings)).not.toMatch(/remote|worth|plan for/i);
});

test('a risk that takes several faults is compared too', () => {
  const stop = filed('etcd', { zones: '1+1+1' }).about('writesStop');
  expect(stop.faults).toBe(2);
  expect(stop.details.at(-1)).toMatch(/^In the model, the verdict is better with .*Five/);
});

test.each([
  ['1', 'a second'],
  ['15', '15 seconds'],
  ['60', 'a minute'],
  ['600', '10 minutes'],
  ['3600', 'an hour'],
])('a lease of %s seconds says that one crashed holder blocks everybody for up to %s', (lease, time) => {
  for (const renewal of ['never', 'background', 'stops']) {
    const { about, limits } = filed('lock', { service: 'consensus', lease, renewal });
    expect(about('writesStop').headline).toContain(
      `One crashed holder blocks everyone until its lock expires (up to ${time}),`,
    );
    expect(limits.join()).toMatch(/crashed holder keeps the lock until it expires/);
  }
});

test.each<[string, SettingValues, string, RegExp]>([
  ['outbox', {}, 'lostWrite', /visibility timeout if its consumer crashes/],
  ['postgresql', { failover: 'patroni' }, 'writesStop', /until the leader key expires/],
  ['kafka', { offsets: '3' }, 'consumersStop', /crashed consumer stalls its partitions/],
  ['retry', { key: 'same', saved: 'started' }, 'writesStop', /marked as started blocks every retry/],
])('%s with %o says beside %s how long one crash holds up the work', (id, settings, question, words) => {
  expect(filed(id, settings).about(question).headline).toMatch(words);
});

test('the faults that the reader excluded are not passed off as a result of the search', () => {
  const { findings, limits, advice = [] } = filed('etcd', {}, ['pause']);
  const gains = advice.map(({ details }) => details[1]);
  for (const text of [limits.join(), ...gains, ...findings.map(({ headline }) => headline)]) {
    expect(text).toContain('You excluded a long pause from the search.');
  }
});

const patroni = { failover: 'patroni', mode: 'on' };

test('synchronous Patroni without strict mode is compared with what does better against its loss and its stale read', () => {
  const { about } = filed('postgresql', patroni);
  const [loss] = filed('postgresql', { ...patroni, zones: '1+1' }).findings;
  expect(loss?.details.at(-1)).toMatch(/^In the model, the verdict is better with .*Strict.*cancelled COMMIT/);
  expect(about('staleRead').details.at(-1)).toMatch(/^In the model, the verdict is better with .*watchdog/);
});

test.each<[SettingValues, FaultKind[], RegExp]>([
  [{}, ['lostDisk'], /went out before B had the write, because the wait for replication was cancelled/],
  [
    { cancelled: 'unknown', standbys: '2', zones: '1+2', count: '2' },
    ['pause'],
    /before any standby had the write, because synchronous replication had been disabled/,
  ],
  [
    { commit: 'local' },
    [],
    /before any standby had the write, because `synchronous_commit = local` doesn’t wait for any standby/,
  ],
])('synchronous Patroni with %o says why the write was lost, and whom it promotes', (settings, ruledOut, reason) => {
  const [story] = filed('postgresql', { ...patroni, ...settings }, [...ruledOut, 'lostZone']).about(
    'lostWrite',
  ).details;
  expect(story).toMatch(reason);
  expect(story).toContain('Patroni never automatically promotes a standby that wasn’t synchronous');
});

test('a risk that a crash can cause says that the watchdog only helps with a long pause', () => {
  expect(filed('postgresql', { failover: 'patroni' }).about('lostWrite').details.at(-1)).toContain(
    'watchdog (only helps with a long pause)',
  );
});

test('the only zone takes etcd’s majority with it, and a story says if it puts the majority elsewhere', () => {
  const stories = (settings: SettingValues) =>
    filed('postgresql', { ...patroni, ...settings })
      .findings.flatMap(({ details }) => details[0] ?? [])
      .filter((story) => story.includes('is permanently lost'));
  expect(stories({})).toHaveLength(2);
  for (const story of stories({})) expect(story).toContain('along with A, B and etcd’s majority');
  expect(stories({ standbys: '2', zones: '2+1' }).join()).toContain('etcd’s majority is in another zone');
});

test('where the list has no change, the fields that matter in the model are named, but none about operating', () => {
  const cnpg = filed('postgresql', { standbys: '2', zones: '1+1+1', failover: 'cnpg' }).findings;
  expect(JSON.stringify(cnpg)).toMatch(
    /isn’t complete\. In the model, the fault count also depends on “Where is etcd\?”/,
  );
  const stop = filed('postgresql', { standbys: '2', names: 'any-1-BC', failover: 'compared' }).about('writesStop');
  expect(stop.details.at(-1)).toMatch(/but the list isn’t complete\.$/);
});

test('an alternative names every setting that differs, also where a new server stands', () => {
  const { advice = [] } = filed('postgresql', { zones: '1+1', failover: 'cnpg' });
  expect(advice.find(({ title }) => title.startsWith('Synchronous replication'))?.details[0]).toMatch(
    /^What differs: Standbys: 1 → 2; Where are the servers\? 1 \+ 1 in two zones → 1 \+ 1 \+ 1 in three zones/,
  );
});

test('a count that a timeout can lower says so, because the model takes a timeout for a fault', () => {
  const redis = { zones: '1+1+1', persistence: 'everysec', wait: 'wait-1', restart: 'held' };
  expect(filed('redis', redis).about('lostWrite').headline).toMatch(
    /one crash or lost zone can lose writes when replica lag/,
  );
  const strict = { ...patroni, standbys: '2', zones: '1+1+1', dcs: 'apart', strict: 'true', watchdog: 'active' };
  expect(filed('postgresql', strict).about('lostWrite').headline).toMatch(
    /^Two faults[^.]*in practice one fault can be enough\..*one network partition if a timeout/,
  );
});

test('an alternative names the unseen loss that it brings', () => {
  const { advice = [] } = filed('postgresql', { failover: 'patroni' });
  const synchronous = advice.find(({ title }) => title === 'Patroni’s synchronous mode');
  expect(synchronous?.details.join(' ')).toContain('One partition and the resulting failover then lose commits');
});

test('Cassandra in two data centres is compared with EACH_QUORUM, and with each change only once', () => {
  const { advice = [] } = filed('cassandra', { remote: '3', write: 'LOCAL_QUORUM', read: 'LOCAL_QUORUM' });
  const titles = advice.map(({ title }) => title);
  expect(titles).toContain('Quorum writes in each data centre');
  expect(titles).toEqual([...new Set(titles)]);
});

test('Patroni without strict mode says in each headline about its loss that one fault is enough', () => {
  const { findings } = filed('postgresql', patroni);
  const losses = findings.filter(({ rank }) => rank === 'loss');
  expect(losses).toHaveLength(2);
  for (const loss of losses) {
    expect(loss.headline).toMatch(/Outside the model, .*one (fault can be enough|lost disk can lose writes)/);
  }
});

test('a comparison says in its first line that it stops writing, and what is still enough outside the model', () => {
  const { about, advice } = filed('postgresql', { standbys: '2', zones: '1+1+1' });
  expect(about('lostWrite').details.at(-1)).toContain('both standbys” (but it gets easier to stop writes)');
  expect(JSON.stringify(advice)).toMatch(
    /Otherwise, one fault can be enough\..*With this change, [^.]*can stop writes/,
  );
});

test('a risk’s story includes the steps that aren’t faults, because its outcome can depend on them', () => {
  const settings = { ...patroni, standbys: '2', zones: '1+1+1', dcs: 'apart', strict: 'true', watchdog: 'active' };
  expect(filed('postgresql', settings).about('writesStop').details[0]).toMatch(/bulk load.*this far behind/);
});

test('Redis says why its replicas do not save the data', () => {
  expect(filed('redis').about('lostData').details[0]).toMatch(
    /A has restarted empty\. Replicas discard .* even from an empty/,
  );
});

test('a harm that the search misses, but that is known to happen, says so in its first sentence', () => {
  const split = filed('redis', { zones: '1+1+1', 'min-replicas': '1' }).about('twoMasters');
  expect(split).toMatchObject({ path: '', faults: 0 });
  expect(split.headline).toMatch(/^[^.]*in practice it can happen without any fault\./);
});

test('strict Patroni names the fault that its link shows, has no circular gain, and says what isn’t compared', () => {
  const { about, advice, limits } = filed('postgresql', { ...patroni, standbys: '2', zones: '1+1+1', strict: 'true' });
  expect(about('writesStop').headline).toMatch(/^One fault, such as a crash or a network partition,/);
  expect(JSON.stringify(advice)).toMatch(/cancelled wait[^.]*can no longer/);
  expect(JSON.stringify(advice)).not.toMatch(/cancelled wait[^.]*as long as no timeout cancels/);
  expect(limits.join()).toContain('restart, promote or fence');
});

test('a stale read from a synchronous standby is explained with a single “but”', () => {
  const [story] = filed('postgresql', { ...patroni, reads: 'standby' }).about('staleRead').details;
  expect(story).toContain('before the read began, but B hasn’t replayed it from its WAL yet.');
});
