import { expect, test } from 'vitest';
import { compileFiles } from '#authoring/compile/compile.ts';
import { formatIssue } from '#authoring/issue.ts';
import { findAdvisoryWarnings } from '#authoring/lint/warnings.ts';
import type { DesignPages, OutagePages } from '#content/compiled.ts';
import type { DesignText, LegacyIncident } from '#content/simulations/design.ts';
import { parseFixture, designPath, lintFixtureAfter, validFixture } from '../fixture.ts';

const designFile = designPath('retry');
const validDesign: DesignText = {
  id: 'retry',
  title: 'A second ticket',
  summary: 'A passenger books again when the office does not answer.',
  version: 'The timetable of 1999',
  words: ['booking'],
  rules: ['The office sells a ticket for each request [@harbour-1999].'],
  leavesOut: ['The ferry never sinks.'],
  lessons: { twice: 'two-harbours' },
};
const lintDesign = (overrides: Partial<DesignText>) =>
  lintFixtureAfter(({ designs }) => designs.push({ ...validDesign, ...overrides }));

test('a valid design text has no issues', () => {
  expect(lintDesign({})).toEqual([]);
});

test('a model without advice, as in earlier courses, gets a warning', () => {
  expect(findAdvisoryWarnings(parseFixture({ ...validFixture(), designs: [validDesign] })).map(formatIssue)).toEqual([
    `${designFile}: advice: this model lists no changes, so its page has no other set-up to compare`,
  ]);
});

test('legacy advice about how a team operates gets a warning', () => {
  const cases = [{ when: {}, set: { restart: 'held' } }];
  const advice = [
    { id: 'hold', title: 'Hold it', against: ['lostData'], cases, why: '[@harbour-1999]', price: 'Slow.' },
  ];
  const course = parseFixture({ ...validFixture(), designs: [{ ...validDesign, id: 'redis', advice }] });
  expect(findAdvisoryWarnings(course).map(formatIssue)).toEqual([
    `${designPath('redis')}: advice[0].cases: a case that sets “restart” says how a team operates its servers, so it is never shown`,
  ]);
});

test('a design text must belong to a model in the catalog', () => {
  expect(lintDesign({ id: 'ferry' })).toEqual([
    `${designPath('ferry')}: id: there is no model in src/simulation/design/catalog.ts named ferry`,
  ]);
});

test('a rule must cite an existing source, and a linked lesson must exist', () => {
  expect(lintDesign({ rules: ['The office never closes.', 'It opens at six [@gossip].'] })).toEqual([
    `${designFile}: rules[1]: there is no source gossip`,
    `${designFile}: rules[0]: a rule cites its source, as in [@source-id]`,
  ]);
  expect(lintDesign({ lessons: { twice: 'three-harbours' } })).toEqual([
    `${designFile}: lessons.twice: there is no section three-harbours`,
  ]);
});

test('a compiled design has its sources and lesson URLs, and a course without designs has no designs file', () => {
  expect(compileFiles(parseFixture(validFixture())).has('optional/designs')).toBe(false);
  const files = compileFiles(parseFixture({ ...validFixture(), designs: [validDesign] }));
  const { designs, sources } = files.get('optional/designs') as DesignPages;
  expect(designs[0]?.lessons).toEqual({ twice: { path: '/learn/9.1/two-harbours/', title: 'Two harbours' } });
  expect(sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});

const incident: LegacyIncident = {
  id: 'two-tickets',
  title: 'Two tickets for one seat',
  summary: 'The office is slow to answer.',
  words: ['ticket'],
  story: ['A passenger booked again [@harbour-1999].'],
  question: 'doneTwice',
  faults: ['lostMessage'],
  reported: { retries: '1' },
  assumed: { key: 'none' },
  standIn: 'The office is the server.',
  ending: ['The passenger paid twice.'],
  changes: [{ change: 'Number each booking.', settings: { key: 'same' }, why: 'The office knows the number.' }],
  leavesOut: ['The ferry was late.'],
};

test.each<[Partial<LegacyIncident>, string]>([
  [
    { reported: { retries: '9' } },
    'id: the model refuses this: “9” isn’t available for “Retries” in this configuration.',
  ],
  [{ faults: ['lostDisk'] }, 'id: the model refuses this: This model has no fault “lostDisk”.'],
  [{ question: 'sinks' }, 'id: the model refuses this: This set-up has no question “sinks”.'],
  [
    { changes: [{ change: 'Add a sail.', settings: { sails: '2' }, why: 'It is faster.' }] },
    'changes[0]: the model refuses this: This model has no setting “sails”.',
  ],
  [{ assumed: { retries: '1' } }, 'assumed.retries: a setting is either reported or assumed'],
  [{ story: ['A passenger booked again.'] }, 'story: the story cites its report'],
])('an incident with %j is rejected', (overrides, issue) => {
  expect(lintDesign({ incidents: [{ ...incident, ...overrides }] })).toEqual([`${designFile}: incidents[0].${issue}`]);
});

test('two incidents can’t share an ID', () => {
  expect(lintDesign({ incidents: [incident, incident] })).toEqual([
    `${designFile}: incidents[1].id: another incident has the id two-tickets`,
  ]);
});

test('a legacy incident becomes an outage, and the solver decides which of its changes help', () => {
  const uselessChange = { change: 'Ask more often.', settings: { retries: '3' }, why: 'Each attempt books a seat.' };
  const incidents = [{ ...incident, changes: [...incident.changes, uselessChange] }];
  const files = compileFiles(parseFixture({ ...validFixture(), designs: [{ ...validDesign, incidents }] }));
  expect((files.get('optional/designs') as DesignPages).designs[0]?.outages).toMatchObject([{ id: 'two-tickets' }]);
  expect((files.get('optional/outages') as OutagePages).outages).toMatchObject([
    {
      moments: [
        { texts: incident.story },
        { texts: incident.ending },
        { question: { options: [{ text: 'Number each booking.', isRight: true }, { isRight: false }] } },
      ],
      model: { path: expect.stringMatching(/^\/design\/retry\/#.*retries=1/) },
    },
  ]);
});
