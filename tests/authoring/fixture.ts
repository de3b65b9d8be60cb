import { failed } from '#base/result.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import type { Card } from '#content/questions/card.ts';
import type { DrillFamilySummary } from '#content/compiled.ts';
import type { Course } from '#authoring/course.ts';
import { formatIssue } from '#authoring/issue.ts';
import type { Item, ItemOf } from '#content/questions/item.ts';
import type { Ledger, Tombstone } from '#content/ledger.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { ContentFile } from '#authoring/parse/parse-json.ts';
import type { OutageFile } from '#authoring/legacy-formats/outage-file.ts';
import type { Puzzle } from '#content/puzzles/puzzle.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import type { DesignText } from '#content/simulations/design.ts';
import type { ReferencePage } from '#content/reference/reference-page.ts';
import type { RunSimulation } from '#authoring/parse/expand-runs.ts';
import type { Section } from '#content/lessons/section.ts';
import type { Concept } from '#content/reference/concept.ts';
import type { Source } from '#content/reference/source.ts';
import type { Module, SourceQuestion, Track } from '#content/track.ts';

/**
 * A course with one module that follows every rule. It is small, so that a test can plant one error and see it alone.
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
  puzzles: Puzzle[];
  records: RecordedRun[];
  referencePages: ReferencePage[];
  designs: DesignText[];
  outages: OutageFile[];
  sources: Source[];
  tombstones: Tombstone[];
  released: Ledger;
}

export const fixtureFolder = 'content/ferries/';
export const puzzlePath = (name: string): string => `${fixtureFolder}puzzles/${name}.json`;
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

export const checkFolder = `${fixtureFolder}modules/9.1/check/`;

export function toContentFiles(fixture: CourseFixture): ContentFile[] {
  const module = fixture.module.id;
  const contents: Record<keyof typeof fixturePaths, unknown> = {
    track: fixture.track,
    module: fixture.module,
    section: fixture.section,
    cards: { module, cards: fixture.cards },
    items: { module, items: fixture.items },
    concepts: { concepts: fixture.concepts },
    questions: { questions: fixture.questions },
    sources: { sources: fixture.sources },
    tombstones: { tombstones: fixture.tombstones },
    released: fixture.released,
  };
  const puzzles = fixture.puzzles.map((puzzle) => [puzzlePath(puzzle.id), puzzle] as const);
  const deeper = fixture.deeper.map((section) => [deeperPath(section.id), section] as const);
  const files = Object.entries(contents).map(
    ([name, content]) => [fixturePaths[name as keyof typeof fixturePaths].replace('9.1', module), content] as const,
  );
  const records = fixture.records.map((record) => [recordPath(record.id), record] as const);
  const reference = fixture.referencePages.map((page) => [referencePath(page.protocol), page] as const);
  const designs = fixture.designs.map((design) => [designPath(design.id), design] as const);
  const outages = fixture.outages.map((outage) => [outageFilePath(outage.id), outage] as const);
  const placed = fixture.drills.map(({ title: _title, ...place }) => place);
  const drills = placed.length > 0 ? [[`${fixtureFolder}drills.json`, { drills: placed }] as const] : [];
  return [...files, ...drills, ...deeper, ...puzzles, ...records, ...reference, ...designs, ...outages].map(
    ([path, content]) => ({
      path,
      text: JSON.stringify(content, null, 2),
    }),
  );
}

/** No run in the fixture is simulated. */
export const failingSimulator: RunSimulation = () => failed({ path: '', reason: 'there is no simulator here' });

export function parseFixture(fixture: CourseFixture): Course {
  const course = parseCourse(toContentFiles(fixture), failingSimulator, fixture.drills);
  if (!course.ok) throw new Error(course.error.map(formatIssue).join('\n'));
  return course.value;
}

/** The issues that the linter reports after a test has planted an error, as lines without their remedies. */
export function lintFixtureAfter(plant: (fixture: CourseFixture) => void): string[] {
  const fixture = validFixture();
  plant(fixture);
  return lintCourse(parseFixture(fixture)).map((issue) => formatIssue({ ...issue, remedy: undefined }));
}

/** Gives a real family of drills a place in this course. */
export const validDrillFamily = (): DrillFamilySummary => ({
  id: 'compare-vectors',
  title: 'Which logbook is newer?',
  module: '9.1',
  objective: 'keep-the-log',
  concept: 'crossing',
  teaches: 'two-harbours#letter-and-reply',
  cards: ['reply-is-lost'],
});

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
    rounds: [soundRound()],
  };
}

const soundRound = (): Puzzle['rounds'][number] => ({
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
  reasons: [
    { text: 'The harbour has one berth.', why: 'A second ferry has to wait outside.' },
    { text: 'The ferries share a captain.', why: 'Each ferry has its own captain.' },
    { text: 'The tide only runs one way.', why: 'The tide turns twice a day.' },
    { text: 'The water is too narrow for two.', why: 'Two ferries fit side by side.' },
  ],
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

/** The same run with the messages between the servers. */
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

/** A text of `count` words without any meaning. */
export const fillerText = (count: number): string =>
  Array.from({ length: count }, (_, index) => (index % 2 === 0 ? 'tide' : 'wind')).join(' ');

export function getFixtureItem<Kind extends Item['kind']>(fixture: CourseFixture, kind: Kind): ItemOf<Kind> {
  const found = fixture.items.find((each): each is ItemOf<Kind> => each.kind === kind);
  if (found === undefined) throw new Error(`The fixture has no ${kind} item.`);
  return found;
}

export function validFixture(): CourseFixture {
  return {
    track: soundTrack(),
    module: soundModule(),
    section: soundSection(),
    deeper: [],
    cards: soundCards(),
    items: [...singles(), ...otherKinds()],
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
    questions: soundQuestions(),
    drills: [],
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

const named = (id: string) => ({ id, name: id, text: `What ${id} is.` });
const run = (): NonNullable<Track['hook']>['run'] => ({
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

function soundTrack(): Track {
  return {
    id: 'ferries',
    title: 'Ferries',
    subtitle: 'A small track',
    opening: ['Two harbours and a ferry.'],
    difficulties: [named('fog'), named('tide'), named('wind'), named('night')],
    exactly: ['Fog delays a third of all ferries, 120 a year [@harbour-1999].'],
    path: { start: 'START', modules: ['9.1'], end: 'END' },
    leadsTo: [{ ...named('sailing'), isOnPath: true }],
    books: [{ source: 'harbour-1999', text: 'A good one.' }],
    papers: [{ source: 'harbour-1999', text: 'The same one.' }],
    recap: [named('ships')],
    quote: { text: 'Ships are safe in harbour.', by: 'A. Pilot', source: 'harbour-1999' },
    hook: {
      prompt: 'Did the ferry arrive?',
      options: [
        { id: 'yes', text: 'Yes', why: 'You did not see it.' },
        { id: 'no', text: 'No', why: 'You did not see that either.' },
        { id: 'unknown', text: 'Nobody knows', why: 'There was fog.', isRight: true },
      ],
      run: run(),
      outcome: 'There was fog.',
      startsAt: 'two-harbours',
    },
  };
}

const objectives = ['name-the-harbour', 'read-the-tide', 'cross-in-fog', 'keep-the-log'];

function soundModule(): Module {
  return {
    id: '9.1',
    title: 'Crossing',
    hue: 'teal',
    status: 'complete',
    minutes: { least: 2, most: 3 },
    summary: 'How to cross.',
    topics: ['water'],
    covers: [{ id: 'water', name: 'Water' }],
    objectives: objectives.map((id) => ({ id, text: 'Say what it is.' })),
    sections: ['two-harbours'],
    openingCase: { title: 'A ferry in fog', text: ['A ferry waited for the fog to lift [@harbour-1999].'] },
    mistakes: [{ id: 'fog-is-rare', said: 'Fog is rare.', instead: 'Fog is common.' }],
    didYouKnow: [{ id: 'fog-horns', text: 'Fog horns carry far [@harbour-1999].' }],
    takeaways: [{ id: 'wait', text: 'Wait for the fog to lift.' }],
    furtherReading: [{ source: 'harbour-1999', text: 'More on fog.' }],
    questions: ['what-if-fog'],
  };
}

function soundSection(): Section {
  return {
    id: 'two-harbours',
    module: '9.1',
    title: 'Two harbours',
    covers: ['water'],
    objectives: [...objectives],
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
            ...run(),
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

function soundCards(): Card[] {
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

function soundQuestions(): SourceQuestion[] {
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

const ferries = [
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

/** Four items for each objective. The right option is neither the longest nor the shortest. */
function singles(): Item[] {
  return ferries.map((ferry, index) => ({
    kind: 'single' as const,
    ...itemBase(`what-${ferry.toLowerCase()}-does`, `Captain of ${ferry}: which order?`, objectives[index % 4] ?? ''),
    options: [
      { id: 'ahead', text: 'Engines ahead now', why: 'Right, the quay is free.', isRight: true },
      { id: 'astern', text: 'Engines astern now', why: 'The misconception is haste.' },
      { id: 'anchor', text: 'Anchors out now', why: 'The misconception is fear.' },
    ],
  }));
}

const itemBase = (id: string, prompt: string, objective = 'cross-in-fog') =>
  ({
    id,
    objective,
    concept: 'crossing',
    card: 'ferry-needs-two',
    teaches: 'two-harbours#two-are-enough',
    style: 'scenario',
    prompt,
  }) as const;

const option = (id: string, isRight = false) => ({
  id,
  text: `Option ${id}`,
  why: 'Because it is so.',
  ...(isRight && { isRight }),
});

function otherKinds(): Item[] {
  return [
    {
      kind: 'multiple',
      ...itemBase('which-two-lights', 'Which two lights does a buoy show?'),
      options: [option('red', true), option('green', true), option('mauve'), option('brown')],
    },
    {
      kind: 'ordering',
      ...itemBase('steps-of-mooring', 'Order the steps of mooring.'),
      steps: [option('bow'), option('stern'), option('gangway')],
    },
    {
      kind: 'matching',
      ...itemBase('flags-and-words', 'Match flags with meanings.'),
      pairs: ['alfa', 'bravo', 'charlie'].map((id) => ({
        id,
        left: id,
        right: `means ${id}`,
        why: 'The code says so.',
      })),
    },
    {
      kind: 'numeric',
      ...itemBase('knots-to-go', 'Compute the speed of the current.'),
      answer: 4,
      tolerance: 0.5,
      unit: 'knots',
      why: 'It is eight halved.',
      traps: [{ value: 8, why: 'That was not halved.' }],
    },
    {
      kind: 'cloze',
      ...itemBase('sides-of-a-ship', 'Facing forward, port is {{left-side}}.'),
      blanks: [{ id: 'left-side', options: [option('left', true), option('right')] }],
    },
    {
      kind: 'hot-spot',
      ...itemBase('where-it-was-lost', 'Point at the loss of the reply.'),
      run: run(),
      spots: [
        { ...option('sent'), node: 'north', at: 0 },
        { ...option('read'), node: 'south', at: 4 },
        { ...option('lost', true), node: 'north', at: 9 },
      ],
    },
    {
      kind: 'predict',
      ...itemBase('after-the-letter', 'The letter has left. Predict what follows.'),
      run: run(),
      shownBefore: 1,
      options: [option('silence'), option('reply', true), option('return')],
    },
  ];
}

/** Adds the deeper section `in-the-fog`, with two cards and two questions of its own. */
export function addDeeperSection(fixture: CourseFixture): void {
  const id = 'in-the-fog';
  const [card] = fixture.cards;
  const [, asked] = fixture.items;
  if (card === undefined || asked?.kind !== 'single') {
    throw new Error('The fixture has no card or no question to copy.');
  }
  fixture.module.deeper = [id];
  fixture.deeper.push({ ...soundSection(), id, title: 'In the fog', recall: ['fog-hides', 'fog-lifts'] });
  const paragraph = `${id}#two-are-enough`;
  fixture.cards.push(
    { ...card, id: 'fog-hides', paragraph, prompt: 'Fog hides the {{harbour}}.' },
    { ...card, id: 'fog-lifts', paragraph, prompt: 'Fog lifts at {{noon}}.' },
  );
  fixture.items.push(
    { ...asked, id: 'who-hears-the-horn', card: 'fog-hides', teaches: paragraph, prompt: 'Who can hear a horn?' },
    { ...asked, id: 'what-radar-shows', card: 'fog-lifts', teaches: paragraph, prompt: 'What appears on radar?' },
  );
}

/** Gives the first question with one right option a twin in which its second option is right, and returns that question. */
export function addTwin(fixture: CourseFixture, twin: object = {}): ItemOf<'single'> {
  const first = getFixtureItem(fixture, 'single');
  const whys = Object.fromEntries(first.options.map(({ id }) => [id, `In the fog, ${id} has its own reason.`]));
  const changed = { id: 'same-in-fog', fact: 'The day is clear.', instead: 'There is fog.' };
  return Object.assign(first, {
    prompt: `The day is clear. ${first.prompt}`,
    idea: 'The weather decides the order',
    twin: { ...changed, right: first.options[1]?.id, whys, ...twin },
  });
}
