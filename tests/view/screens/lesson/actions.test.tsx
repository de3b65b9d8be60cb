// @vitest-environment happy-dom
/** What the widget of every action has to do, tried on its sample. */
import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { describe, expect, test } from 'vitest';
import type { StepDriver } from '#authoring/action-authoring.ts';
import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import { markupToPlainText } from '#content/text/markup.ts';
import { describeStepAnswer } from '#content/lessons/step-answers.ts';
import type { StepAction } from '#content/lessons/step.ts';
import { MAX_IDENTIFIER_CHARACTERS } from '#study/progress/log/log-limits.ts';
import { StepAsProse } from '#view/features/reading/step-as-prose.tsx';
import { createLessonModel } from '#view/screens/lesson/lesson-model.ts';
import { prepareStep, StepView } from '#view/screens/lesson/step/step-view.tsx';
import {
  getLastSampleStep,
  markedSampleAsks,
  SAMPLE_WHY,
  sampleAsks,
  withSampleStep,
} from '#tests/authoring/sample-steps.ts';
import { fakeServices, renderWithServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const exits = { onNext: () => {}, onOnePage: () => {}, onBack: undefined, onSkipSection: undefined };
const inGroup = async (name: string) => within(await screen.findByRole('group', { name }));

const reader: StepDriver = {
  press: async (name) => void fireEvent.click(await screen.findByRole('button', { name })),
  pressInGroup: async (group, index) => void fireEvent.click((await inGroup(group)).getAllByRole('button')[index]!),
  type: async (name, value) =>
    void fireEvent.input(await screen.findByRole('textbox', { name }), { target: { value } }),
  mark: async (which, isMarked) => {
    const button =
      typeof which === 'string'
        ? await screen.findByRole('button', { name: which })
        : (await inGroup('Your answer')).getAllByRole('checkbox')[which]!;
    if (button.matches('[aria-pressed=true], :checked') !== isMarked) fireEvent.click(button);
  },
  turn: async (position) => void fireEvent.click((await screen.findAllByRole('radio'))[position]!),
  move: async (name) => void fireEvent.click((await inGroup('Possible moves')).getByRole('button', { name })),
};

/** Units are joined to their numbers by a space that does not break. */
const wordsOf = (text: string): string => text.replaceAll(/\s+/g, ' ');
const shown = (): string => wordsOf(document.body.textContent);
const verdict = () => document.querySelector<HTMLElement>('[data-verdict]')?.dataset['verdict'];
const hasVerdict = (wanted: string) => waitFor(() => expect(verdict()).toBe(wanted));
const verdictHasFocus = () =>
  waitFor(() => expect(document.activeElement).toBe(document.querySelector('[data-verdict]')));

async function lessonWith(sample: StepAction) {
  const services = fakeServices(fixtureContent(withSampleStep(sample)));
  const content = (await services.content.module('9.1'))!;
  const section = content.sections[0]!;
  const step = { ...getLastSampleStep(section), screen: 3 };
  const { ask } = step;
  await prepareStep(section, step);
  return {
    section,
    step,
    ask,
    enter: (isRight: boolean) => getActionAuthoring(ask).enter(reader, ask, buildStepAnswer(ask, isRight)),
    stored: async () => (await unwrapValue(services.progress.events())).filter(({ kind }) => kind === 'promptAnswered'),
    /** Opens the step as a new visit does, or as a link to it does. */
    open: async (link = '') => {
      cleanup();
      const model = createLessonModel(services, content, section);
      await model.load(link);
      if (link === '') model.goTo(section.steps.length - 1);
      renderWithServices(services, <StepView {...{ step, model, exits }} />);
      await waitFor(() => expect(shown()).toContain(wordsOf(markupToPlainText(ask.prompt))));
      return model;
    },
  };
}

describe.each(sampleAsks)('the action $kind', (sample) => {
  test('shows its question, and can be worked', async () => {
    const { open, enter } = await lessonWith(sample);
    await open();
    await enter(true);
    expect(await screen.findByRole('button', { name: 'Next' })).toBeTruthy();
  });

  test('stands on the one page with its answer', async () => {
    const { section, step, ask } = await lessonWith(sample);
    const { answer, points = [] } = getActionRules(ask).describe(ask);
    render(<StepAsProse steps={section.steps} step={step} records={[]} />);
    const told = [answer, ...points.map(({ text }) => text)];
    expect(told.join('')).not.toBe('');
    for (const text of [ask.prompt, ...told]) expect(shown()).toContain(wordsOf(markupToPlainText(text)));
  });
});

describe.each(markedSampleAsks)('the marked action $kind', (sample) => {
  test('answers a mistake with its own reason, keeps the story, and then takes the right answer', async () => {
    const { step, ask, open, enter, stored } = await lessonWith(sample);
    const marking = getActionRules(ask).marking!;
    const reason = wordsOf(markupToPlainText(marking.mistake(ask, buildStepAnswer(ask, false)).why ?? ''));
    expect(reason, 'the sample needs a reason for its wrong answer').not.toBe('');
    await open();
    for (const text of [reason, SAMPLE_WHY]) expect(shown()).not.toContain(text);
    expect(screen.queryByRole('button', { name: 'Next' })).toBeNull();
    await enter(false);
    await hasVerdict('false');
    await verdictHasFocus();
    for (const text of [reason, markupToPlainText(step.text!).replace(/\.$/, '').trim()])
      expect(shown()).toContain(text);
    const hasOneTry = marking.hasOneTry?.(ask) === true;
    expect(shown().includes(SAMPLE_WHY), 'only the last try gives the answer away').toBe(hasOneTry);
    await (hasOneTry ? reader.press('Ask me again') : getActionAuthoring(ask).retry?.(reader, ask));
    await enter(true);
    await hasVerdict('true');
    await verdictHasFocus();
    expect(shown()).toContain(SAMPLE_WHY);
    await waitFor(async () => expect(await stored()).toMatchObject([{ isRight: false }]));
  });

  test('shows its answer to whoever asks for it, and can be asked again', async () => {
    const { step, ask, open } = await lessonWith(sample);
    await open();
    await reader.press('Show answer');
    await hasVerdict('shown');
    await verdictHasFocus();
    for (const text of [SAMPLE_WHY, wordsOf(markupToPlainText(describeStepAnswer(ask)))])
      expect(shown()).toContain(text);
    expect(screen.getByRole('button', { name: 'Next' })).toBeTruthy();
    await reader.press('Ask me again');
    expect(verdict()).toBeUndefined();
    await waitFor(() => expect(document.activeElement?.id).toBe(step.id));
  });

  test.each([true, false])('stores an answer, and says the same after a reload (right: %s)', async (isRight) => {
    const { ask, open, enter, stored } = await lessonWith(sample);
    await open();
    await enter(isRight);
    await hasVerdict(String(isRight));
    const choice = getActionRules(ask).marking?.toLog(buildStepAnswer(ask, isRight));
    await waitFor(async () => expect(await stored()).toMatchObject([{ choice, isRight }]));
    const said = () => document.querySelector('[data-verdict]')?.textContent;
    const before = said();
    await open();
    expect(said()).toBe(before);
  });

  test('shows its answer to a link, and stores none', async () => {
    const { step, open, stored } = await lessonWith(sample);
    await open(step.id);
    await hasVerdict('shown');
    expect(await stored()).toEqual([]);
  });

  test('bears an answer that was stored before the step was edited', async () => {
    const { step, open, enter } = await lessonWith(sample);
    const model = await open();
    await act(() => model.answerStep(step, { choice: 'long-gone 99', isRight: false }));
    await hasVerdict('false');
    await reader.press('Ask me again');
    await enter(true);
    await hasVerdict('true');
  });
});

test('an answer that is too long for a backup is cut, and keeps its verdict', async () => {
  const targets = [0, 1, 2, 3, 4, 5].map((index) => ({
    id: `${'far-'.repeat(11)}${index}`,
    name: `Buoy ${index}`,
    at: [30 + index * 50, 20] as [number, number],
    isRight: index > 0,
  }));
  const { open, enter, stored } = await lessonWith({ kind: 'point', prompt: 'Which?', isSeveral: true, targets });
  await open();
  await enter(true);
  await hasVerdict('true');
  const choice = expect.stringMatching(new RegExp(`^.{${MAX_IDENTIFIER_CHARACTERS}}$`));
  await waitFor(async () => expect(await stored()).toMatchObject([{ choice, isRight: true }]));
});
