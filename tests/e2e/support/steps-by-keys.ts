/** Answers steps with keys alone, first wrongly and then rightly, whatever their action is. */
import { expect, type Locator, type Page } from '@playwright/test';
import type { StepDriver } from '#authoring/action-authoring.ts';
import { getActionAuthoring } from '#authoring/actions.ts';
import { getActionRules } from '#content/actions/actions.ts';
import type { Step } from '#content/lessons/step.ts';
import { buildStepAnswer } from '#tests/support/step-answers.ts';

/** The keyboard alone and a screen reader have different ways to a control. */
export interface KeyboardDriver {
  /** Goes to a button and presses it. */
  readonly press: (button: Locator) => Promise<void>;
  readonly toggle: (checkbox: Locator) => Promise<void>;
  /** Goes from the radio button that is checked to another one of its group, and checks that. */
  readonly selectRadio: (radios: Locator, from: number, to: number) => Promise<void>;
}

/** `onVerdict` is called once each verdict has the focus, with the reason that the course has for it. */
export async function missThenSolve(
  page: Page,
  { ask, why = '' }: Step,
  keys: KeyboardDriver,
  onVerdict: (reason: string) => Promise<void>,
): Promise<void> {
  const marking = ask && getActionRules(ask).marking;
  if (!ask || !marking) return;
  const reader = readerOf(page, keys);
  const answer = async (isRight: boolean): Promise<void> => {
    const given = buildStepAnswer(ask, isRight);
    await getActionAuthoring(ask).enter(reader, ask, given);
    await expect(page.locator(`[data-verdict=${isRight}]`)).toBeFocused();
    await onVerdict(isRight ? why : (marking.mistake(ask, given).why ?? ''));
  };
  await answer(false);
  if (marking.hasOneTry?.(ask)) await reader.press('Ask me again');
  else await getActionAuthoring(ask).retry?.(reader, ask);
  await expect(page.locator('main :focus')).toBeAttached();
  await answer(true);
}

function readerOf(page: Page, { press, toggle, selectRadio }: KeyboardDriver): StepDriver {
  const named = (name: string) => page.getByRole('button', { name, exact: true });
  const options = page.locator('[data-option] > button');
  return {
    press: (name) => press(named(name)),
    pressInGroup: (_name, index) => press(options.nth(index)),
    type: (name, text) => page.getByRole('textbox', { name, exact: true }).pressSequentially(text),
    mark: async (which, isMarked) => {
      if (typeof which === 'number') {
        const box = page.getByRole('checkbox').nth(which);
        if ((await box.isChecked()) !== isMarked) await toggle(box);
        return expect(box).toBeChecked({ checked: isMarked });
      }
      const button = named(which);
      if ((await button.getAttribute('aria-pressed')) !== String(isMarked)) await press(button);
      await expect(button).toHaveAttribute('aria-pressed', String(isMarked));
    },
    turn: async (position) => {
      const radios = page.getByRole('radiogroup').getByRole('radio');
      const from = await radios.evaluateAll((all) => all.findIndex((radio) => radio.matches(':checked')));
      await selectRadio(radios, from, position);
      await expect(radios.nth(position)).toBeChecked();
    },
    move: (sentence) =>
      press(page.locator('[data-moves] button:not([aria-disabled])').filter({ hasText: sentence }).first()),
  };
}
