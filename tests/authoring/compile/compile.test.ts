import { expect, test } from 'vitest';
import type {
  CheckBank,
  Deck,
  DeeperContent,
  ModuleContent,
  PuzzlePages,
  QuestionPages,
  SearchFile,
  TrackIndex,
} from '#content/compiled.ts';
import { compileFiles } from '#authoring/compile/compile.ts';
import { shuffleCourseOptions } from '#authoring/compile/option-order.ts';
import {
  parseFixture,
  addDeeperSection,
  validFixture,
  validPuzzle,
  validRecord,
  type CourseFixture,
} from '../fixture.ts';

/** Compiles the fixture course after applying `editFixture`, and returns one of the output files. */
function compileFile<Content>(
  fileName: string,
  editFixture: (fixture: CourseFixture) => void = () => undefined,
): Content {
  const fixture = validFixture();
  editFixture(fixture);
  return compileFiles(parseFixture(fixture)).get(fileName) as Content;
}

test('a course is compiled into one file for each kind of screen', () => {
  expect([...compileFiles(parseFixture(validFixture())).keys()]).toEqual([
    'track',
    'quizzes',
    'front',
    'module-9.1',
    'cards',
    'card-figures',
    'check-9.1',
    'concepts',
    'questions',
    'what-ifs',
    'reference',
    'drawings',
    'search',
    'stored-ids',
    'optional/records',
  ]);
});

test('puzzles have an index, plus one file per module with the sources and definitions that they use', () => {
  const fixture = validFixture();
  fixture.puzzles.push(validPuzzle());
  const files = compileFiles(parseFixture(fixture));
  expect([...files.keys()].filter((name) => name.startsWith('puzzles'))).toEqual(['puzzles', 'puzzles-9.1']);
  expect(files.get('puzzles')).toMatchObject({
    puzzles: [{ id: 'both-ways-at-once', number: 1, rounds: [{ id: 'two-ferries' }] }],
  });
  const pages = files.get('puzzles-9.1') as PuzzlePages;
  expect(pages.puzzles).toEqual(shuffleCourseOptions(parseFixture(fixture)).puzzles.map(({ value }) => value));
  expect(pages.meanings).toEqual({ crossing: 'Going over water' });
  expect(pages.sources.map(({ id }) => id)).toEqual(['harbour-1999']);
});

test('a round without a proof is left out, and so is a puzzle without any rounds', () => {
  const fixture = validFixture();
  const puzzle = validPuzzle();
  delete puzzle.rounds[0]?.truth;
  fixture.puzzles.push(puzzle);
  expect(compileFiles(parseFixture(fixture)).has('puzzles')).toBe(false);
});

test('deeper sections go in their own file, which devices cache last, and are left out of the check', () => {
  const deeper = compileFile<DeeperContent>('optional/deeper-9.1', addDeeperSection);
  expect(deeper.sections.map(({ id }) => id)).toEqual(['in-the-fog']);
  expect(deeper.recallCards.map(({ id }) => id)).toEqual(['fog-hides', 'fog-lifts']);
  expect(deeper.bank.items.map(({ id }) => id)).toEqual(['who-hears-the-horn', 'what-radar-shows']);
  expect(deeper.sources.map(({ id }) => id)).toEqual(['harbour-1999']);
  expect(compileFile('check-9.1', addDeeperSection)).toEqual(compileFile('check-9.1'));

  const { summary, sections } = compileFile<ModuleContent>('module-9.1', addDeeperSection);
  expect(sections.map(({ id }) => id)).toEqual(['two-harbours']);
  expect(summary.deeper).toMatchObject([{ id: 'in-the-fog', title: 'In the fog', cards: 2 }]);
  expect({ ...summary, deeper: [] }).toEqual(compileFile<ModuleContent>('module-9.1').summary);
});

test('recorded runs go in their own file, which lists where the course explains them', () => {
  const fixture = validFixture();
  const { id, title, system, version, recorded } = validRecord();
  fixture.records.push(validRecord());
  fixture.section.screens[1]?.blocks.push({ kind: 'record', id });
  Object.assign(fixture.concepts[1] ?? {}, { records: [id] });
  const files = compileFiles(parseFixture(fixture));
  expect(files.get('optional/records')).toMatchObject({
    records: [
      {
        id,
        places: [
          { path: `/learn/9.1/two-harbours/#${id}`, title: 'Two harbours' },
          { path: '/concepts/bridge/', title: 'Bridge' },
        ],
      },
    ],
    meanings: { crossing: 'Going over water' },
    sources: [{ id: 'harbour-1999' }],
  });
  // The summary shown in a link to the run is in the core files, because the runs themselves are downloaded later.
  const summary = { id, title, system, version, recorded };
  expect(files.get('module-9.1')).toMatchObject({ records: [summary] });
  expect(files.get('concepts')).toMatchObject({ records: [summary] });
});

test('search finds a recorded run by its error messages and by terms that people use at work', () => {
  const { entries } = compileFile<SearchFile>('search', (fixture) => fixture.records.push(validRecord()));
  const record = entries.find(({ kind }) => kind === 'record');
  const words = `${record?.words} ${record?.keywords?.join(' ')}`.split(' ');
  expect(words).toEqual(expect.arrayContaining(['deadline', 'exceeded', 'split', 'brain']));
  expect(entries.map(({ path }) => path)).toContain('/learn/records/');
});

test('a module without items has no check file', () => {
  const fixture = validFixture();
  fixture.items = [];
  expect(compileFiles(parseFixture(fixture)).has('check-9.1')).toBe(false);
});

test('the track index summarises its modules and sections', () => {
  const index = compileFile<TrackIndex>('track');
  expect(index).toMatchObject({ minutes: 2, keyConcepts: [{ id: 'crossing', name: 'Crossing', module: '9.1' }] });
  expect(index.modules[0]).toMatchObject({
    minutes: 2,
    checkItemCount: 23,
    keyConcepts: ['crossing'],
    sections: [{ id: 'two-harbours', minutes: 2, steps: 3, isText: true, cards: 3 }],
  });
});

test('a module’s file has its recall cards, the sources that it cites and the definitions that it links to', () => {
  const content = compileFile<ModuleContent>('module-9.1');
  expect(content.recallCards.map((card) => card.id)).toEqual(['ferry-needs-two', 'reply-is-lost']);
  expect(content.sources.map((source) => source.id)).toEqual(['harbour-1999']);
  expect(content.meanings).toEqual({ crossing: 'Going over water' });
});

test('cards are sorted in teaching order, regardless of their order in the source', () => {
  const deck = compileFile<Deck>('cards', (fixture) => fixture.cards.reverse());
  expect(deck.cards.map((card) => [card.id, card.section])).toEqual([
    ['ferry-needs-two', 'two-harbours'],
    ['reply-is-lost', 'two-harbours'],
    ['water-is-between', 'two-harbours'],
  ]);
});

test('a card belongs to the section that teaches it, or to its concept’s first section if only the concept page does', () => {
  const course = parseFixture(validFixture());
  const [module] = course.modules;
  const [section] = module?.sections ?? [];
  if (!module || !section) throw new Error('The fixture has a section.');
  const buildSection = (id: string, ...concepts: string[]) => ({
    ...section,
    value: { ...section.value, id, concepts },
  });
  const sections = [
    buildSection('before', 'bridge'),
    buildSection('first', 'crossing'),
    buildSection('two-harbours', 'crossing'),
  ];
  const deck = compileFiles({ ...course, modules: [{ ...module, sections }] }).get('cards') as Deck;
  expect(deck.cards.map((card) => [card.id, card.section])).toEqual([
    ['ferry-needs-two', 'two-harbours'],
    ['reply-is-lost', 'two-harbours'],
    ['water-is-between', 'first'],
  ]);
});

test('each pair of look-alikes is listed once', () => {
  const deck = compileFile<Deck>('cards', (fixture) =>
    fixture.concepts[1]?.lookAlikes.push({ concept: 'crossing', difference: 'A crossing is wet.' }),
  );
  expect(deck.lookAlikes).toEqual([['bridge', 'crossing']]);
});

test('the deck lists tombstones for cards only', () => {
  const deck = compileFile<Deck>('cards', (fixture) => {
    fixture.tombstones = [
      { id: 'old-card', kind: 'card', reason: 'Wrong.' },
      { id: 'old-item', kind: 'item', reason: 'Wrong.' },
    ];
  });
  expect(deck.tombstones).toMatchObject([{ id: 'old-card' }]);
});

test('a bank has the major revisions of its cards, and the titles of the sections that teach its items', () => {
  const bank = compileFile<CheckBank>('check-9.1', (fixture) =>
    Object.assign(fixture.cards[0] ?? {}, { rev: '3.1', revReason: 'It was wrong.' }),
  );
  expect(bank.cardMajors).toEqual({ 'ferry-needs-two': 3 });
  expect(bank.places).toEqual({ 'two-harbours#two-are-enough': 'Two harbours' });
  expect(bank.concepts).toEqual({ crossing: 'Crossing' });
});

test('the questions file has the title of everything that the questions link to', () => {
  expect(compileFile<QuestionPages>('questions').titles).toEqual({
    'two-harbours': 'Two harbours',
    crossing: 'Crossing',
  });
});

test('search finds sections by their headings and concepts by their aliases', () => {
  const { entries } = compileFile<SearchFile>('search');
  expect(entries.find((entry) => entry.kind === 'section')).toMatchObject({
    path: '/learn/9.1/two-harbours/',
    keywords: expect.arrayContaining(['At the quay']),
  });
  expect(entries.find((entry) => entry.title === 'Crossing' && entry.kind === 'concept')).toMatchObject({
    path: '/concepts/crossing/',
    keywords: ['passage'],
  });
});

test('the `$schema` key, which only editors need, is not compiled', () => {
  const moduleContent = compileFile<ModuleContent>('module-9.1', (fixture) =>
    Object.assign(fixture.section, { $schema: '../x.json' }),
  );
  expect(JSON.stringify(moduleContent)).not.toContain('$schema');
});

test('a draft with broken references still compiles', () => {
  const fixture = validFixture();
  Object.assign(fixture.items[0] ?? {}, { teaches: 'nowhere#at-all', card: 'no-such-card' });
  Object.assign(fixture.cards[0] ?? {}, { paragraph: 'nowhere#at-all' });
  // These are the same 15 files that the first test lists.
  expect(compileFiles(parseFixture(fixture)).size).toBe(15);
});
