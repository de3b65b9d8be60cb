import { describe, expect, test } from 'vitest';
import { findContentIssues } from '#authoring/build-content.ts';
import { formatIssue } from '#authoring/issue.ts';
import { parseCourse } from '#authoring/parse/parse.ts';
import type { SourceCase } from '#content/questions/case.ts';
import { addCase, buildCaseFlaw } from '../case-fixture.ts';
import {
  addDeeperSection,
  casePath,
  failingSimulator,
  fillerText,
  toContentFiles,
  validFixture,
  type CourseFixture,
} from '../fixture.ts';
import { convertToStepsWithExtras } from '../steps-fixture.ts';

type EditPair = (pair: SourceCase, fixture: CourseFixture) => unknown;
type Mistake = readonly [description: string, editPair: EditPair, issue: string];

/** Returns the issues of the fixture course with one edited pair, without the name of that pair's file. */
function check(editPair: EditPair, { isStrict }: { readonly isStrict: boolean }): readonly string[] {
  const fixture = validFixture();
  fixture.track.isStrict = isStrict;
  editPair(addCase(fixture), fixture);
  return findContentIssues(parseCourse(toContentFiles(fixture), failingSimulator)).map((issue) =>
    formatIssue(issue).replace(`${casePath('ferry-tickets')}: `, ''),
  );
}

const setSentenceLengths =
  (...wordCounts: readonly number[]): EditPair =>
  ({ sentences }) =>
    wordCounts.forEach((wordCount, index) => (sentences[index]!.text = fillerText(wordCount)));

test('a pair that follows the rules has no issues, even with two long sentences', () => {
  expect(check(setSentenceLengths(12, 17, 18, 24), { isStrict: true })).toEqual([]);
});

describe('any course gets one issue for', () => {
  test.each<Mistake>([
    ['a sentence without a reason', ({ sentences }) => delete sentences[0]!.why, 'sentences[0].why: say why'],
    ['a flaw with a reason', ({ sentences }) => (sentences[2]!.why = 'Fine.'), 'sentences[2].why: this sentence is'],
    ['a twin that doesn’t clear the original’s flaw', ({ twin }) => (twin.whys = {}), 'twin.whys: add "retry"'],
    ['a reason for an unknown sentence', ({ twin }) => (twin.whys['prnt'] = 'Fine.'), 'Did you mean “print”?'],
    [
      'a twin that clears its own flaw',
      ({ twin }) => Object.assign(twin, { flaw: buildCaseFlaw('board'), whys: { ...twin.whys, board: 'Fine.' } }),
      'twin.whys.board: this sentence is the flaw',
    ],
    ['an unknown flaw', ({ flaw }) => (flaw!.sentence = 'retries'), 'flaw.sentence: there is no sentence retries'],
    ['a repeated sentence ID', ({ sentences }) => (sentences[1]!.id = 'store'), 'sentences: the id store is used'],
    ['a repeated fix ID', ({ flaw }) => (flaw!.fixes[1]!.id = 'key'), 'flaw.fixes: the id key is used'],
    [
      'twins with the same flaw',
      ({ twin, flaw }) => Object.assign(twin, { flaw, whys: {} }),
      'twin.flaw.sentence: both twins have the flaw retry',
    ],
    [
      'two sound twins',
      (pair) =>
        Object.assign(pair, { flaw: undefined, sentences: pair.sentences.map((s) => ({ ...s, why: 'Fine.' })) }),
      'twin: both twins are sound',
    ],
    ['a fact that isn’t there', ({ twin }) => (twin.fact = 'at noon'), 'not 0 times. Copy the phrase'],
    ['a fact that’s there twice', ({ twin }) => (twin.fact = ' for '), 'not 2 times. Quote a longer phrase'],
    [
      'a twin that changes nothing',
      ({ twin }) => (twin.instead = `*${twin.fact}*`),
      'twin.instead: it changes nothing',
    ],
    ['three fixes that work', ({ flaw }) => (flaw!.fixes[2]!.isRight = true), 'exactly 2 fixes, not 3'],
    ['a best fix that fails', ({ flaw }) => flaw!.fixes.reverse(), 'flaw.fixes[0]: the first fix is shown as the best'],
    ['an unknown question', (pair) => (pair.question = 'what-if-mist'), 'question: there is no question'],
    ['an unknown other question', ({ flaw }) => flaw!.otherQuestions.push('why'), 'otherQuestions[1]: there is no'],
    [
      'another question that repeats the twin’s own',
      ({ twin }) => Object.assign(twin, { flaw: buildCaseFlaw('board'), question: 'what-if-night' }),
      'twin.flaw.otherQuestions[0]: what-if-night is already this design’s question',
    ],
    ['an unknown step', ({ twin }) => (twin.teaches = 'two-harbours#none'), 'twin.teaches: there is no paragraph'],
    [
      'an extra step',
      (pair, fixture) => {
        convertToStepsWithExtras(fixture);
        fixture.section.recall = ['ferry-needs-two'];
        pair.teaches = 'two-harbours#letter-and-reply';
      },
      'teaches: a learner may skip',
    ],
    ['a concept’s page', (pair) => (pair.teaches = 'concept/crossing#water-between'), 'teaches: a learner may skip'],
    ['an unknown section', ({ needs }) => needs.push('three-harbours'), 'needs[0]: there is no section'],
    [
      'a deeper section',
      ({ needs }, fixture) => {
        addDeeperSection(fixture);
        needs.push('in-the-fog');
      },
      'needs[0]: a learner may skip in-the-fog',
    ],
    ['an ID that a card has', ({ twin }) => (twin.id = 'reply-is-lost'), 'twin.id: the id reply-is-lost is also used'],
    ['a link to an unknown concept', (pair) => (pair.comment = '[A](concept:tunnel).'), 'comment: there is no concept'],
    [
      'a picture that can’t be drawn',
      ({ twin }) => Object.assign(twin.story.picture, { wires: [{ id: 'order', from: 'kiosk', to: 'bank' }] }),
      'twin.story.picture: in “ferry-tickets-with-keys”',
    ],
    ['no list of what can fail', (_, { track }) => delete track.whatCanFail, 'track.json: whatCanFail: a course with'],
    ['missing facts, which also hide the twin’s fact', (pair) => Object.assign(pair, { facts: undefined }), 'facts'],
  ])('%s', (_, editPair, issue) => {
    expect(check(editPair, { isStrict: false })).toEqual([expect.stringContaining(issue)]);
  });
});

describe('only a strict course gets an issue for', () => {
  test.each<Mistake>([
    ['a short sentence', setSentenceLengths(11), 'sentences[0].text: 11 words; write 12 to 17'],
    ['a very long sentence', setSentenceLengths(25), 'sentences[0].text: 25 words'],
    ['three long sentences', setSentenceLengths(18, 18, 18), 'Shorten 1 of these: store, print, retry.'],
    ...['assumes', 'simply', 'should'].map((word): Mistake => [
      `“${word}” in a sentence`,
      ({ sentences }) => (sentences[4]!.text += ` It ${word}.`),
      `sentences[4].text: no “${word}”`,
    ]),
    ['a double negative', ({ twin }) => (twin.instead = 'not without a key'), 'twin.instead: no double negative'],
    ['stray markup', ({ story }) => (story.text = 'Ann pays *twice.'), 'story.text: a * is not closed'],
  ])('%s', (_, editPair, issue) => {
    expect(check(editPair, { isStrict: true })).toEqual([expect.stringContaining(issue)]);
    expect(check(editPair, { isStrict: false })).toEqual([]);
  });
});
