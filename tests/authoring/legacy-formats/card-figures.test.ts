import { expect, test } from 'vitest';
import { allCards } from '#authoring/course.ts';
import { lintCourse } from '#authoring/lint/lint-course.ts';
import { parseFixture, validFixture } from '../fixture.ts';

/** Parses a legacy figure in a strict course, expects it to have no lint issues, and returns the converted figure. */
function convertAndLintFigure(figure: object) {
  const fixture = validFixture();
  fixture.track.isStrict = true;
  Object.assign(fixture.cards[0]!, { figure });
  const course = parseFixture(fixture);
  expect(lintCourse(course).filter(({ path }) => path.includes('figure'))).toEqual([]);
  return allCards(course)[0]?.value.figure;
}

test('a timeline becomes a sequence, even if its lane names would be too wide for a new sequence', () => {
  const ferry = 'The ferry of the north';
  const quay = 'Quay';
  const steps = [
    { kind: 'message', from: ferry, to: quay, label: 'call', lasts: 2 },
    { kind: 'wait', lane: ferry, label: 'paused', lasts: 2 },
    { kind: 'note', lane: quay, label: 'leads', tone: 'key', hasCrown: true, isBeside: true },
    { kind: 'crash', lane: quay },
    { kind: 'message', from: quay, to: ferry, label: 'stop', fate: 'refused' },
    { kind: 'cut', lane: ferry },
    { kind: 'message', from: ferry, to: quay, label: 'why?', fate: 'lost' },
  ];
  expect(convertAndLintFigure({ kind: 'timeline', meaning: 'A call.', lanes: [ferry, quay], steps })).toMatchObject({
    kind: 'sequence',
    lanes: [{ label: ferry }, { label: quay }],
    events: [
      { from: 'lane-0', to: 'lane-1', label: 'call', arrivesAfter: 'step-2' },
      { at: 'lane-0', label: 'paused', until: 'step-3' },
      { id: 'step-2', at: 'lane-1', tone: 'strong', hasCrown: true, isBeside: true },
      { id: 'step-3', at: 'lane-1', state: 'down' },
      { label: 'stop (refused)', tone: 'bad' },
      { from: 'lane-0', to: 'lane-1', state: 'cut' },
      { label: 'why?', state: 'lost' },
    ],
  });
});

test('a grid becomes logs, even if a row has more cells than there are columns', () => {
  const rows = [{ name: 'Ferry', note: 'late', cells: [{ text: 'a' }, { text: 'b', mark: 'removed' }] }];
  expect(convertAndLintFigure({ kind: 'grid', grid: { caption: 'The log', columns: ['1'], rows } })).toMatchObject({
    kind: 'logs',
    caption: 'The log',
    columns: [{ label: '1' }],
    rows: [{ label: 'Ferry', note: 'late', cells: ['a', { label: 'b', tone: 'struck' }] }],
  });
});
