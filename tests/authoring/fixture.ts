import { failed } from '#base/result.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import type { Card } from '#content/questions/card.ts';
import type { SourceCase } from '#content/questions/case.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Course } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { Ledger, Tombstone } from '#content/ledger.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import type { Outage } from '#content/outages/outage.ts';
import type { Puzzle } from '#content/puzzles/puzzle.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { DesignText } from '#content/simulations/design.ts';
import type { ReferencePage } from '#content/reference/reference-page.ts';
import type { RunSimulation } from '#authoring/parse/expand-runs.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module, SourceQuestion, Track } from '#content/track.ts';
import { writeRunsByHand } from './hand-written-runs.ts';

/**
 * A one-module course that follows every rule. It's small, so that a test can introduce one error and see only that
 * error reported.
 */
export interface CourseFixture {
  track: Track;
  module: Module;
  section: Section;
  deeper: Section[];
  cards: Card[];
  items: Item[];
  drills: DrillFamilySummary[];
  concepts: Concept[];
  questions: SourceQuestion[];
  cases: SourceCase[];
  puzzles: Puzzle[];
  records: RecordedRun[];
  referencePages: ReferencePage[];
  designs: DesignText[];
  outages: Outage[];
  sources: Source[];
  tombstones: Tombstone[];
  released: Ledger;
}

export const fixtureFolder = 'content/ferries/';
export const puzzlePath = (name: string): string => `${fixtureFolder}puzzles/${name}.json`;
export const casePath = (name: string): string => `${fixtureFolder}cases/${name}.json`;
export const deeperPath = (name: string): string => `${fixtureFolder}modules/9.1/sections/${name}.json`;
export const referencePath = (name: string): string => `${fixtureFolder}reference/${name}.json`;
export const designPath = (name: string): string => `${fixtureFolder}designs/${name}.json`;
export const outageFilePath = (name: string): string => `${fixtureFolder}outages/${name}.json`;
export const recordPath = (name: string): string => `${fixtureFolder}records/${name}.json`;
export const fixturePaths = {
  track: `${fixtureFolder}track.json`,
  module: `${fixtureFolder}modules/9.1/module.json`,
  section: `${fixtureFolder}modules/9.1/sections/two-harbours.json`,
  cards: `${fixtureFolder}modules/9.1/cards/two-harbours.json`,
  items: `${fixtureFolder}modules/9.1/check/two-harbours.json`,
  concepts: `${fixtureFolder}concepts/crossing.json`,
  questions: `${fixtureFolder}questions.json`,
  sources: `${fixtureFolder}sources/books.json`,
  tombstones: `${fixtureFolder}tombstones.json`,
  released: `${fixtureFolder}released.json`,
};

/** The path of the folder that holds the questions for the module's check (its exam). */
export const checkFolder = `${fixtureFolder}modules/9.1/check/`;

/** Serialises the fixture to the JSON files that an author would write, without touching the disk. */
export function toContentFiles(fixture: CourseFixture): ContentFile[] {
  const moduleId = fixture.module.id;
  const contents: Record<keyof typeof fixturePaths, unknown> = {
    track: fixture.track,
    module: fixture.module,
    section: fixture.section,
    cards: { module: moduleId, cards: fixture.cards },
    items: { module: moduleId, items: fixture.items },
    concepts: { concepts: fixture.concepts },
    questions: { questions: fixture.questions },
    sources: { sources: fixture.sources },
    tombstones: { tombstones: fixture.tombstones },
    released: fixture.released,
  };
  const puzzleFiles = fixture.puzzles.map((puzzle) => [puzzlePath(puzzle.id), puzzle] as const);
  const caseFiles = fixture.cases.map((pair) => [casePath(pair.id), pair] as const);
  const deeperFiles = fixture.deeper.map((section) => [deeperPath(section.id), section] as const);
  const fixedFiles = Object.entries(contents).map(
    ([name, content]) => [fixturePaths[name as keyof typeof fixturePaths].replace('9.1', moduleId), content] as const,
  );
  const recordFiles = fixture.records.map((record) => [recordPath(record.id), record] as const);
  const referenceFiles = fixture.referencePages.map((page) => [referencePath(page.protocol), page] as const);
  const designFiles = fixture.designs.map((design) => [designPath(design.id), design] as const);
  const outageFiles = fixture.outages.map((outage) => [outageFilePath(outage.id), outage] as const);
  const drillPlacements = fixture.drills.map(({ title: _title, ...placement }) => placement);
  const drillFiles =
    drillPlacements.length > 0 ? [[`${fixtureFolder}drills.json`, { drills: drillPlacements }] as const] : [];
  return [
    ...fixedFiles,
    ...drillFiles,
    ...deeperFiles,
    ...caseFiles,
    ...puzzleFiles,
    ...recordFiles,
    ...referenceFiles,
    ...designFiles,
    ...outageFiles,
  ].map(([path, content]) => ({
    path,
    text: JSON.stringify(content, writeRunsByHand, 2),
  }));
}

/** The fixture has no simulated runs, so it doesn't need a working simulator. */
export const failingSimulator: RunSimulation = () => failed({ path: '', reason: 'there is no simulator here' });

/** Parses the fixture without linting it, and throws if it can't be parsed. */
export function parseFixture(fixture: CourseFixture): Course {
  const course = parseCourse(toContentFiles(fixture), failingSimulator, fixture.drills);
  if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
  return course.value;
}

/** Applies `editFixture` to a valid course, and returns the linter's issues as text, without their suggested fixes. */
export function lintFixtureAfter(editFixture: (fixture: CourseFixture) => void): string[] {
  const fixture = validFixture();
  editFixture(fixture);
  return lintCourse(parseFixture(fixture)).map((issue) => formatIssue({ ...issue, remedy: undefined }));
}

/** Places one of the real drill families in the fixture course. */
export const validDrillFamily = (): DrillFamilySummary => ({
  id: 'compare-vectors',
  title: 'Which logbook is newer?',
  module: '9.1',
  objective: 'keep-the-log',
  concept: 'crossing',
  teaches: 'two-harbours#letter-and-reply',
  cards: ['reply-is-lost'],
});

/** The text of a real design model. */
export const validDesign: DesignText = {
  id: 'retry',
  title: 'A second ticket',
  summary: 'A passenger books again when the office does not answer.',
  version: 'The timetable of 1999',
  words: ['booking'],
  rules: ['The office sells a ticket for each request [@harbour-1999].'],
  leavesOut: ['The ferry never sinks.'],
  lessons: { twice: 'two-harbours' },
};

/** A puzzle with a proof. */
export function validPuzzle(): Puzzle {
  return {
    id: 'both-ways-at-once',
    number: 1,
    title: 'Both ways at once',
    module: '9.1',
    concept: 'crossing',
    section: 'two-harbours',
    story: ['You are the tide.'],
    cards: ['ferry-needs-two'],
    rounds: [buildRound()],
  };
}

const buildRound = (): Puzzle['rounds'][number] => ({
  id: 'two-ferries',
  ask: 'Let two ferries meet [@harbour-1999].',
  parts: [{ text: '{ferries} have met', when: { atLeast: 2, of: 'ferries' } }],
  system: { protocol: 'ferries' },
  goal: { atLeast: 2, of: 'ferries' },
  prediction: {
    prompt: 'Can they?',
    options: [
      { id: 'they-can', text: 'They can', why: 'The water is wide enough.' },
      { id: 'they-cannot', text: 'They cannot', why: 'The water is wide enough.' },
    ],
    answer: 'they-can',
  },
  traps: [{ id: 'wait', text: 'Waiting brings nobody.', moves: ['wait'] }],
  hints: ['Think of a [crossing](concept:crossing).', 'Send both at the same time.'],
  explanation: ['They met in the middle.'],
  nearMiss: ['One ferry sails'],
  claim: {
    caption: 'One ferry has sailed, and met nobody.',
    rules: [
      { text: 'The harbour has one berth', why: 'A second ferry has to wait outside.' },
      { text: 'The ferries share a captain', why: 'Each ferry has its own captain.' },
      { text: 'The tide only runs one way', why: 'The tide turns twice a day.' },
    ],
  },
  truth: { kind: 'possible', par: 2, path: [0, 1], states: 9, traps: { wait: 3 } },
});

/** A run with four steps, in which the old leader is cut off. */
export function validRecord(): RecordedRun {
  return {
    id: 'harbour-cut-off',
    title: 'The harbour is cut off',
    system: 'etcd',
    version: '3.4.23',
    recorded: '2026-12-17',
    summary: 'A [crossing](concept:crossing) needs a majority [@harbour-1999].',
    words: ['split brain'],
    facts: [{ id: 'write', text: 'The lonely write timed out.' }],
    times: [{ id: 'election', text: 'Until there was a new leader', leastMs: 900, mostMs: 1410 }],
    steps: [
      { atMs: 0, who: 'client', at: 'old leader', command: 'etcdctl put x 1', output: ['OK'] },
      { atMs: 300, who: 'network', event: 'the old leader is cut off' },
      {
        atMs: 310,
        who: 'client',
        at: 'old leader',
        command: 'etcdctl put x 2 --command-timeout=4s',
        output: ['{"level":"warn"}', 'Error: context deadline exceeded'],
        marked: [1],
        says: 'It has *no majority*.',
      },
      { atMs: 5000, who: 'client', at: 'new leader', command: 'etcdctl get x', output: [] },
    ],
    tryIt: ['etcd', 'etcdctl put x 1'],
  };
}

/** The same run as `validRecord`, plus the messages between the servers. */
export const validRecordWithMessages = (): RecordedRun => ({
  ...validRecord(),
  messages: [
    {
      kind: 'RequestVote',
      atMs: 1200,
      from: 'new leader',
      to: 'third server',
      term: 3,
      lastLogIndex: 9,
      lastLogTerm: 2,
    },
    { kind: 'Vote', atMs: 1201, from: 'third server', to: 'new leader', term: 3, voteGranted: true },
  ],
});

/** Returns `count` words of meaningless text. */
export const fillerText = (count: number): string =>
  Array.from({ length: count }, (_, index) => (index % 2 === 0 ? 'tide' : 'wind')).join(' ');

export function getFixtureItem<Kind extends Item['kind']>(fixture: CourseFixture, kind: Kind): ItemOf<Kind> {
  const item = fixture.items.find((candidate): candidate is ItemOf<Kind> => candidate.kind === kind);
  if (item === undefined) throw new Error(`The fixture has no ${kind} item.`);
  return item;
}

/**
 * Returns a fresh copy of the fixture course, which a test can edit.
 *
 * Tests often refer to its 23 items by index: 0 to 15 are single-choice, followed by multiple-choice (16), ordering
 * (17), matching (18), numeric (19), cloze (20), hot-spot (21) and predict (22).
 */
export function validFixture(): CourseFixture {
  return {
    track: buildTrack(),
    module: buildModule(),
    section: buildSection(),
    deeper: [],
    cards: buildCards(),
    items: [...buildSingleChoiceItems(), ...buildOtherItems()],
    concepts: [
      {
        id: 'crossing',
        name: 'Crossing',
        isKey: true,
        module: '9.1',
        meaning: 'Going over water',
        explanation: [{ id: 'water-between', text: 'There is water between.' }],
        lookAlikes: [{ concept: 'bridge', difference: 'A bridge is dry.' }],
        aliases: ['passage'],
        sources: [],
      },
      {
        id: 'bridge',
        name: 'Bridge',
        isKey: false,
        module: '9.1',
        meaning: 'Going over water on foot',
        explanation: [],
        lookAlikes: [],
        below: 'crossing',
        aliases: [],
        sources: [],
      },
    ],
    questions: buildQuestions(),
    drills: [],
    cases: [],
    puzzles: [],
    records: [],
    referencePages: [],
    designs: [],
    outages: [],
    sources: [
      {
        id: 'harbour-1999',
        title: 'The Harbour Book!',
        author: 'A. Pilot',
        year: 1999,
        kind: 'book',
        checked: '2026-11-22',
        provenance: 'primary',
      },
    ],
    tombstones: [],
    released: {},
  };
}

const buildNamedEntry = (id: string) => ({ id, name: id, text: `What ${id} is.` });
const buildRun = (): NonNullable<Track['hook']>['run'] => ({
  nodes: [
    { id: 'north', name: 'North' },
    { id: 'south', name: 'South' },
  ],
  events: [
    { kind: 'message', at: 0, arrives: 4, from: 'north', to: 'south', label: 'letter', text: 'North sends a letter.' },
    { kind: 'local', at: 4, node: 'south', label: 'reads', text: 'South reads it.' },
    {
      kind: 'message',
      at: 5,
      arrives: 9,
      from: 'south',
      to: 'north',
      label: 'reply',
      isLost: true,
      text: 'South replies. The reply is lost.',
    },
  ],
});

function buildTrack(): Track {
  return {
    id: 'ferries',
    title: 'Ferries',
    subtitle: 'A small track',
    opening: ['Two harbours and a ferry.'],
    difficulties: [buildNamedEntry('fog'), buildNamedEntry('tide'), buildNamedEntry('wind'), buildNamedEntry('night')],
    exactly: ['Fog delays a third of all ferries, 120 a year [@harbour-1999].'],
    path: { start: 'START', modules: ['9.1'], end: 'END' },
    leadsTo: [{ ...buildNamedEntry('sailing'), isOnPath: true }],
    books: [{ source: 'harbour-1999', text: 'A good one.' }],
    papers: [{ source: 'harbour-1999', text: 'The same one.' }],
    recap: [buildNamedEntry('ships')],
    quote: { text: 'Ships are safe in harbour.', by: 'A. Pilot', source: 'harbour-1999' },
    hook: {
      prompt: 'Did the ferry arrive?',
      options: [
        { id: 'yes', text: 'Yes', why: 'You did not see it.' },
        { id: 'no', text: 'No', why: 'You did not see that either.' },
        { id: 'unknown', text: 'Nobody knows', why: 'There was fog.', isRight: true },
      ],
      run: buildRun(),
      outcome: 'There was fog.',
      startsAt: 'two-harbours',
    },
  };
}

const objectiveIds = ['name-the-harbour', 'read-the-tide', 'cross-in-fog', 'keep-the-log'];

function buildModule(): Module {
  return {
    id: '9.1',
    title: 'Crossing',
    hue: 'teal',
    status: 'complete',
    minutes: { least: 2, most: 3 },
    summary: 'How to cross.',
    topics: ['water'],
    covers: [{ id: 'water', name: 'Water' }],
    objectives: objectiveIds.map((id) => ({ id, text: 'Say what it is.' })),
    sections: ['two-harbours'],
    openingCase: { title: 'A ferry in fog', text: ['A ferry waited for the fog to lift [@harbour-1999].'] },
    mistakes: [{ id: 'fog-is-rare', said: 'Fog is rare.', instead: 'Fog is common.' }],
    didYouKnow: [{ id: 'fog-horns', text: 'Fog horns carry far [@harbour-1999].' }],
    takeaways: [{ id: 'wait', text: 'Wait for the fog to lift.' }],
    furtherReading: [{ source: 'harbour-1999', text: 'More on fog.' }],
    questions: ['what-if-fog'],
  };
}

function buildSection(): Section {
  return {
    id: 'two-harbours',
    module: '9.1',
    title: 'Two harbours',
    covers: ['water'],
    objectives: [...objectiveIds],
    concepts: ['crossing'],
    guess: {
      prompt: 'How many harbours does a ferry need?',
      options: [
        { id: 'one', text: 'One', why: 'It has to land somewhere.' },
        { id: 'two', text: 'Two', why: 'One at each end.', isRight: true },
      ],
      answeredBy: 'two-are-enough',
    },
    screens: [
      {
        id: 'at-the-quay',
        title: 'At the quay',
        blocks: [
          { kind: 'paragraph', id: 'two-are-enough', text: 'A [crossing](concept:crossing) needs **two** harbours.' },
          {
            kind: 'figure',
            id: 'letter-and-reply',
            title: 'A letter',
            ...buildRun(),
            shownBefore: 1,
            prediction: {
              prompt: 'Who hears of it?',
              options: [
                { id: 'north', text: 'North', why: 'It hears nothing.' },
                { id: 'south', text: 'South', why: 'It has the letter.' },
              ],
              answer: 'south',
            },
            outcome: 'South knows, North does not.',
            sources: ['harbour-1999'],
          },
        ],
      },
      {
        id: 'on-the-water',
        title: 'On the water',
        blocks: [
          { kind: 'paragraph', id: 'long-way', text: fillerText(100) },
          {
            kind: 'incident',
            id: 'fog-of-march',
            title: 'The fog of March',
            text: 'A ferry waited for a day [@harbour-1999].',
          },
          { kind: 'list', id: 'what-to-watch', items: ['The tide', 'The wind'] },
          {
            kind: 'table',
            id: 'depths',
            head: ['Where', 'Depth [@harbour-1999]'],
            rows: [
              ['Harbour', '12 m'],
              ['Sea', '300 m'],
            ],
          },
        ],
      },
    ],
    recall: ['ferry-needs-two', 'reply-is-lost'],
    ask: { question: 'what-if-fog', text: 'Who waits in your harbour?' },
  };
}

function buildCards(): Card[] {
  return [
    {
      id: 'ferry-needs-two',
      concept: 'crossing',
      paragraph: 'two-harbours#two-are-enough',
      sources: [],
      angle: 'definition',
      prompt: 'A crossing needs {{two}} harbours.',
    },
    {
      id: 'reply-is-lost',
      concept: 'crossing',
      paragraph: 'two-harbours#letter-and-reply',
      sources: ['harbour-1999'],
      angle: 'case',
      prompt: 'North hears nothing. What was lost?',
      answer: 'The letter or the reply.',
    },
    {
      id: 'water-is-between',
      concept: 'crossing',
      paragraph: 'concept/crossing#water-between',
      sources: [],
      angle: 'why',
      prompt: 'Why is there a ferry?',
      answer: 'Because there is water between.',
    },
  ];
}

function buildQuestions(): SourceQuestion[] {
  const ids = ['what-if-fog', 'what-if-night', 'what-if-storm', 'what-if-ice', 'what-if-strike', 'what-if-sunday'];
  return ids.map((id) => ({
    id,
    text: `${id}?`,
    why: 'It may be so.',
    examples: ['One.', 'Another.'],
    traps: ['It will pass.'],
    links: [{ to: 'two-harbours', text: 'Two harbours' }],
    concepts: ['crossing'],
  }));
}

const ferryNames = [
  'Aurora',
  'Borealis',
  'Calypso',
  'Dorado',
  'Electra',
  'Fortuna',
  'Galatea',
  'Hesperus',
  'Iolanthe',
  'Juno',
  'Kestrel',
  'Lorelei',
  'Minerva',
  'Nautilus',
  'Orion',
  'Perseus',
];

/** Returns four items for each objective. The first option is correct, and is neither the longest nor the shortest. */
function buildSingleChoiceItems(): Item[] {
  return ferryNames.map((ferry, index) => ({
    kind: 'single' as const,
    ...buildItemBase(
      `what-${ferry.toLowerCase()}-does`,
      `Captain of ${ferry}: which order?`,
      objectiveIds[index % 4] ?? '',
    ),
    options: [
      { id: 'ahead', text: 'Engines ahead now', why: 'Right, the quay is free.', isRight: true },
      { id: 'astern', text: 'Engines astern now', why: 'The misconception is haste.' },
      { id: 'anchor', text: 'Anchors out now', why: 'The misconception is fear.' },
    ],
  }));
}

const buildItemBase = (id: string, prompt: string, objective = 'cross-in-fog') =>
  ({
    id,
    objective,
    concept: 'crossing',
    card: 'ferry-needs-two',
    teaches: 'two-harbours#two-are-enough',
    style: 'scenario',
    prompt,
  }) as const;

const buildOption = (id: string, isRight = false) => ({
  id,
  text: `Option ${id}`,
  why: 'Because it is so.',
  ...(isRight && { isRight }),
});

/** Returns one item of each remaining kind. */
function buildOtherItems(): Item[] {
  return [
    {
      kind: 'multiple',
      ...buildItemBase('which-two-lights', 'Which two lights does a buoy show?'),
      options: [buildOption('red', true), buildOption('green', true), buildOption('mauve'), buildOption('brown')],
    },
    {
      kind: 'ordering',
      ...buildItemBase('steps-of-mooring', 'Order the steps of mooring.'),
      steps: [buildOption('bow'), buildOption('stern'), buildOption('gangway')],
    },
    {
      kind: 'matching',
      ...buildItemBase('flags-and-words', 'Match flags with meanings.'),
      pairs: ['alfa', 'bravo', 'charlie'].map((id) => ({
        id,
        left: id,
        right: `means ${id}`,
        why: 'The code says so.',
      })),
    },
    {
      kind: 'numeric',
      ...buildItemBase('knots-to-go', 'Compute the speed of the current.'),
      answer: 4,
      tolerance: 0.5,
      unit: 'knots',
      why: 'It is eight halved.',
      traps: [{ value: 8, why: 'That was not halved.' }],
    },
    {
      kind: 'cloze',
      ...buildItemBase('sides-of-a-ship', 'Facing forward, port is {{left-side}}.'),
      blanks: [{ id: 'left-side', options: [buildOption('left', true), buildOption('right')] }],
    },
    {
      kind: 'hot-spot',
      ...buildItemBase('where-it-was-lost', 'Point at the loss of the reply.'),
      run: buildRun(),
      spots: [
        { ...buildOption('sent'), node: 'north', at: 0 },
        { ...buildOption('read'), node: 'south', at: 4 },
        { ...buildOption('lost', true), node: 'north', at: 9 },
      ],
    },
    {
      kind: 'predict',
      ...buildItemBase('after-the-letter', 'The letter has left. Predict what follows.'),
      run: buildRun(),
      shownBefore: 1,
      options: [buildOption('silence'), buildOption('reply', true), buildOption('return')],
    },
  ];
}

/** Adds the deeper section `in-the-fog`, with two cards and two questions of its own. */
export function addDeeperSection(fixture: CourseFixture): void {
  const id = 'in-the-fog';
  const [card] = fixture.cards;
  const [, item] = fixture.items;
  if (card === undefined || item?.kind !== 'single') {
    throw new Error('The fixture has no card or no question to copy.');
  }
  fixture.module.deeper = [id];
  fixture.deeper.push({ ...buildSection(), id, title: 'In the fog', recall: ['fog-hides', 'fog-lifts'] });
  const paragraph = `${id}#two-are-enough`;
  fixture.cards.push(
    { ...card, id: 'fog-hides', paragraph, prompt: 'Fog hides the {{harbour}}.' },
    { ...card, id: 'fog-lifts', paragraph, prompt: 'Fog lifts at {{noon}}.' },
  );
  fixture.items.push(
    { ...item, id: 'who-hears-the-horn', card: 'fog-hides', teaches: paragraph, prompt: 'Who can hear a horn?' },
    { ...item, id: 'what-radar-shows', card: 'fog-lifts', teaches: paragraph, prompt: 'What appears on radar?' },
  );
}

/**
 * Gives the first single-choice item a twin (a variant with one changed fact), and returns the original item. The
 * twin's ID is `same-in-fog`, and its second option is correct.
 */
export function addTwin(fixture: CourseFixture, twinOverrides: object = {}): ItemOf<'single'> {
  const item = getFixtureItem(fixture, 'single');
  const whys = Object.fromEntries(item.options.map(({ id }) => [id, `In the fog, ${id} has its own reason.`]));
  const changedFact = { id: 'same-in-fog', fact: 'The day is clear.', instead: 'There is fog.' };
  return Object.assign(item, {
    prompt: `The day is clear. ${item.prompt}`,
    idea: 'The weather decides the order',
    twin: { ...changedFact, right: item.options[1]?.id, whys, ...twinOverrides },
  });
}
