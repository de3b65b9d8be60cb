import { describe, expect, test } from 'vitest';
import { findStepWarnings } from '#authoring/lint/step-rules.ts';
import type { Step } from '#content/lessons/step.ts';
import { parseFixture, fillerText, validFixture, type CourseFixture } from '../fixture.ts';
import { getFixtureAsk, getFixtureStep, lintStepsAfter, stepsFixture } from '../steps-fixture.ts';

type IssueCase = readonly [issue: string, editFixture: (fixture: CourseFixture) => unknown];

/** Declares one test per case, which expects the edit to cause exactly that issue. */
function testIssueCases(cases: readonly IssueCase[]): void {
  test.each(cases)('%s', (issue, editFixture) => expect(lintStepsAfter(editFixture)).toEqual([issue]));
}

/** Returns a fixture edit that sets `fields` on the step. */
const editStep = (id: string, fields: Partial<Step>) => (fixture: CourseFixture) =>
  Object.assign(getFixtureStep(fixture, id), fields);
const copyStep = (fixture: CourseFixture, sourceId: string, newId: string): Step => ({
  ...getFixtureStep(fixture, sourceId),
  id: newId,
  replaces: undefined,
});
/** Copies the fixture's step that has no action. */
const copyStatementStep = (fixture: CourseFixture, id: string) => copyStep(fixture, 'two-are-enough', id);
/** Keeps only the steps with these IDs, and returns the section's new array of steps. */
const keepOnlySteps = ({ section }: CourseFixture, ...ids: string[]) =>
  (section.steps = section.steps?.filter(({ id }) => ids.includes(id)));

test('the fixture’s steps follow every rule', () => expect(lintStepsAfter(() => {})).toEqual([]));

describe('a section’s pacing:', () =>
  testIssueCases([
    [
      'steps: two steps in three need an action, so add an "ask" to more of them',
      (fixture) => {
        keepOnlySteps(fixture, 'how-many', 'two-are-enough', 'letter-and-reply')?.push({
          ...copyStatementStep(fixture, 'again'),
          screen: 3,
        });
      },
    ],
    [
      'steps: three steps in a row have no action, so add an "ask" to one',
      (fixture) =>
        fixture.section.steps?.splice(2, 0, copyStatementStep(fixture, 'one'), copyStatementStep(fixture, 'two')),
    ],
    [
      'steps: a section needs more than multiple choice, so give one step an "ask" of the kind "point", "dial", "predict" or "move"',
      (fixture) => {
        keepOnlySteps(fixture, 'how-many', 'two-are-enough', 'why-wait');
        getFixtureStep(fixture, 'how-many').replaces = ['letter-and-reply'];
      },
    ],
  ]));

test('too many steps or words only cause warnings', () => {
  const fixture = stepsFixture();
  // The step's question has 6 words, which makes 71. The fixture has 8 steps, and 5 copies make 13.
  getFixtureStep(fixture, 'how-deep').text = fillerText(65);
  fixture.section.steps?.push(...['a', 'b', 'c', 'd', 'e'].map((id) => copyStep(fixture, 'lose-the-receipt', id)));
  expect(lintStepsAfter((target) => (target.section = fixture.section))).toEqual([]);
  expect(findStepWarnings(parseFixture(fixture)).map(({ reason }) => reason)).toEqual([
    expect.stringMatching(/^13 main steps; a section has at most 12/),
    expect.stringMatching(/^71 words with the question/),
  ]);
});

test('only a strict course needs a reason for every wrong answer and forbids text-only targets', () => {
  const issues = lintStepsAfter(({ track }) => (track.isStrict = true)).filter((issue) => issue.includes('.ask'));
  expect(issues).toEqual([
    'steps[3].ask: the wrong answer “buoy” needs a “why”, which says what would happen',
    'steps[3].ask: “north” needs a “why” for whoever leaves it out',
    'steps[3].ask: “south” needs a “why” for whoever leaves it out',
    'steps[3].ask.targets: answers that are only words are the options of a “choose”',
    'steps[4].ask: each side of the dial needs a reason, in “tooLow” and “tooHigh” or in the “why” of its positions',
    'steps[5].ask: the wrong answer “north” needs a “why”, which says what would happen',
  ]);
});

const blankPicture = { meaning: 'Nothing.' };

describe('a step’s fields:', () => {
  testIssueCases([
    ['steps[4].text: every step has a text, unless it asks for own words', editStep('how-deep', { text: undefined })],
    ['steps[7].text: every step has a text, unless it asks for own words', editStep('why-wait', { text: 'Think.' })],
    [
      'steps[4].why: add a “why” beside “ask”, which explains the right answer',
      editStep('how-deep', { why: undefined }),
    ],
    [
      'steps[1].why: this step has no right answer to explain, so remove its “why”',
      editStep('two-are-enough', { why: 'It is so.' }),
    ],
    ['steps[4].picture: a step needs a picture', editStep('how-deep', { picture: undefined, after: undefined })],
    [
      'steps[5].picture: the run or the stage is the picture of this step',
      editStep('letter-and-reply', { picture: blankPicture }),
    ],
    [
      'steps[6].picture: the run or the stage is the picture of this step',
      editStep('lose-the-receipt', { picture: blankPicture }),
    ],
    ['steps[1].after: there is no answer or picture to change', editStep('two-are-enough', { after: blankPicture })],
    ['steps[5].after: there is no answer or picture to change', editStep('letter-and-reply', { after: blankPicture })],
  ]);

  test('70 words are allowed', () =>
    // The step's question has the other 6 words.
    expect(lintStepsAfter(editStep('how-deep', { text: fillerText(64) }))).toEqual([]));
});

const setAllIsRight = (answers: readonly object[], isRight: true | undefined) =>
  answers.forEach((answer) => Object.assign(answer, { isRight }));

describe('a step’s answers:', () => {
  testIssueCases([
    [
      'steps[0].ask: 2 of 2 answers are right; set "isRight": true on exactly one',
      (fixture) => setAllIsRight(getFixtureAsk(fixture, 'choose').options, true),
    ],
    [
      'steps[2].ask: 0 of 2 answers are right; set "isRight": true on exactly one',
      (fixture) => setAllIsRight(getFixtureAsk(fixture, 'point').targets, undefined),
    ],
    [
      'steps[3].ask: 2 of 3 answers are right; set "isRight": true on exactly one',
      (fixture) => Object.assign(getFixtureStep(fixture, 'who-has-a-quay').ask ?? {}, { isSeveral: undefined }),
    ],
    [
      'steps[2].ask: 2 of 2 answers are right; set "isRight": true on some, but not on all',
      (fixture) => setAllIsRight(Object.assign(getFixtureAsk(fixture, 'point'), { isSeveral: true }).targets, true),
    ],
    [
      'steps[4].ask: 0 of 4 answers are right; set "isRight": true on some, but not on all',
      (fixture) => setAllIsRight(getFixtureAsk(fixture, 'dial').positions, undefined),
    ],
    [
      'steps[4].ask: the dial must not start at the answer',
      (fixture) => getFixtureAsk(fixture, 'dial').positions.reverse(),
    ],
    [
      'steps[4].ask: the position depth-2 needs a value for each reading',
      (fixture) => getFixtureAsk(fixture, 'dial').positions[0]?.values?.pop(),
    ],
    ['steps[5].ask: nothing is left to predict', (fixture) => (getFixtureAsk(fixture, 'predict').shownBefore = 3)],
    [
      'steps[6].ask: the goal is reached before the reader has moved',
      (fixture) => (getFixtureAsk(fixture, 'move').goal = { atMost: 0, of: 'charges' }),
    ],
  ]);

  test('two answers can’t share an ID', () => {
    const issues = lintStepsAfter((fixture) =>
      Object.assign(getFixtureAsk(fixture, 'choose').options[0]!, { id: 'two' }),
    );
    expect(issues).toEqual([expect.stringMatching(/^steps\[0\]\.ask.*two/)]);
  });

  test('a prediction’s run must be possible', () => {
    const issues = lintStepsAfter((fixture) =>
      Object.assign(getFixtureAsk(fixture, 'predict').run.events[0]!, { to: 'east' }),
    );
    expect(issues).toContainEqual(expect.stringMatching(/^steps\[5\]\.ask\.run.*east/));
  });
});

const ferry = { id: 'ferry', at: [10, 10] as [number, number] };

describe('a step’s picture:', () =>
  testIssueCases([
    [
      'steps[4].picture: no earlier step why-wait has a picture',
      editStep('how-deep', { picture: { ...blankPicture, basedOn: 'why-wait' } }),
    ],
    [
      'steps[0].picture: there is no part ferry',
      editStep('how-many', { after: { ...blankPicture, without: ['ferry'] } }),
    ],
    [
      'steps[4].picture: two parts have the id ferry',
      editStep('how-deep', { picture: { ...blankPicture, nodes: [ferry], crosses: [ferry] } }),
    ],
    [
      'steps[0].picture: a wire ends at south, which is no node',
      editStep('how-many', { after: { ...blankPicture, without: ['south'] } }),
    ],
    [
      'steps[4].picture: there is no part tide',
      (fixture) => Object.assign(getFixtureAsk(fixture, 'dial').positions[1]!.picture!, { without: ['tide'] }),
    ],
    [
      'steps[2].picture: the target rock is no node and has no place',
      (fixture) => getFixtureAsk(fixture, 'point').targets.push({ id: 'rock', name: 'The rock' }),
    ],
  ]));

describe('references to and from a step:', () => {
  const lintCardReference = (blockId: string) =>
    lintStepsAfter(({ cards }) =>
      Object.assign(cards[0]!, { paragraph: `two-harbours#${blockId}`, sources: ['harbour-1999'] }),
    );

  test('a card may refer to a paragraph that a step has replaced, but not to anything in “At work”', () => {
    expect(lintCardReference('long-way')).toEqual([]);
    expect(lintCardReference('aside')).toEqual([expect.stringContaining('two-harbours#aside is folded')]);
    expect(lintCardReference('nowhere')).toEqual([expect.stringContaining('two-harbours#nowhere')]);
  });

  test.each(['long-way', 'how-many', 'aside'])('the ID %s can’t lead to a second location', (id) => {
    expect(lintStepsAfter(editStep('how-deep', { replaces: [id] }))).toEqual([expect.stringMatching(`^steps.*${id}`)]);
  });

  test('the sources and concepts in a step’s text must exist', () => {
    expect(lintStepsAfter(editStep('how-deep', { why: 'It floats [@lost].' }))).toEqual([
      expect.stringMatching(/^steps\[4\]\.why: .*lost/),
    ]);
    expect(lintStepsAfter(editStep('how-deep', { text: 'Mind the [keel](concept:keel).' }))).toEqual([
      expect.stringMatching(/^steps\[4\]\.text: .*keel/),
    ]);
  });
});

describe('a section is made of either steps or text screens:', () => {
  const { guess, screens } = validFixture().section;
  const { atWork, steps = [] } = stepsFixture().section;
  test.each([
    ['steps: a section has either steps, or a guess and screens', stepsFixture, { guess }],
    ['steps: a section has either steps, or a guess and screens', stepsFixture, { screens }],
    ['steps: “steps” must have at least 2 entries, but it has 1', stepsFixture, { steps: steps.slice(0, 1) }],
    ['guess: a section without steps opens with a guess', validFixture, { guess: undefined }],
    ['screens: a section without steps has at least two screens', validFixture, { screens: screens.slice(1) }],
    ['atWork: in a section without steps, atWork belongs to a screen', validFixture, { atWork }],
  ])('%s', (issue, buildFixture, fields) => {
    const fixture = buildFixture();
    Object.assign(fixture.section, fields);
    expect(() => parseFixture(fixture)).toThrow(issue);
  });
});
