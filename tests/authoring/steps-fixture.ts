/** Converts the fixture's section to steps, with at least one step of each kind. */
import type { StepAction, StepActionOf, Step } from '#content/lessons/step.ts';
import { lintFixtureAfter, fixturePaths, validFixture, type CourseFixture } from './fixture.ts';

/**
 * Replaces the section's guess and screens with eight steps, and adds the card that the last step grades. Screen
 * numbers are set as if the section had had four text screens, of which the second and fourth have moved elsewhere.
 */
export function convertToSteps(fixture: CourseFixture): void {
  fixture.cards.push({
    ...fixture.cards[1]!,
    id: 'wait-for-the-tide',
    prompt: 'What keeps a ship at anchor?',
    answer: 'Low tide.',
  });
  const { guess: _guess, ...section } = fixture.section;
  fixture.section = {
    ...section,
    screens: [],
    savedScreens: 4,
    steps: [
      buildChooseStep(),
      buildStatementStep(),
      buildSingleTargetStep(),
      buildMultiTargetStep(),
      buildDialStep(),
      buildPredictStep(),
      buildMoveStep(),
      buildOwnWordsStep(),
    ],
    atWork: [{ kind: 'paragraph', id: 'aside', text: 'Ask the harbour master [@harbour-1999].' }],
  };
}

export function stepsFixture(): CourseFixture {
  const fixture = validFixture();
  convertToSteps(fixture);
  return fixture;
}

export function getFixtureStep({ section }: CourseFixture, id: string): Step {
  const step = section.steps?.find((candidate) => candidate.id === id);
  if (step === undefined) throw new Error(`The fixture has no step ${id}.`);
  return step;
}

/** Returns the section's first action of this kind. */
export function getFixtureAsk<Kind extends StepAction['kind']>(
  { section }: { readonly section: { readonly steps?: readonly Step[] | undefined } },
  kind: Kind,
): StepActionOf<Kind> {
  const action = section.steps?.map(({ ask }) => ask).find((ask): ask is StepActionOf<Kind> => ask?.kind === kind);
  if (action === undefined) throw new Error(`The fixture has no step of the kind ${kind}.`);
  return action;
}

/** Converts the fixture to steps, applies `editFixture`, and returns the issues without the section's file name. */
export const lintStepsAfter = (editFixture: (fixture: CourseFixture) => unknown): string[] =>
  lintFixtureAfter((fixture) => {
    convertToSteps(fixture);
    editFixture(fixture);
  }).map((issue) => issue.replace(`${fixturePaths.section}: `, ''));

const buildChooseStep = (): Step => ({
  id: 'how-many',
  screen: 0,
  picture: {
    meaning: 'North and South lie on two shores.',
    height: 120,
    nodes: [
      { id: 'north', at: [60, 60] },
      { id: 'south', at: [260, 60] },
    ],
    wires: [{ id: 'route', from: 'north', to: 'south' }],
  },
  text: 'A ferry leaves the quay every morning [@harbour-1999].',
  ask: {
    kind: 'choose',
    prompt: 'How many harbours does it need?',
    options: [
      { id: 'one', text: 'One', why: 'It has to land somewhere.' },
      { id: 'two', text: 'Two', isRight: true },
    ],
  },
  why: 'There is a harbour at each end.',
  after: { meaning: 'Both shores have a harbour.', notes: [{ id: 'count', at: [160, 20], text: '2 harbours' }] },
});

const buildStatementStep = (): Step => ({
  id: 'two-are-enough',
  screen: 1,
  replaces: ['long-way', 'fog-of-march'],
  picture: { basedOn: 'how-many', meaning: 'An island lies between.', nodes: [{ id: 'island', at: [160, 100] }] },
  text: 'A [crossing](concept:crossing) needs **two** harbours.',
});

const buildSingleTargetStep = (): Step => ({
  id: 'where-it-lands',
  screen: 1,
  picture: { basedOn: 'two-are-enough', meaning: 'The ferry heads south.' },
  text: 'The ferry has left North.',
  ask: {
    kind: 'point',
    prompt: 'Where does it land?',
    targets: [
      { id: 'island', name: 'The island', why: 'The island has no quay.' },
      { id: 'south', name: 'South', isRight: true },
    ],
  },
  why: 'The route ends there.',
  after: { meaning: 'The island is left behind.', without: ['island'] },
});

const buildMultiTargetStep = (): Step => ({
  id: 'who-has-a-quay',
  screen: 1,
  picture: { basedOn: 'how-many', meaning: 'A buoy floats by the route.' },
  text: 'A quay stands on land.',
  ask: {
    kind: 'point',
    prompt: 'Which places have a quay?',
    isSeveral: true,
    targets: [
      { id: 'north', name: 'North', isRight: true },
      { id: 'south', name: 'South', isRight: true },
      { id: 'buoy', name: 'The buoy', at: [160, 20], label: 'buoy' },
    ],
  },
  why: 'Both harbours are on land.',
});

const buildDialStep = (): Step => ({
  id: 'how-deep',
  screen: 3,
  picture: { meaning: 'The basin is empty.' },
  text: 'The keel is three metres below the water.',
  ask: {
    kind: 'dial',
    prompt: 'At which depth does it float?',
    name: 'Depth',
    readings: ['below the keel'],
    positions: [2, 3, 4, 5].map((depth) => ({
      id: `depth-${depth}`,
      label: `${depth} m`,
      values: [`${depth - 3} m`],
      picture: { meaning: `The water is ${depth} m deep.`, bars: [{ id: 'water', at: [0, 0], size: [320, depth] }] },
      ...(depth > 3 && { isRight: true }),
    })),
  },
  why: 'It needs water below its keel.',
  after: { meaning: 'The ferry floats.', nodes: [{ id: 'ferry', at: [160, 60] }] },
});

const buildPredictStep = (): Step => ({
  id: 'letter-and-reply',
  screen: 3,
  text: 'North writes to South, and the reply falls overboard.',
  ask: {
    kind: 'predict',
    prompt: 'Who hears of it?',
    title: 'A letter',
    run: validFixture().track.hook!.run,
    shownBefore: 1,
    options: [
      { id: 'north', text: 'North' },
      { id: 'south', text: 'South', isRight: true },
    ],
  },
  why: 'South knows, and North does not.',
});

const buildMoveStep = (): Step => ({
  id: 'lose-the-receipt',
  screen: 3,
  text: 'A passenger has asked for a ticket.',
  ask: {
    kind: 'move',
    prompt: 'How can she be charged without hearing of it?',
    system: {
      protocol: 'request-response',
      options: { retries: 0, answersLater: false },
      budget: { crashes: 0, drops: 1 },
      moves: ['request', 'deliver', 'drop'],
    },
    start: ['Customer pays 20'],
    goal: {
      all: [
        { atLeast: 1, of: 'charges' },
        { not: { is: 'charged', of: 'customerKnows' } },
        { atMost: 0, of: 'packets' },
      ],
    },
    moves: 2,
    missed: 'The request has to arrive first.',
  },
  why: 'The shop charges before it replies.',
});

const buildOwnWordsStep = (): Step => ({
  id: 'why-wait',
  screen: 3,
  ask: {
    kind: 'own-words',
    prompt: 'Why do ferries wait?',
    points: ['tide', 'wind'].map((id) => ({ id, text: `Mind the ${id}` })),
    card: 'wait-for-the-tide',
  },
});

/** Like `convertToSteps`, but also adds a takeaway and a summary. */
export function convertToStepsWithSummary(fixture: CourseFixture): void {
  convertToSteps(fixture);
  fixture.section.takeaway = 'A ferry joins two harbours.';
  fixture.section.summary = {
    picture: { meaning: 'A ferry lies between its harbours.', nodes: [{ id: 'ferry', at: [160, 60] }] },
    points: ['It leaves one quay [@harbour-1999].', 'It crosses the sound.', 'It lands at the other.'],
  };
}

/** Like `convertToSteps`, but moves the last four steps into a new section, `deep-water`. */
export function convertToSplitSection(fixture: CourseFixture): void {
  convertToSteps(fixture);
  const { section } = fixture;
  const steps = section.steps ?? [];
  fixture.section = { ...section, steps: steps.slice(0, 4) };
  fixture.deeper.push({
    ...section,
    id: 'deep-water',
    title: 'Deep water',
    splitFrom: section.id,
    steps: steps.slice(4),
  });
  fixture.module.sections.push('deep-water');
}

/** Like `convertToSteps`, but the last three steps are extra. The first of them teaches two cards and one question. */
export function convertToStepsWithExtras(fixture: CourseFixture): void {
  convertToSteps(fixture);
  fixture.section.extra = { title: 'The fine print', from: 'letter-and-reply' };
  fixture.section.recall = ['ferry-needs-two', 'water-is-between'];
  fixture.items.push({
    ...fixture.items.find(({ kind }) => kind === 'single')!,
    id: 'who-reads-the-letter',
    prompt: 'Who reads the letter?',
    card: 'reply-is-lost',
    teaches: 'two-harbours#letter-and-reply',
  });
}
