import { render } from 'preact-render-to-string';
import { expect, test } from 'vitest';
import type { DesignPage } from '#content/compiled.ts';
import type { DesignAnswer, Finding } from '#optional/design/rules/answers.ts';
import type { FaultKind } from '#optional/design/rules/faults.ts';
import type { DesignModel, SettingValues } from '#optional/design/rules/model.ts';
import { parseFindingQuery, findingPath, resolveFinding } from '#optional/design/rules/paths.ts';
import {
  formatAnswerHeadline,
  describeAnswerCauses,
  formatAnswerBadge,
  describeFindingVerdict,
} from '#optional/design/screens/tool/finding-text.ts';
import { describeGains, describeSetbacks } from '#optional/design/screens/tool/alternative-text.ts';
import { stripMarkupExceptCode } from '#optional/design/screens/tool/strip-markup.ts';
import { fixedSetting } from '#optional/design/rules/model-settings.ts';
import { describeModelBasis } from '#optional/design/screens/tool/model-notes.tsx';
import { RecordLink } from '#optional/design/screens/tool/record-link.tsx';

const board = { nodes: [], messages: [] };
const buildFinding = (...faults: FaultKind[]): Finding => ({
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
/** Builds an answer from its finding with server faults only, its finding with a lost zone, and any other findings. */
const buildAnswer = (servers: Finding | null, zone: Finding | null = null, others: Finding[] = []): DesignAnswer => ({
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
  expect(describeFindingVerdict(buildFinding())).toBe('Yes, without any fault.');
  expect(describeFindingVerdict(buildFinding('crash', 'lostDisk', 'crash'))).toMatch(
    /^Yes.*three faults: two crashes and a lost disk/,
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

test('an answer with no finding states the search limit, and never hides what a lost zone can do', () => {
  const zoneAnswer = buildAnswer(null, buildFinding('lostZone', 'crash'));
  expect(formatAnswerBadge(buildAnswer(null))).toBe('Not found');
  expect(describeAnswerCauses(buildAnswer(null))).toBe('Searched with up to three faults.');
  expect(formatAnswerBadge(buildAnswer(buildFinding('crash', 'crash', 'crash'), buildFinding('lostZone')))).toBe(
    'Yes, 1 zone',
  );
  expect(
    describeAnswerCauses({
      ...buildAnswer(buildFinding('lostDisk', 'lostDisk')),
      pairs: [
        ['crash', 'lostDisk'],
        ['lostDisk', 'lostDisk'],
      ],
    }),
  ).toMatch(/^Two faults.*a crash and a lost disk.*two lost disks/);
  expect(describeAnswerCauses(zoneAnswer)).toBe('A lost zone and a crash.');
  expect(formatAnswerHeadline(zoneAnswer)).toMatch(/lost zone and one more fault/);
  expect(
    describeAnswerCauses(buildAnswer(buildFinding('crash'), buildFinding('lostZone'), [buildFinding('cut')])),
  ).toMatch(/crash.*partition.*lost zone/);
});

/** Builds an alternative that lists the change from `before` to `after` as both a gain and a setback. */
const buildAlternative = (before: DesignAnswer, after: DesignAnswer, criticalServers: string[] = []) => ({
  settings: {},
  gains: [{ question: question.id, scope: 'servers', before, after } as const],
  setbacks: [{ before, after, criticalServers }],
});

test('a change’s gain is one statement, with its assumptions and the faults that can still cause the harm', () => {
  const before = buildAnswer(buildFinding('crash'), null, [buildFinding('cut')]);
  const assumption = {
    text: 'A `FLUSHALL` needs no fault.',
    asLongAs: 'nobody sends `FLUSHALL`',
    fewestFaults: 0 as const,
  };
  const pageWithAssumption = { ...page, assumes: { lostWrite: [assumption] } };
  expect(
    describeGains(pageWithAssumption, buildAlternative(before, buildAnswer(null, buildFinding('lostZone')))),
  ).toMatch(
    /crash or a network partition.*as long as nobody sends `FLUSHALL`.*without any fault.*still happen with a lost zone/,
  );
  expect(describeGains(page, buildAlternative(before, buildAnswer(buildFinding('cut'))))).toMatch(
    /a crash can no longer.*model’s assumptions.*still happen with a network partition/,
  );
});

test('a change’s cost names the fault or the server that’s now enough to cause the harm', () => {
  const before = buildAnswer(buildFinding('crash'));
  const after = buildAnswer(buildFinding('crash'), null, [buildFinding('cut')]);
  expect(describeSetbacks(buildAlternative(before, after))).toMatch(/change, a network partition can/);
  expect(describeSetbacks(buildAlternative(before, before, ['B']))).toContain('a crash of B alone');
});

test('text for a review keeps its code spans and drops its citations', () => {
  expect(stripMarkupExceptCode('Run `a .` **first** [@docs], and wait [@faq].')).toBe('Run `a .` first, and wait.');
});

test('a run’s URL leads back to its finding', () => {
  const fullAnswer = buildAnswer(buildFinding('crash'), buildFinding('lostZone'), [buildFinding('cut')]);
  const resolveFaults = (findingId: Parameters<typeof findingPath>[2]) => {
    const { search } = new URL(
      findingPath(model, { model: 'store', settings: {}, ruledOut: [] }, findingId),
      'https://a.test',
    );
    return resolveFinding(fullAnswer, parseFindingQuery(search))?.faults;
  };
  expect(resolveFaults({ question: 'lostWrite', scope: 'servers' })).toEqual(['crash']);
  expect(resolveFaults({ question: 'lostWrite', scope: 'zone' })).toEqual(['lostZone']);
  expect(resolveFaults({ question: 'lostWrite', scope: 'servers', fault: 'cut' })).toEqual(['cut']);
  expect(resolveFaults({ question: 'lostWrite', scope: 'servers', fault: 'pause' })).toBeUndefined();
});

test('a model without recorded runs says what it’s based on', () => {
  expect(describeModelBasis(page)).toMatch(/documentation for Store 2, and wasn’t compared with real servers/);
  expect(describeModelBasis({ ...page, restsOn: 'protocols' })).toMatch(/based on the course’s protocols/);
});

// The recorded run has two copies and a crash. Any other settings or fault only make it similar.
test.each<[SettingValues, FaultKind, string]>([
  [{ copies: '2' }, 'crash', 'Seen on Redis 7.0'],
  [{ copies: '3' }, 'crash', 'A similar run on Redis 7.0'],
  [{ copies: '2' }, 'cut', 'A similar run on Redis 7.0'],
])('with the settings %o and a run with a %s, the recorded run is linked as “%s”', (settings, fault, linkText) => {
  const target = { question: 'lostWrite', scope: 'servers' } as const;
  const record = { ...target, id: 'run', system: 'Redis' as const, version: '7.0', settings: { copies: '2' } };
  const pageWithRecord = { ...page, records: [{ ...record, moves: ['"crash"'] }] };
  const html = render(
    <RecordLink
      design={{ model, page: pageWithRecord }}
      setUp={{ model: 'store', settings: { ...settings, later: 'no' }, ruledOut: [] }}
      findingId={target}
      finding={buildFinding(fault)}
    />,
  );
  expect(html).toBe(`<a href="/learn/records/run/">${linkText}</a>`);
});
