/**
 * Contract tests for every kind of step action (a step's `ask`, such as a multiple-choice question or a dial), run
 * against the sample that the action defines. An action is "marked" if its answers are graded as correct or incorrect.
 */
import { describe, expect, test } from 'vitest';
import { getActionAuthoring } from '#authoring/actions.ts';
import { measureWorkload } from '#authoring/reading-time.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { describeStepAnswer, getStepTexts } from '#content/lessons/step-answers.ts';
import { step as stepSchema } from '#content/lessons/step.ts';
import { MAX_IDENTIFIER_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { lintFixtureAfter, validFixture } from './fixture.ts';
import { getLastSampleStep, markedSampleAsks, sampleAsks, buildSampleStep, withSampleStep } from './sample-steps.ts';

describe.each(sampleAsks)('the action $kind', (sample) => {
  const sourcePath = `authoring/actions/${sample.kind}.ts`;

  test('has a sample that passes the schema and the content check', () => {
    expect(
      stepSchema.safeParse(buildSampleStep(sample)).error?.issues,
      `fix the sample in ${sourcePath}`,
    ).toBeUndefined();
    const issues = lintFixtureAfter(withSampleStep(sample)).filter((issue) => issue.includes('steps['));
    expect(issues, `fix the sample or the checks in ${sourcePath}`).toEqual([]);
  });

  test('has wrong answers if and only if it is a marked action', () => {
    expect(getActionAuthoring(sample).wrongAnswers !== null, `fix wrongAnswers in ${sourcePath}`).toBe(
      getActionRules(sample).marking !== null,
    );
  });

  test('counts towards its section’s estimated time', () => {
    const { section, module } = validFixture();
    const { actionSeconds, questionWordCount } = measureWorkload(
      [{ ...section, guess: undefined, screens: [], steps: [buildSampleStep(sample)] }],
      module,
    );
    expect(actionSeconds, `fix seconds in ${sourcePath}`).toBeGreaterThan(0);
    expect(questionWordCount).toBeGreaterThan(0);
  });

  test('leaves no stray full stop in bookmark or search text', async () => {
    const step = getLastSampleStep((await fixtureContent(withSampleStep(sample)).module('9.1'))!.sections[0]!);
    expect(getStepTexts(step).join(' ')).not.toMatch(/ \.( |$)|\.\.( |$)/);
  });
});

describe.each(markedSampleAsks)('the marked action $kind', async (sample) => {
  const sourcePath = `src/content/actions/${sample.kind}.ts`;
  const { ask } = getLastSampleStep((await fixtureContent(withSampleStep(sample)).module('9.1'))!.sections[0]!);
  const marking = getActionRules(ask).marking!;

  test('marks its solution as correct and its wrong answer as incorrect', () => {
    expect(marking.isRight(ask, buildStepAnswer(ask, true)), `${sourcePath} marks its solution as wrong`).toBe(true);
    expect(marking.isRight(ask, buildStepAnswer(ask, false)), `${sourcePath} marks the wrong answer as right`).toBe(
      false,
    );
  });

  test.each([true, false])('round-trips an answer through the log (correct: %s)', (isRight) => {
    const answer = buildStepAnswer(ask, isRight);
    const choice = marking.toLog(answer);
    expect(choice, 'a backup with an empty choice is refused').not.toBe('');
    expect(choice.length, 'a backup with a longer choice is refused').toBeLessThanOrEqual(MAX_IDENTIFIER_CHARACTERS);
    expect(marking.fromLog(choice, isRight), `in ${sourcePath}, fromLog does not undo toLog`).toEqual(answer);
  });

  test('describes its correct answer with closing punctuation', () => {
    expect(describeStepAnswer(ask), `fix describe in ${sourcePath}`).toMatch(/\w.*[.?]”?$/);
  });
});
