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

const MOST_STEPS = 12;
const MOST_WORDS = 70;

/** A section of steps lets its reader act, and each step has what its action needs. */
export const checkSteps: LintRule = (course) =>
  allSections(course).flatMap((section) => {
    const { steps } = section.value;
    if (!steps) return [];
    return [
      ...markAsStyle(paceIssues(section, steps)),
      ...steps.flatMap((step, index) => {
        const located = locateChild(section, `steps[${index}]`, step);
        return [
          ...partIssues(located),
          ...askIssues(located),
          ...(course.track.value.isStrict ? markAsStyle(strictIssues(located)) : []),
        ];
      }),
    ];
  });

function paceIssues(section: Located<Section>, steps: readonly Step[]): readonly ContentIssue[] {
  const asks = steps.flatMap(({ ask }) => ask ?? []);
  const hasLull = steps.some((_, index) => index >= 2 && steps.slice(index - 2, index + 1).every(({ ask }) => !ask));
  const isVaried = asks.some((ask) => getActionAuthoring(ask).isHandsOn);
  return [
    ...issueIf(
      asks.length * 3 < steps.length * 2,
      section,
      'steps',
      'two steps in three need an action, so add an "ask" to more of them',
    ),
    ...issueIf(hasLull, section, 'steps', 'three steps in a row have no action, so add an "ask" to one'),
    ...issueIf(
      !isVaried,
      section,
      'steps',
      'a section needs more than multiple choice, so give one step an "ask" of the kind "point", "dial", "predict" or "move"',
    ),
  ];
}

function partIssues(step: Located<Step>): readonly ContentIssue[] {
  const { text, ask, why, picture, after } = step.value;
  const hasVerdict = hasStepVerdict(step.value);
  const isWritten = ask !== undefined && !hasVerdict;
  const wanted = ask ? getActionAuthoring(ask).picture : 'wanted';
  const textIssues = issueIf(
    (text === undefined) !== isWritten,
    step,
    'text',
    'every step has a text, unless it asks for own words',
  );
  return [
    ...(hasVerdict ? markAsStyle(textIssues) : textIssues),
    ...issueIf(
      hasVerdict && why === undefined,
      step,
      'why',
      'add a “why” beside “ask”, which explains the right answer',
    ),
    ...markAsFlaw(
      issueIf(
        !hasVerdict && why !== undefined,
        step,
        'why',
        'this step has no right answer to explain, so remove its “why”',
      ),
    ),
    ...withRemedy('Add one from docs/how-to/draw-a-picture.md.', [
      ...markAsStyle(issueIf(!picture && wanted === 'wanted', step, 'picture', 'a step needs a picture')),
      ...issueIf(!picture && wanted === 'needed', step, 'picture', 'a step needs a picture'),
    ]),
    ...issueIf(
      picture !== undefined && wanted === 'own',
      step,
      'picture',
      'the run or the stage is the picture of this step',
    ),
    ...issueIf(
      after !== undefined && !(hasVerdict && picture),
      step,
      'after',
      'there is no answer or picture to change',
    ),
  ];
}

function askIssues(step: Located<Step>): readonly ContentIssue[] {
  const { ask } = step.value;
  return ask ? getActionAuthoring(ask).issues(locateChild(step, 'ask', ask)) : [];
}

/** In a strict course, no wrong answer goes without a reason, and no option is only words in a picture. */
function strictIssues(step: Located<Step>): readonly ContentIssue[] {
  const { ask } = step.value;
  const marking = ask && getActionRules(ask).marking;
  if (!ask || !marking) return [];
  const unexplained = (getActionAuthoring(ask).wrongAnswers?.(ask) ?? []).filter(
    (answer) => !marking.mistake(ask, answer).why,
  );
  const reasons = unexplained.map(
    (answer) => getActionAuthoring(ask).askForReason?.(ask, answer) ?? 'a wrong answer has no reason',
  );
  const pills = (getActionRules(ask).targets?.(ask) ?? []).filter(({ label }) => label !== undefined);
  return [
    ...[...new Set(reasons)].map((reason) => issueAt(step, 'ask', reason)),
    ...issueIf(pills.length > 0, step, 'ask.targets', 'answers that are only words are the options of a “choose”'),
  ];
}

/** An author may pass these limits wherever understanding needs the room. */
export const findStepWarnings = (course: Course): readonly ContentIssue[] =>
  allSections(course).flatMap((section) => {
    const { steps = [] } = section.value;
    const main = listMainSteps(section.value).length;
    const tooMany = `${main} main steps; a section has at most ${MOST_STEPS}, so make some of them extra steps`;
    return [
      ...issueIf(main > MOST_STEPS, section, 'steps', tooMany),
      ...steps.flatMap((step, index) => {
        const words = countWords(`${step.text ?? ''} ${hasStepVerdict(step) ? step.ask?.prompt : ''}`);
        const reason = `${words} words with the question; a step should have at most ${MOST_WORDS}`;
        return issueIf(words > MOST_WORDS, section, `steps[${index}].text`, reason);
      }),
    ];
  });
