/** What every action of a step has to do, tried on its sample. */
import { describe, expect, test } from 'vitest';
import { actionOf } from '#authoring/actions.ts';
import { workloadOf } from '#authoring/reading-time.ts';
import { rulesOf } from '#content/actions/actions.ts';
import { rightAnswerOf, textsOfStep } from '#content/lessons/step-answers.ts';
import { step as stepSchema } from '#content/lessons/step.ts';
import { LONGEST_NAME_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { answerTo } from '#tests/support/step-answers.ts';
import { issuesAfter, soundFixture } from './fixture.ts';
import { lastStepOf, markedSamples, samples, stepWith, withSample } from './sample-steps.ts';

describe.each(samples)('the action $kind', (sample) => {
  const file = `authoring/actions/${sample.kind}.ts`;

  test('has a sample that passes the schema and the content check', () => {
    expect(stepSchema.safeParse(stepWith(sample)).error?.issues, `mend the sample in ${file}`).toBeUndefined();
    const issues = issuesAfter(withSample(sample)).filter((issue) => issue.includes('steps['));
    expect(issues, `mend the sample or the checks in ${file}`).toEqual([]);
  });

  test('has a wrong answer exactly if it is marked', () => {
    expect(actionOf(sample).wrongAnswers !== null, `mend wrongAnswers in ${file}`).toBe(
      rulesOf(sample).marking !== null,
    );
  });

  test('counts towards the time of its section', () => {
    const { section, module } = soundFixture();
    const { actionSeconds, questionWords } = workloadOf(
      [{ ...section, guess: undefined, screens: [], steps: [stepWith(sample)] }],
      module,
    );
    expect(actionSeconds, `mend seconds in ${file}`).toBeGreaterThan(0);
    expect(questionWords).toBeGreaterThan(0);
  });

  test('leaves no stray full stop in a bookmark or in the search', async () => {
    const step = lastStepOf((await fixtureContent(withSample(sample)).module('9.1'))!.sections[0]!);
    expect(textsOfStep(step).join(' ')).not.toMatch(/ \.( |$)|\.\.( |$)/);
  });
});

describe.each(markedSamples)('the marked action $kind', async (sample) => {
  const file = `src/content/actions/${sample.kind}.ts`;
  const { ask } = lastStepOf((await fixtureContent(withSample(sample)).module('9.1'))!.sections[0]!);
  const marking = rulesOf(ask).marking!;

  test('marks its solution as right, and its wrong answer as wrong', () => {
    expect(marking.isRight(ask, answerTo(ask, true)), `${file} marks its solution as wrong`).toBe(true);
    expect(marking.isRight(ask, answerTo(ask, false)), `${file} marks the wrong answer as right`).toBe(false);
  });

  test.each([true, false])('gets an answer back from the log (right: %s)', (isRight) => {
    const answer = answerTo(ask, isRight);
    const choice = marking.toLog(answer);
    expect(choice, 'a backup with an empty choice is refused').not.toBe('');
    expect(choice.length, 'a backup with a longer choice is refused').toBeLessThanOrEqual(LONGEST_NAME_CHARACTERS);
    expect(marking.fromLog(choice, isRight), `in ${file}, fromLog does not undo toLog`).toEqual(answer);
  });

  test('tells its right answer with a full stop', () => {
    expect(rightAnswerOf(ask), `mend told in ${file}`).toMatch(/\w.*[.?]”?$/);
  });
});
