/** Helpers that work through a fixture section as a learner would. */
import { cleanup, fireEvent, screen, waitFor } from '@testing-library/preact';
import { expect } from 'vitest';
import { MIN_READING_MS } from '#view/features/cards/double-tap.ts';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';

/** Opens a section in a new history entry, as following a link or restarting the app does. */
export async function openInNewHistoryEntry(
  services: FakeServices,
  hash = '',
  section = 'two-harbours',
): Promise<void> {
  cleanup();
  history.replaceState(null, '', `/learn/9.1/${section}/${hash}`);
  await reloadSection(services, section);
}

/** Renders the current history entry again, as a reload or Back does, and waits until an element takes the focus. */
export async function reloadSection(services: FakeServices, section = 'two-harbours'): Promise<void> {
  cleanup();
  await renderScreen(lessonScreen, { module: '9.1', section }, services.reloaded());
  await waitFor(() => expect(document.activeElement).not.toBe(document.body));
}

export const findStepIndicator = (stepNumber: number): Promise<HTMLElement> =>
  screen.findByRole('img', { name: new RegExp(`^Step ${stepNumber} of`) });

/** Reveals and grades one card per entry of `grades`, which are button names such as 'Got it'. */
export async function gradeCards(services: FakeServices, ...grades: readonly string[]): Promise<void> {
  for (const grade of grades) {
    await press('Show answer');
    services.advanceTime({ ms: MIN_READING_MS });
    await press(grade);
  }
}

/** Jumps past the remaining steps, gets both cards right, and waits until the section is saved. */
export async function finishFixtureSection(services: FakeServices): Promise<void> {
  await press('Go to wrap-up');
  await gradeCards(services, 'Got it', 'Got it');
  await waitForSectionSaved();
}

/** Waits until the wrap-up's primary button is a link, which only happens once the log has been written. */
export const waitForSectionSaved = (): Promise<void> =>
  waitFor(() => expect(document.querySelector('[data-foot] a[data-primary]')).not.toBeNull());

export function expandDetails(summary: string): HTMLDetailsElement {
  const details = screen.getByText(summary).closest('details')!;
  details.open = true;
  fireEvent(details, new Event('toggle'));
  return details;
}

/** Follows a link within the open section. */
export function followHashLink(hash: string): void {
  history.pushState(null, '', location.pathname + hash);
  fireEvent(window, new Event('popstate'));
  fireEvent(window, new Event('hashchange'));
}

/**
 * Returns one line per logged event: `at how-deep` for a position, `step:how-many false` for an answer, and the event's
 * kind for anything else.
 */
export async function readLogLines(services: FakeServices): Promise<readonly string[]> {
  return (await unwrapValue(services.progress.events())).map((event) => {
    if ('screen' in event) return `at ${event.step ?? event.screen}`;
    return 'prompt' in event && 'isRight' in event ? `${event.prompt.split('#').at(-1)} ${event.isRight}` : event.kind;
  });
}
