import { describe, expect, test } from 'vitest';
import { findMeasuredNumber, describeUnsourcedNumber as looksMeasured } from '#authoring/lint/measured-numbers.ts';
import { lintFixtureAfter, fixturePaths, type CourseFixture } from '../fixture.ts';

/** Returns a block of the fixture's second screen: 0 is a paragraph, 1 an incident, 2 a list and 3 a table. */
const getBlock = (fixture: CourseFixture, index: number) => fixture.section.screens[1]?.blocks[index] ?? {};

describe('a source must be cited for', () => {
  const cases: readonly (readonly [string, (fixture: CourseFixture) => void, string])[] = [
    [
      'an incident',
      (fixture) => Object.assign(getBlock(fixture, 1), { text: 'A ferry waited.' }),
      `${fixturePaths.section}: screens[1].blocks[1].text: an incident needs a source, so cite one from sources/ as [@source-id]`,
    ],
    [
      'a number in a list',
      (fixture) => Object.assign(getBlock(fixture, 2), { items: ['The tide rises about 3 m', 'The wind'] }),
      `${fixturePaths.section}: screens[1].blocks[2]: ${looksMeasured('about 3')}`,
    ],
    [
      'a number in a table',
      (fixture) =>
        Object.assign(getBlock(fixture, 3), {
          head: ['Where', 'Depth'],
          rows: [
            ['Harbour', '12.5 m'],
            ['Sea', '300 m'],
          ],
        }),
      `${fixturePaths.section}: screens[1].blocks[3]: ${looksMeasured('12.5')}`,
    ],
    [
      'the opening case',
      ({ module }) => (module.openingCase = { title: 'Fog', text: ['A ferry waited.'] }),
      `${fixturePaths.module}: openingCase.text: an incident needs a source, so cite one from sources/ as [@source-id]`,
    ],
    [
      'a did-you-know',
      ({ module }) => (module.didYouKnow = [{ id: 'horns', text: 'Fog horns carry far.' }]),
      `${fixturePaths.module}: didYouKnow[0].text: a surprising fact needs a source, so cite one from sources/ as [@source-id]`,
    ],
    [
      'a number in a mistake',
      ({ module }) => (module.mistakes = [{ id: 'rare', said: 'Rare.', instead: 'It is usually 9 days.' }]),
      `${fixturePaths.module}: mistakes[0].instead: ${looksMeasured('usually 9')}`,
    ],
    [
      'a number in a takeaway',
      ({ module }) => (module.takeaways = [{ id: 'wait', text: 'Wait about 10 minutes.' }]),
      `${fixturePaths.module}: takeaways[0].text: ${looksMeasured('about 10')}`,
    ],
    [
      'a number on the front page',
      ({ track }) => (track.exactly = ['It is 9 %.']),
      `${fixturePaths.track}: exactly[0]: ${looksMeasured('9 %')}`,
    ],
    [
      'a number in a trap',
      ({ questions }) => Object.assign(questions[0] ?? {}, { traps: ['It lasted until 1999.'] }),
      `${fixturePaths.questions}: questions[0].traps[0]: ${looksMeasured('1999')}`,
    ],
    [
      'a number on a concept’s page',
      ({ concepts }) =>
        Object.assign(concepts[0] ?? {}, { explanation: [{ id: 'water-between', text: 'It is nearly 9 km.' }] }),
      `${fixturePaths.concepts}: concepts[0].explanation[0].text: ${looksMeasured('nearly 9')}`,
    ],
    [
      'a card with a number',
      ({ cards }) => Object.assign(cards[2] ?? {}, { answer: 'Because of about 9 km of water.' }),
      `${fixturePaths.cards}: cards[2].sources: ${looksMeasured('about 9')}`,
    ],
    [
      'a card on a cited paragraph',
      ({ cards }) => Object.assign(cards[1] ?? {}, { sources: [] }),
      `${fixturePaths.cards}: cards[1].sources: its paragraph cites harbour-1999, so the card needs a source too`,
    ],
  ];
  test.each(cases)('%s', (_, editFixture, issue) => expect(lintFixtureAfter(editFixture)).toEqual([issue]));
});

test.each([
  ['It takes about 150 ms.', 'about 150'],
  ['It takes 0.5 ms.', '0.5'],
  ['In 2009 it took longer.', '2009'],
  ['Nearly 55 % failed.', '55 %'],
  ['The leader sends one every 100 ms by default.', '100 ms by default'],
  ['Roblox was down for 73 hours.', 'Roblox was down for 73'],
  ['Seen on etcd 3.4.23.', '3.4.23'],
])('“%s” looks like a measurement because of “%s”', (text, expectedMatch) =>
  expect(findMeasuredNumber(text)).toBe(expectedMatch),
);

test.each([
  'The lock expires after 30 seconds, and Client 2 gets it.',
  'Say about 0.1 % of the calls fail.',
  'A rate of false alarms, say 0.1 %, is accepted.',
  'It stamps the write with 12:00:00.020.',
  'See module 5.2.',
  'At p99.9 over HTTP/2, S3 answers with 409.',
  'Set `limit=10.5`.',
])('“%s” has only an example number, or no quantity at all', (text) =>
  expect(findMeasuredNumber(text)).toBeUndefined(),
);
