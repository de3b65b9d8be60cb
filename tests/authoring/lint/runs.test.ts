import { describe, expect, test } from 'vitest';
import { findRunErrors } from '#authoring/lint/runs.ts';
import type { Run, RunEvent } from '#content/figures/figure.ts';
import { lintFixtureAfter, getFixtureItem, fixturePaths, type CourseFixture } from '../fixture.ts';

const buildMessage = (at: number, arrives: number, from: string, to: string, isLost = false): RunEvent => ({
  kind: 'message',
  at,
  arrives,
  from,
  to,
  label: 'm',
  text: 'A message.',
  isLost,
});
const buildNodeEvent = (kind: 'crash' | 'restart', at: number, node: string): RunEvent => ({
  kind,
  at,
  node,
  text: 'It happens.',
});
const buildSpan = (at: number, until: number): RunEvent => ({
  kind: 'span',
  at,
  until,
  node: 'a',
  label: 's',
  text: 'It lasts.',
});
const buildCut = (at: number, until: number): RunEvent => ({
  kind: 'cut',
  at,
  until,
  between: ['a', 'b'],
  text: 'A cut.',
});

function findEventErrors(...events: readonly RunEvent[]): string[] {
  const run: Run = { nodes: ['a', 'b'].map((id) => ({ id, name: id })), events: [...events] };
  return findRunErrors(run).map(([path, reason]) => `${path}: ${reason}`);
}

describe('a run must be possible:', () => {
  test.each<readonly [string, readonly RunEvent[], string]>([
    ['its nodes exist', [buildMessage(0, 1, 'a', 'ghost')], 'events[0]: there is no lane ghost in the run'],
    [
      'messages take time',
      [buildMessage(3, 3, 'a', 'b')],
      'events[0].arrives: a message must arrive after it was sent',
    ],
    ['messages go to another node', [buildMessage(3, 4, 'a', 'a')], 'events[0].to: a message must go to another lane'],
    [
      'events are in order',
      [buildMessage(3, 4, 'a', 'b'), buildMessage(2, 4, 'b', 'a')],
      'events[1]: events must be in the order of their time',
    ],
    ['spans take time', [buildSpan(4, 4)], 'events[0].until: it ends before it begins'],
    [
      'a crashed node sends nothing',
      [buildNodeEvent('crash', 1, 'a'), buildMessage(2, 4, 'a', 'b')],
      'events[1].from: a has crashed and cannot send',
    ],
    [
      'a crashed node receives nothing',
      [buildNodeEvent('crash', 1, 'b'), buildMessage(2, 4, 'a', 'b')],
      'events[1].to: b has crashed, so the message must be lost',
    ],
    [
      'no message crosses a cut link',
      [buildCut(0, 9), buildMessage(2, 4, 'b', 'a')],
      'events[1].to: the link is cut, so the message must be lost',
    ],
  ])('%s', (_, events, error) => expect(findEventErrors(...events)).toEqual([error]));

  test('messages may get lost, nodes may restart and links may heal', () => {
    const events = [
      buildCut(0, 3),
      buildMessage(0, 2, 'a', 'b', true),
      buildNodeEvent('crash', 3, 'b'),
      buildMessage(3, 5, 'a', 'b', true),
      buildNodeEvent('restart', 6, 'b'),
      buildMessage(6, 8, 'a', 'b'),
      buildMessage(8, 9, 'b', 'a'),
    ];
    expect(findEventErrors(...events)).toEqual([]);
  });
});

describe('a question about a run must match the run:', () => {
  const getFigure = (fixture: CourseFixture) => fixture.section.screens[0]?.blocks[1] ?? {};
  test('a figure must leave something to predict', () => {
    expect(lintFixtureAfter((fixture) => Object.assign(getFigure(fixture), { shownBefore: 3 }))).toEqual([
      `${fixturePaths.section}: screens[0].blocks[1].shownBefore: nothing is left to predict`,
    ]);
  });
  test('a figure’s correct answer must be one of its options', () => {
    const prediction = {
      prompt: 'Who?',
      options: [
        { id: 'north', text: 'North', why: 'It sends.' },
        { id: 'south', text: 'South', why: 'It reads.' },
      ],
      answer: 'east',
    };
    expect(lintFixtureAfter((fixture) => Object.assign(getFigure(fixture), { prediction }))).toEqual([
      `${fixturePaths.section}: screens[0].blocks[1].prediction.answer: there is no option east`,
    ]);
  });
  test('an impossible run is reported with its location', () => {
    expect(
      lintFixtureAfter((fixture) =>
        Object.assign(getFixtureItem(fixture, 'predict').run.events[0] ?? {}, { arrives: 0 }),
      ),
    ).toEqual([`${fixturePaths.items}: items[22].run.events[0].arrives: a message must arrive after it was sent`]);
    expect(
      lintFixtureAfter((fixture) =>
        Object.assign(getFigure(fixture), {
          nodes: [
            { id: 'north', name: 'N' },
            { id: 'east', name: 'E' },
          ],
        }),
      ),
    ).toContainEqual(
      expect.stringContaining(`${fixturePaths.section}: screens[0].blocks[1].events[0]: there is no lane south`),
    );
  });
  test('something must happen at every spot that a learner can choose', () => {
    expect(
      lintFixtureAfter((fixture) => Object.assign(getFixtureItem(fixture, 'hot-spot').spots[0] ?? {}, { at: 1 })),
    ).toEqual([`${fixturePaths.items}: items[21].spots[0]: nothing happens on north at 1 in the run`]);
  });
  test('a prediction item must leave something to predict', () => {
    expect(lintFixtureAfter((fixture) => (getFixtureItem(fixture, 'predict').shownBefore = 3))).toEqual([
      `${fixturePaths.items}: items[22].shownBefore: nothing is left to predict`,
    ]);
  });
});
