import { describe, expect, test } from 'vitest';
import { lintFixtureAfter, getFixtureItem, fixturePaths } from '../fixture.ts';
import { lintStepsAfter } from '../steps-fixture.ts';

describe('no text may contain phrases that the course avoids:', () => {
  test.each([
    ['It works!', 'no exclamation marks'],
    ['Oops, wrong.', 'no “Oops”'],
    ['You simply wait.', 'no “simply”'],
    ['Obviously it is lost.', 'no “obviously”'],
    ['It is lost, of course.', 'no “of course”'],
  ])('%s', (text, reason) => {
    expect(lintFixtureAfter(({ module }) => (module.summary = text))).toEqual([
      `${fixturePaths.module}: summary: ${reason}`,
    ]);
  });

  test('the rule also applies to titles and labels', () => {
    expect(lintFixtureAfter(({ section }) => Object.assign(section, { title: 'Fog!' }))).toEqual([
      `${fixturePaths.section}: title: no exclamation marks`,
    ]);
  });

  test('the rule doesn’t apply to code', () => {
    expect(lintFixtureAfter(({ module }) => (module.summary = 'Write `!ready`.'))).toEqual([]);
  });
});

describe('no option may contain phrases that give the answer away:', () => {
  const lintOptions = (...texts: readonly string[]) =>
    lintFixtureAfter((fixture) => {
      getFixtureItem(fixture, 'single').options.forEach((option, index) => (option.text = texts[index] ?? option.text));
    });
  const formatOptionIssue = (index: number, reason: string) =>
    `${fixturePaths.items}: items[0].options[${index}].text: ${reason}`;

  test.each([
    ['All of the above', 'no “all of the above” or similar options'],
    ['None of the above', 'no “all of the above” or similar options'],
    ['Both of these work', 'no “all of the above” or similar options'],
    ['It is always so', 'no “always” in an option'],
    ['It is never so now', 'no “never” in an option'],
    ['It is not unsafe', 'no double negative'],
    ['It cannot not stop', 'no double negative'],
  ])('%s', (text, reason) => expect(lintOptions('Engines ahead', text)).toEqual([formatOptionIssue(1, reason)]));

  test('the rule also applies to predictions', () => {
    expect(
      lintFixtureAfter((fixture) =>
        Object.assign(getFixtureItem(fixture, 'predict').options[0] ?? {}, { text: 'Never heard' }),
      ),
    ).toEqual([`${fixturePaths.items}: items[22].options[0].text: no “never” in an option`]);
  });

  test('if a question asks what is not true, its options may not contain a negation', () => {
    const prompt = 'Which of these does not float?';
    expect(lintFixtureAfter((fixture) => Object.assign(getFixtureItem(fixture, 'single'), { prompt }))).toEqual([]);
    const issues = lintFixtureAfter((fixture) => {
      getFixtureItem(fixture, 'single').prompt = prompt;
      Object.assign(getFixtureItem(fixture, 'single').options[2] ?? {}, { text: 'What has no keel' });
    });
    expect(issues).toEqual([formatOptionIssue(2, 'no double negative: the question already asks what is not true')]);
  });

  test('a question may ask for what is true in one place but not in another', () => {
    const issues = lintFixtureAfter((fixture) => {
      getFixtureItem(fixture, 'single').prompt = 'Which can happen at sea, but not in port?';
      Object.assign(getFixtureItem(fixture, 'single').options[2] ?? {}, { text: 'What has no keel' });
    });
    expect(issues).toEqual([]);
  });
});

test('text with unbalanced markup is reported', () => {
  expect(lintFixtureAfter(({ module }) => (module.summary = 'Half **bold.'))).toEqual([
    `${fixturePaths.module}: summary: a * is not closed`,
  ]);
});

describe('a line break', () => {
  const lineBreakIssues = [expect.stringContaining('line breaks are not understood')];
  const lintersByLocation: Record<string, (text: string) => readonly string[]> = {
    'a block': (text) =>
      lintFixtureAfter(({ section }) => Object.assign(section.screens[1]?.blocks[0] ?? {}, { text })),
    '“At work” after steps': (text) =>
      lintStepsAfter(({ section }) => section.atWork?.push({ kind: 'paragraph', id: 'retry', text })),
    'an explanation of a concept': (text) =>
      lintFixtureAfter(({ concepts }) => concepts[0]?.explanation.push({ id: 'retry', text })),
  };

  test.each(Object.entries(lintersByLocation))(
    'in %s is only allowed as a blank line between paragraphs',
    (_, lintText) => {
      expect(lintText('You wait.\n\nYou retry.')).toEqual([]);
      expect(lintText('You wait.\nYou retry.')).toEqual(lineBreakIssues);
      expect(lintText('**You wait.\n\nYou retry.**')).toEqual(lineBreakIssues);
    },
  );

  test('is rejected in text that’s shown as a single paragraph', () => {
    expect(lintFixtureAfter(({ module }) => (module.summary = 'You wait.\n\nYou retry.'))).toEqual(lineBreakIssues);
  });
});
