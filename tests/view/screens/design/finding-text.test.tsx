import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAnswer, Finding } from '#simulation/design/answers.ts';
import type { FaultKind } from '#simulation/design/faults.ts';
import type { DesignModel, SettingValues } from '#simulation/design/model.ts';
import { parseFindingQuery, findingPath, resolveFinding } from '#simulation/design/paths.ts';
import {
  formatAnswerHeadline,
  describeAnswerCauses,
  formatAnswerBadge,
  describeFindingVerdict,
} from '#view/screens/design/finding-text.ts';
import { describeGains, describeSetbacks } from '#view/screens/design/alternative-text.ts';
import { stripMarkupExceptCode } from '#view/screens/design/strip-markup.ts';
import { fixedSetting } from '#simulation/design/model-settings.ts';
import { describeModelBasis } from '#view/screens/design/model-notes.tsx';
import { RecordLink } from '#view/screens/design/record-link.tsx';

const board = { nodes: [], messages: [] };
const found = (...faults: FaultKind[]): Finding => ({
  faults,
  start: board,
  steps: faults.map((fault) => ({ move: fault, sentence: '', fault, events: [], board })),
  outcome: '',
});
const question = {
  id: 'lostWrite',
  harm: 'lostWrite',
  severity: 'loss',
  title: '',
  text: '',
  effect: 'lose a write',
} as const;
const answer = (servers: Finding | null, zone: Finding | null = null, others: Finding[] = []): DesignAnswer => ({
  question,
  servers,
  zone,
  others,
  pairs: [],
});
const page: DesignPage = {
  id: 'store',
  title: '',
  summary: '',
  version: 'Store 2',
  rules: [],
  leavesOut: [],
  lessons: {},
  records: [],
};

test('a verdict counts and names its faults', () => {
  expect(describeFindingVerdict(found())).toBe('Yes, without any fault.');
  expect(describeFindingVerdict(found('crash', 'lostDisk', 'crash'))).toBe(
    'Yes, with three faults: two crashes and a lost disk.',
  );
});

const model: DesignModel = {
  id: 'store',
  settings: [
    fixedSetting({ id: 'copies', label: 'Copies' }, '2', [['2'], ['3']]),
    fixedSetting({ id: 'later', label: 'Added after the recording', isAdded: true }, 'no', [['no'], ['yes']]),
  ],
  faults: [],
  questions: [question],
  searches: () => ({}),
};

test('a good answer names its limit, and never hides what a lost zone can do', () => {
  const withZone = answer(null, found('lostZone', 'crash'));
  expect(formatAnswerBadge(answer(null))).toBe('Not found');
  expect(describeAnswerCauses(answer(null))).toBe('Searched with up to three faults.');
  expect(formatAnswerBadge(answer(found('crash', 'crash', 'crash'), found('lostZone')))).toBe('Yes, 1 zone');
  expect(
    describeAnswerCauses({
      ...answer(found('lostDisk', 'lostDisk')),
      pairs: [
        ['crash', 'lostDisk'],
        ['lostDisk', 'lostDisk'],
      ],
    }),
  ).toBe('Two faults, such as a crash and a lost disk, or two lost disks.');
  expect(describeAnswerCauses(withZone)).toBe('A lost zone and a crash.');
  expect(formatAnswerHeadline(withZone)).toBe('A lost zone and one more fault can lose a write.');
  expect(describeAnswerCauses(answer(found('crash'), found('lostZone'), [found('cut')]))).toBe(
    'A crash, a network partition or a lost zone.',
  );
});

const helpOf = (before: DesignAnswer, after: DesignAnswer, criticalServers: string[] = []) => ({
  settings: {},
  gains: [{ question: question.id, scope: 'servers', before, after } as const],
  setbacks: [{ before, after, criticalServers }],
});

test('the gain of a change is one statement, with its limit and with what is still enough', () => {
  const before = answer(found('crash'), null, [found('cut')]);
  const assumption = {
    text: 'A `FLUSHALL` needs no fault.',
    asLongAs: 'nobody sends `FLUSHALL`',
    fewestFaults: 0 as const,
  };
  const assuming = { ...page, assumes: { lostWrite: [assumption] } };
  expect(describeGains(assuming, helpOf(before, answer(null, found('lostZone'))))).toBe(
    'In the model, a crash or a network partition can no longer lose a write, as long as nobody sends `FLUSHALL`. Otherwise, it can happen without any fault. Either way, it can still happen with a lost zone.',
  );
  expect(describeGains(page, helpOf(before, answer(found('cut'))))).toBe(
    'In the model, a crash can no longer lose a write, but only under the model’s assumptions. Either way, it can still happen with a network partition.',
  );
});

test('the price of a change names the fault or the server that has become enough', () => {
  const before = answer(found('crash'));
  const after = answer(found('crash'), null, [found('cut')]);
  expect(describeSetbacks(helpOf(before, after))).toBe('With this change, a network partition can lose a write.');
  expect(describeSetbacks(helpOf(before, before, ['B']))).toBe(
    'With this change, a crash of B alone can lose a write.',
  );
});

test('a text for a review keeps its code and loses its citations', () => {
  expect(stripMarkupExceptCode('Run `a .` **first** [@docs], and wait [@faq].')).toBe('Run `a .` first, and wait.');
});

test('the address of a run leads back to its finding', () => {
  const all = answer(found('crash'), found('lostZone'), [found('cut')]);
  const faultsAt = (name: Parameters<typeof findingPath>[2]) => {
    const { search } = new URL(
      findingPath(model, { model: 'store', settings: {}, ruledOut: [] }, name),
      'https://a.test',
    );
    return resolveFinding(all, parseFindingQuery(search))?.faults;
  };
  expect(faultsAt({ question: 'lostWrite', scope: 'servers' })).toEqual(['crash']);
  expect(faultsAt({ question: 'lostWrite', scope: 'zone' })).toEqual(['lostZone']);
  expect(faultsAt({ question: 'lostWrite', scope: 'servers', fault: 'cut' })).toEqual(['cut']);
  expect(faultsAt({ question: 'lostWrite', scope: 'servers', fault: 'pause' })).toBeUndefined();
});

test('a model without records says what it rests on', () => {
  expect(describeModelBasis(page)).toMatch(/documentation for Store 2, and wasn’t compared with real servers/);
  expect(describeModelBasis({ ...page, restsOn: 'protocols' })).toMatch(/based on the course’s protocols/);
});

test.each<[SettingValues, FaultKind, string]>([
  [{ copies: '2' }, 'crash', 'Seen on Redis 7.0'],
  [{ copies: '3' }, 'crash', 'A similar run on Redis 7.0'],
  [{ copies: '2' }, 'cut', 'A similar run on Redis 7.0'],
])('with the settings %o and a run with a %s, the recorded run is linked as “%s”', (settings, fault, name) => {
  const target = { question: 'lostWrite', scope: 'servers' } as const;
  const record = { ...target, id: 'run', system: 'Redis' as const, version: '7.0', settings: { copies: '2' } };
  const recorded = { ...page, records: [{ ...record, moves: ['"crash"'] }] };
  const html = render(
    <RecordLink
      design={{ model, page: recorded }}
      setUp={{ model: 'store', settings: { ...settings, later: 'no' }, ruledOut: [] }}
      id={target}
      finding={found(fault)}
    />,
  );
  expect(html).toBe(`<a href="/learn/records/run/">${name}</a>`);
});
