/** Reads a section of the fixture as a learner would. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/** Opens a section in a new entry of the history, as a link or a restarted app does. */
export async function openInNewHistoryEntry(
  services: FakeServices,
  hash = '',
  section = 'two-harbours',
): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/learn/9.1/${section}/${hash}`);
  await reloadSection(services, section);
}

/** Shows the entry of the history again, as a reload or Back does, and waits until something takes the focus. */
export async function reloadSection(services: FakeServices, section = 'two-harbours'): Promise<void> {
  cleanup();
  await renderScreen(lessonScreen, { module: '9.1', section }, services.reloaded());
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
}

export const findStepIndicator = (number: number): Promise<HTMLElement> =>
  screen.findByRole('img', { name: new RegExp(`^Step ${number} of`) });

export async function gradeCards(services: FakeServices, ...grades: readonly string[]): Promise<void> {
  for (const grade of grades) {
    await press('Show answer');
    services.advanceTime({ ms: MIN_READING_MS });
    await press(grade);
  }
}

export async function finishFixtureSection(services: FakeServices): Promise<void> {
  await press('Go to wrap-up');
  await gradeCards(services, 'Got it', 'Got it');
  await waitForSectionSaved();
}

/** The ending's primary button only becomes a link once the log has been written. */
export const waitForSectionSaved = (): Promise<void> =>
  waitFor(() => expect(document.querySelector('[data-foot] a[data-primary]')).not.toBeNull());

export function expandDetails(summary: string): HTMLDetailsElement {
  const fold = screen.getByText(summary).closest('details')!;
  fold.open = true;
  fireEvent(fold, new Event('toggle'));
  return fold;
}

/** Follows a link within the open section. */
export function followHashLink(hash: string): void {
  history.pushState(null, '', location.pathname + hash);
  fireEvent(window, new Event('popstate'));
  fireEvent(window, new Event('hashchange'));
}

/** The places and answers in the log, as in `at how-deep` and `step:how-many false`, and the kinds of all other events. */
export async function readLogLines(services: FakeServices): Promise<readonly string[]> {
  return (await unwrapValue(services.progress.events())).map((event) => {
    if ('screen' in event) return `at ${event.step ?? event.screen}`;
    return 'prompt' in event && 'isRight' in event ? `${event.prompt.split('#').at(-1)} ${event.isRight}` : event.kind;
  });
}
