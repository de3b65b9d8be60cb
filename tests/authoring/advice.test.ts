/** The changes of our design models name a setting or a placement, and link to its procedure. They never print one. */
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { describeRemovedRuns } from '#authoring/commands/field.ts';
import type { DesignAdvice, DesignText } from '#content/simulations/design.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import type { Outage } from '#content/outages/outage.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { Source } from '#content/reference/source.ts';

function filesIn<Value>(name: string): readonly Value[] {
  const folder = `content/distributed-systems/${name}`;
  return readdirSync(folder).map((file) => JSON.parse(readFileSync(`${folder}/${file}`, 'utf8')) as Value);
}

const designs = filesIn<DesignText>('designs');
const sources = filesIn<{ sources: Source[] }>('sources').flatMap((file) => file.sources);
const pieces = designs.flatMap(({ id, restsOn, advice = [] }) =>
  advice.map((one) => ({ name: `${id}/${one.id}`, hasMaker: restsOn !== 'protocols', advice: one })),
);
const textOf = ({ why, price, requires = '', trap = '' }: DesignAdvice): string =>
  [why, price, requires, trap].join(' ');
const breaking = (rule: (piece: (typeof pieces)[number]) => boolean): readonly string[] =>
  pieces.filter((piece) => !rule(piece)).map(({ name }) => name);

const COMMAND =
  /`(\S+-cli|etcdctl|patronictl|kubectl|nodetool|pg_ctl|pg_basebackup|psql|\S+\.sh|CONFIG|SENTINEL|REPLICAOF|SELECT|CREATE|UPDATE|INSERT|DELETE|ALTER \w+) [^`]+`/;
const STEP = /\b[Ss]teps? \d|(^|\s)\d\. |\b(Check that|Verify|Wait until|Run this)\b/;

test('no advice has steps, a command or a check of success, and no record follows one', () => {
  expect(pieces.length).toBeGreaterThan(60);
  expect(breaking(({ advice }) => !advice.steps && !advice.untriedWhen)).toEqual([]);
  expect(breaking(({ advice }) => !COMMAND.test(textOf(advice)) && !STEP.test(textOf(advice)))).toEqual([]);
  expect(filesIn<RecordedRun>('records').flatMap(({ id, followed }) => (followed ? id : []))).toEqual([]);
});

const ORDER =
  /(^|[.,] (?:[Ss]o |[Aa]nd )?)(Add|Choose|Drop|Give|Grow|Have|Keep|Let|Make|Move|Never|Promote|Raise|Reassign|Remove|Replace|Restart|Run|Send|Set|Spread|Start|Stop|Switch|Use|Wait) /;

test('no change gives an order, because it describes another set-up', () => {
  expect(breaking(({ advice }) => !ORDER.test(advice.title) && !ORDER.test(textOf(advice)))).toEqual([]);
});

test('every advice names its trap, and is short enough for a phone', () => {
  expect(breaking(({ advice }) => advice.trap !== undefined)).toEqual([]);
  expect(breaking(({ advice }) => markupToPlainText(textOf(advice)).split(/\s+/).length <= 150)).toEqual([]);
});

test('advice about a product links to its documentation, and advice about one’s own code has conditions', () => {
  const isLinked = ({ source }: { readonly source: string }): boolean =>
    sources.some(({ id, kind, url }) => id === source && kind === 'documentation' && url?.includes('#') === false);
  expect(breaking(({ hasMaker, advice }) => !hasMaker || advice.procedure?.every(isLinked) === true)).toEqual([]);
  expect(breaking(({ hasMaker, advice }) => hasMaker || advice.requires !== undefined)).toEqual([]);
});

test('whatever could lower a count has a clause with which an advice limits its promise', () => {
  const assumptions = designs.flatMap(({ assumes = {} }) => Object.values(assumes).flat());
  expect(assumptions.filter(({ asLongAs }) => asLongAs === undefined).map(({ text }) => text)).toEqual([]);
});

test.each<[string, RegExp]>([
  ['redis/append-only', /wipes its replicas.*before it has finished writing.*`aof_enabled`/],
  ...['two-standbys', 'any-standby', 'only-standby', 'both-standbys'].map((id): [string, RegExp] => [
    `postgresql/${id}`,
    /^(?!.*may restart).*may never rejoin.*`max_slot_wal_keep_size` is unlimited by default.*uses its own list/,
  ]),
  ['cassandra/three-zones', /refuse to drop.*`system_auth`.*decommission/],
  ['cassandra/three-replicas', /start empty.*`system_auth`.*`LOCAL_ONE`.*lock clients out/],
  ['kafka/three-controllers', /both roles is also a broker with data/],
])('%s keeps its warning', (wanted, warning) => {
  expect(pieces.flatMap(({ name, advice }) => (name === wanted ? textOf(advice) : [])).join()).toMatch(warning);
});

test.each([
  ['wikimedia-2016', /start empty, so logins fail until a full repair/],
  ['github-2018', /every commit hangs while the link between the regions is down/],
  ['twilio-2013', /already discarded its own/],
  ['honeycomb-2025', /several hours, all of Honeycomb’s event endpoints/],
])('the outage %s keeps its warning', (wanted, warning) => {
  expect(JSON.stringify(filesIn<Outage>('outages').find(({ id }) => id === wanted))).toMatch(warning);
});

test('Inngest’s outage of 2025 gives up only data that may be lost, and says which advice is ours', () => {
  const outage = filesIn<Outage>('outages').find(({ id }) => id === 'inngest-2025');
  expect(outage?.remedy.options.find(({ isRight }) => isRight)?.why).toMatch(
    /gone for good.*nothing but traces.*cluster with events/,
  );
  expect(outage?.lesson).toMatch(/Our own advice.*drop what does not fit/);
});

test('npm run field says what has become of a removed run', () => {
  expect(describeRemovedRuns('.', ['cut-leader', 'redis-switch-on-aof', '--write'])).toEqual([
    expect.stringMatching(/^The run redis-switch-on-aof was removed.*\/design\/redis\//),
  ]);
});
