import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { DeckCard } from '#content/compiled.ts';
import type { LogEvent } from '#study/progress/log/event.ts';
import { buildReviewLogCsv } from '#device/services/backup/review-log-csv.ts';
import { exportToTable } from '#tests/optional/card-files/support/card-files.ts';
import { replayCardRow, buildNextEvent, buildGradeEvent } from '#tests/support/histories.ts';

/** Noon on 1 March 2026, which is study day 20,513. The due day in these tests, 20,516, is 4 March. */
const NOON_MS = Date.UTC(2026, 2, 1, 12);

const buildDeckCard = (id: string, overrides: Partial<DeckCard>): DeckCard => ({
  id,
  concept: 'lease',
  keyConcept: 'lease',
  paragraph: 'leases#what',
  sources: [],
  angle: 'definition',
  prompt: 'What?',
  module: '5.2',
  ...overrides,
});

test('the deck is exported as Basic notes with IDs and no note type column, so that Anki imports it in any language', () => {
  const log: LogEvent[] = [];
  for (const body of [
    { kind: 'cardReworded', card: 'mine', prompt: 'My\twords', answer: 'Two\nlines' },
    { kind: 'cardSuspended', card: 'mine' },
  ] as const) {
    log.push(buildNextEvent(log, 'a', body, NOON_MS));
  }
  const editedRow = replayCardRow(log, 'mine');
  const text = exportToTable(
    [
      buildDeckCard('what', {
        prompt: 'What is a *lease*?',
        answer: 'A **lock** that ends [by itself](concept:lease) when `t < now` [@gray-1989].',
        note: 'See [more](https://example.org/a?b=1&c=2).',
      }),
      buildDeckCard('gap', { prompt: 'A lease is {{a lock that ends}}.' }),
      buildDeckCard('mine', { answer: 'Course words' }),
    ],
    new Map(editedRow && [['mine', editedRow]]),
  );
  expect(text.split('\n')).toEqual([
    '#separator:tab',
    '#html:true',
    '#notetype:Basic',
    '#if matches:keep current',
    '#quorum files:Basic',
    '#guid column:1',
    '#deck column:2',
    '#tags column:5',
    'quorum-what\tQuorum\tWhat is a <i>lease</i>?\t"A <b>lock</b> that ends by itself when <code>t &lt; now</code>.<br><br>See <a href=""https://example.org/a?b=1&amp;c=2"">more</a>."\tquorum::5.2 quorum::lease',
    'quorum-gap\tQuorum\tA lease is […].\tA lease is <b>a lock that ends</b>.\tquorum::5.2 quorum::lease',
    'quorum-mine\tQuorum\tMy&#9;words\tTwo<br>lines\tquorum::5.2 quorum::lease quorum::suspended quorum::edited',
    '',
  ]);
});

test('the review log has one line for each grade and marks the grades that were undone', () => {
  const log: LogEvent[] = [];
  const firstGrade = buildNextEvent(
    log,
    'a',
    { ...buildGradeEvent(log, 'lease', 'good', NOON_MS), dueDay: 20_516 },
    NOON_MS,
    60,
  );
  log.push(firstGrade);
  log.push(
    buildNextEvent(
      log,
      'a',
      { kind: 'gradeUndone', target: firstGrade.id, card: 'lease', day: 20_513 },
      NOON_MS + 1000,
    ),
  );
  // This card ID looks like a spreadsheet formula and contains a comma and quotes, so the CSV has to escape it.
  const { grade, dueDay, memoryBefore, retention } = buildGradeEvent([], '=cmd,"x"', 'again', NOON_MS);
  log.push(
    buildNextEvent(
      log,
      'a',
      {
        kind: 'checkAnswered',
        attempt: 'one',
        module: '5.1',
        item: 'x',
        objective: 'name-it',
        response: { kind: 'single', chosen: 'a' },
        isRight: false,
        score: 0,
        confidence: 'sure',
        card: '=cmd,"x"',
        major: 2,
        outcome: { grade, dueDay, memoryBefore, retention },
      },
      NOON_MS + 2000,
    ),
  );
  expect(buildReviewLogCsv(log).split('\r\n')).toEqual([
    'event,time,offset_minutes,study_day,card,revision,given_in,grade,due_day,elapsed_ms,undone',
    'a-1-n,2026-03-01T12:00:00.000Z,60,2026-03-01,lease,1,review,good,2026-03-04,4000,true',
    `a-3-n,2026-03-01T12:00:02.000Z,0,2026-03-01,"'=cmd,""x""",2,check,again,2026-03-02,,false`,
    '',
  ]);
});

test('the review log also includes the grade that a card got from a prediction before a puzzle', () => {
  const { grade, memoryBefore, retention } = buildGradeEvent([], 'lease', 'good', NOON_MS);
  const prediction = {
    kind: 'puzzlePredicted',
    puzzle: 'two-harbours',
    round: 'silence',
    choice: 'yes',
    isRight: true,
    confidence: 'sure',
    card: 'lease',
    major: 1,
  } as const;
  // The first prediction didn't grade the card (`outcome: null`), so it gets no line.
  const log: LogEvent[] = [buildNextEvent([], 'a', { ...prediction, outcome: null }, NOON_MS)];
  log.push(
    buildNextEvent(
      log,
      'a',
      { ...prediction, outcome: { grade, dueDay: 20_516, memoryBefore, retention } },
      NOON_MS + 1000,
    ),
  );
  expect(buildReviewLogCsv(log).split('\r\n').slice(1)).toEqual([
    'a-2-n,2026-03-01T12:00:01.000Z,0,2026-03-01,lease,1,puzzle,good,2026-03-04,,false',
    '',
  ]);
});

test('no card name can make a spreadsheet in any locale treat a cell as a formula', async () => {
  const characterArbitrary = fc.constantFrom(
    '=',
    '+',
    '-',
    '@',
    '＝',
    '＋',
    '－',
    '＠',
    '\n',
    '\r',
    '\t',
    ' ',
    ';',
    ',',
    '|',
    '"',
    'a',
    '1',
  );
  await fc.assert(
    fc.property(fc.array(characterArbitrary, { minLength: 1, maxLength: 8 }), (characters) => {
      const name = characters.join('');
      const csv = buildReviewLogCsv([buildNextEvent([], 'a', buildGradeEvent([], name, 'good', NOON_MS), NOON_MS)]);
      // Drop the header line, which contains "revision".
      const [, row = ''] = csv.split(/revision.*\r\n/);
      // Spreadsheets split on different separators, depending on the locale and import settings.
      for (const separator of [/[;\r\n]/, /[,\r\n]/, /[\t\r\n]/, /[|\r\n]/]) {
        for (const cell of row.split(separator)) expect(cell).not.toMatch(/^[\s"]*[=+\-@＝＋－＠]/);
      }
    }),
    { numRuns: 500 },
  );
});
