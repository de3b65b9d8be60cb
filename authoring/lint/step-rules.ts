import { getActionRules } from '#content/actions/actions.ts';
import { countWords } from '#content/text/markup.ts';
import type { Section } from '#content/lessons/section.ts';
import { hasStepVerdict } from '#content/lessons/step-answers.ts';
import type { Step } from '#content/lessons/step.ts';
import { getActionAuthoring } from '../actions.ts';
import { allSections, type Course } from '../course.ts';
import {
  markAsFlaw,
  markAsStyle,
  issueAt,
  issueIf,
  locateChild,
  withRemedy,
  type ContentIssue,
  type Located,
} from '../issue.ts';
import { listMainSteps } from '../main-steps.ts';
import type { LintRule } from './lint-index.ts';

const MAX_MAIN_STEPS = 12;
const MAX_STEP_WORDS = 70;

/**
 * Checks that each section of steps keeps the learner active, and that each step has the right fields for its action
 * (`ask`), which is the question or task that the step sets.
 */
export const checkSteps: LintRule = (course) =>
  allSections(course).flatMap((section) => {
    const { steps } = section.value;
    if (!steps) return [];
    return [
      ...markAsStyle(checkPacing(section, steps)),
      ...steps.flatMap((step, index) => {
        const located = locateChild(section, `steps[${index}]`, step);
        return [
          ...checkStepFields(located),
          ...checkStepAction(located),
          ...(course.track.value.isStrict ? markAsStyle(checkStrictStep(located)) : []),
        ];
      }),
    ];
  });

function checkPacing(section: Located<Section>, steps: readonly Step[]): readonly ContentIssue[] {
  const actions = steps.flatMap(({ ask }) => ask ?? []);
  const hasThreePassiveSteps = steps.some(
    (_, index) => index >= 2 && steps.slice(index - 2, index + 1).every(({ ask }) => !ask),
  );
  const hasHandsOnAction = actions.some((ask) => getActionAuthoring(ask).isHandsOn);
  return [
    ...issueIf(
      actions.length * 3 < steps.length * 2,
      section,
      'steps',
      'two steps in three need an action, so add an "ask" to more of them',
    ),
    ...issueIf(hasThreePassiveSteps, section, 'steps', 'three steps in a row have no action, so add an "ask" to one'),
    ...issueIf(
      !hasHandsOnAction,
      section,
      'steps',
      'a section needs more than multiple choice, so give one step an "ask" of the kind "point", "dial", "predict" or "move"',
    ),
  ];
}

function checkStepFields(step: Located<Step>): readonly ContentIssue[] {
  const { text, ask, why, picture, after } = step.value;
  const isMarked = hasStepVerdict(step.value);
  // The only action that isn't marked right or wrong is answering in your own words.
  const asksForOwnWords = ask !== undefined && !isMarked;
  // `needed` is required, `wanted` is only house style, and `own` means that the action draws its own picture.
  const pictureRequirement = ask ? getActionAuthoring(ask).picture : 'wanted';
  const textIssues = issueIf(
    (text === undefined) !== asksForOwnWords,
    step,
    'text',
    'every step has a text, unless it asks for own words',
  );
  return [
    ...(isMarked ? markAsStyle(textIssues) : textIssues),
    ...issueIf(isMarked && why === undefined, step, 'why', 'add a “why” beside “ask”, which explains the right answer'),
    ...markAsFlaw(
      issueIf(
        !isMarked && why !== undefined,
        step,
        'why',
        'this step has no right answer to explain, so remove its “why”',
      ),
    ),
    ...withRemedy('Add one from docs/how-to/draw-a-picture.md.', [
      ...markAsStyle(issueIf(!picture && pictureRequirement === 'wanted', step, 'picture', 'a step needs a picture')),
      ...issueIf(!picture && pictureRequirement === 'needed', step, 'picture', 'a step needs a picture'),
    ]),
    ...issueIf(
      picture !== undefined && pictureRequirement === 'own',
      step,
      'picture',
      'the run or the stage is the picture of this step',
    ),
    // `after` says how the correct answer changes the picture.
    ...issueIf(after !== undefined && !(isMarked && picture), step, 'after', 'there is no answer or picture to change'),
  ];
}

function checkStepAction(step: Located<Step>): readonly ContentIssue[] {
  const { ask } = step.value;
  return ask ? getActionAuthoring(ask).issues(locateChild(step, 'ask', ask)) : [];
}

/**
 * In a strict course, every wrong answer needs an explanation, and a target in a picture can't be just a text label.
 */
function checkStrictStep(step: Located<Step>): readonly ContentIssue[] {
  const { ask } = step.value;
  const marking = ask && getActionRules(ask).marking;
  if (!ask || !marking) return [];
  const unexplainedAnswers = (getActionAuthoring(ask).wrongAnswers?.(ask) ?? []).filter(
    (answer) => !marking.mistake(ask, answer).why,
  );
  const reasons = unexplainedAnswers.map(
    (answer) => getActionAuthoring(ask).describeMissingReason?.(ask, answer) ?? 'a wrong answer has no reason',
  );
  const textOnlyTargets = (getActionRules(ask).targets?.(ask) ?? []).filter(({ label }) => label !== undefined);
  return [
    ...[...new Set(reasons)].map((reason) => issueAt(step, 'ask', reason)),
    ...issueIf(
      textOnlyTargets.length > 0,
      step,
      'ask.targets',
      'answers that are only words are the options of a “choose”',
    ),
  ];
}

/** These limits only produce warnings, because an author can exceed them when an explanation needs the space. */
export const findStepWarnings = (course: Course): readonly ContentIssue[] =>
  allSections(course).flatMap((section) => {
    const { steps = [] } = section.value;
    const mainStepCount = listMainSteps(section.value).length;
    const tooManyStepsReason = `${mainStepCount} main steps; a section has at most ${MAX_MAIN_STEPS}, so make some of them extra steps`;
    return [
      ...issueIf(mainStepCount > MAX_MAIN_STEPS, section, 'steps', tooManyStepsReason),
      ...steps.flatMap((step, index) => {
        const wordCount = countWords(`${step.text ?? ''} ${hasStepVerdict(step) ? step.ask?.prompt : ''}`);
        const reason = `${wordCount} words with the question; a step should have at most ${MAX_STEP_WORDS}`;
        return issueIf(wordCount > MAX_STEP_WORDS, section, `steps[${index}].text`, reason);
      }),
    ];
  });
