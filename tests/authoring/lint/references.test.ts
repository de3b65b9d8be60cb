import { describe, expect, test } from 'vitest';
import { lintFixtureAfter, fixturePaths, type CourseFixture } from '../fixture.ts';

const getFigure = (fixture: CourseFixture) => fixture.section.screens[0]?.blocks[1] ?? {};

describe('a broken reference is reported:', () => {
  const cases: readonly (readonly [string, (fixture: CourseFixture) => void, string])[] = [
    [
      'a module on the path',
      ({ track }) => track.path.modules.push('9.2'),
      `${fixturePaths.track}: path.modules[1]: there is no module 9.2`,
    ],
    [
      'a module beside the path',
      ({ track }) => (track.path.modules = ['9.0']),
      `${fixturePaths.track}: path.modules: add "9.1" to this list, where learners should take that module`,
    ],
    [
      'a book',
      ({ track }) => Object.assign(track.books[0] ?? {}, { source: 'lost' }),
      `${fixturePaths.track}: books[0].source: there is no source lost`,
    ],
    [
      'a section in a link, also in the wrong module',
      ({ section }) =>
        (section.ask!.text += ' See [this](section:9.1/two-harbours) and [that](section:9.2/two-harbours).'),
      `${fixturePaths.section}: ask.text: there is no section 9.2/two-harbours`,
    ],
    [
      'the quote',
      ({ track }) => (track.quote!.source = 'lost'),
      `${fixturePaths.track}: quote.source: there is no source lost`,
    ],
    [
      'the first section',
      ({ track }) => (track.hook!.startsAt = 'lost'),
      `${fixturePaths.track}: hook.startsAt: there is no section lost`,
    ],
    [
      'a listed section',
      ({ module }) => module.sections.push('lost'),
      `${fixturePaths.module}: sections[1]: there is no section with the id lost`,
    ],
    [
      'a module’s question',
      ({ module }) => module.questions.push('lost'),
      `${fixturePaths.module}: questions[1]: there is no question lost`,
    ],
    [
      'further reading',
      ({ module }) => Object.assign(module.furtherReading?.[0] ?? {}, { source: 'lost' }),
      `${fixturePaths.module}: furtherReading[0].source: there is no source lost`,
    ],
    [
      'a topic of a section',
      ({ section }) => section.covers.push('lost'),
      `${fixturePaths.section}: covers[1]: there is no topic in the module’s covers named lost`,
    ],
    [
      'an objective of a section',
      ({ section }) => (section.objectives = [...section.objectives, 'lost']),
      `${fixturePaths.section}: objectives[4]: there is no objective of the module named lost`,
    ],
    [
      'a section’s concept',
      ({ section }) => section.concepts.push('lost'),
      `${fixturePaths.section}: concepts[1]: there is no concept lost`,
    ],
    [
      'a recall card',
      ({ section }) => section.recall.push('lost'),
      `${fixturePaths.section}: recall[2]: there is no card taught in this section named lost`,
    ],
    [
      'a recall card taught elsewhere',
      ({ section }) => section.recall.push('water-is-between'),
      `${fixturePaths.section}: recall[2]: there is no card taught in this section named water-is-between`,
    ],
    [
      'the block that answers a guess',
      ({ section }) => (section.guess!.answeredBy = 'lost'),
      `${fixturePaths.section}: guess.answeredBy: there is no block in this section named lost`,
    ],
    [
      'the question to ask',
      ({ section }) => (section.ask!.question = 'lost'),
      `${fixturePaths.section}: ask.question: there is no question lost`,
    ],
    [
      'a figure’s source',
      (fixture) => Object.assign(getFigure(fixture), { sources: ['lost'] }),
      `${fixturePaths.section}: screens[0].blocks[1].sources[0]: there is no source lost`,
    ],
    [
      'a card’s concept',
      ({ cards }) => Object.assign(cards[0] ?? {}, { concept: 'lost' }),
      `${fixturePaths.cards}: cards[0].concept: there is no concept lost`,
    ],
    [
      'a card’s source',
      ({ cards }) => cards[1]?.sources.push('lost'),
      `${fixturePaths.cards}: cards[1].sources[1]: there is no source lost`,
    ],
    [
      'an item’s objective',
      ({ items }) => Object.assign(items[22] ?? {}, { objective: 'lost' }),
      `${fixturePaths.items}: items[22].objective: there is no objective of the module named lost`,
    ],
    [
      'an item’s concept',
      ({ items }) => Object.assign(items[22] ?? {}, { concept: 'lost' }),
      `${fixturePaths.items}: items[22].concept: there is no concept lost`,
    ],
    [
      'an item’s card',
      ({ items }) => Object.assign(items[22] ?? {}, { card: 'lost' }),
      `${fixturePaths.items}: items[22].card: there is no card lost`,
    ],
    [
      'the block that teaches an item',
      ({ items }) => Object.assign(items[22] ?? {}, { teaches: 'two-harbours#lost' }),
      `${fixturePaths.items}: items[22].teaches: there is no paragraph two-harbours#lost`,
    ],
    [
      'a look-alike',
      ({ concepts }) => Object.assign(concepts[0]?.lookAlikes[0] ?? {}, { concept: 'lost' }),
      `${fixturePaths.concepts}: concepts[0].lookAlikes[0].concept: there is no concept lost`,
    ],
    [
      'the key concept of a concept',
      ({ concepts }) => Object.assign(concepts[1] ?? {}, { below: 'bridge' }),
      `${fixturePaths.concepts}: concepts[1].below: there is no key concept bridge`,
    ],
    [
      'a concept’s source',
      ({ concepts }) => concepts[1]?.sources.push('lost'),
      `${fixturePaths.concepts}: concepts[1].sources[0]: there is no source lost`,
    ],
    [
      'a question’s link',
      ({ questions }) => Object.assign(questions[0]?.links[0] ?? {}, { to: 'two-harbours#lost' }),
      `${fixturePaths.questions}: questions[0].links[0].to: there is no section, concept, question or paragraph two-harbours#lost`,
    ],
    [
      'a link in a text',
      ({ module }) => (module.summary = 'See [this](concept:lost).'),
      `${fixturePaths.module}: summary: there is no concept lost`,
    ],
    [
      'a citation in a text',
      ({ cards }) => Object.assign(cards[1] ?? {}, { note: 'So it is [@lost].' }),
      `${fixturePaths.cards}: cards[1].note: there is no source lost`,
    ],
  ];
  test.each(cases)('%s', (_, editFixture, issue) => expect(lintFixtureAfter(editFixture)).toContain(issue));
});

test('a card whose paragraph does not exist is reported', () => {
  expect(
    lintFixtureAfter(({ cards }) => Object.assign(cards[2] ?? {}, { paragraph: 'concept/crossing#lost' })),
  ).toEqual([`${fixturePaths.cards}: cards[2].paragraph: there is no paragraph concept/crossing#lost`]);
});

describe('an ID must be', () => {
  const cases: readonly (readonly [string, (fixture: CourseFixture) => void, string])[] = [
    [
      'unique in its section',
      ({ section }) => Object.assign(section.screens[1]?.blocks[0] ?? {}, { id: 'two-are-enough' }),
      `${fixturePaths.section}: screens[].blocks: the id two-are-enough is used more than once`,
    ],
    [
      'unique among the update notes',
      ({ track }) => (track.updateNotes = ['It is back.', 'It is gone.'].map((text) => ({ id: 'ferry', text }))),
      `${fixturePaths.track}: updateNotes: the id ferry is used more than once`,
    ],
    [
      'unique among the options',
      ({ items }) => Object.assign((items[0]?.kind === 'single' && items[0].options[1]) || {}, { id: 'anchor' }),
      `${fixturePaths.items}: items[0].options: the id anchor is used more than once`,
    ],
    [
      'a description of an item, and not its position',
      ({ items }) => Object.assign(items[0] ?? {}, { id: 'q1' }),
      `${fixturePaths.items}: items[0].id: the id q1 names a position; it should describe the content`,
    ],
    [
      'a description of a block, and not its position',
      ({ section }) => Object.assign(section.screens[1]?.blocks[0] ?? {}, { id: 'paragraph-2' }),
      `${fixturePaths.section}: screens[1].blocks[0].id: the id paragraph-2 names a position; it should describe the content`,
    ],
  ];
  test.each(cases)('%s', (_, editFixture, issue) => expect(lintFixtureAfter(editFixture)).toEqual([issue]));
});
