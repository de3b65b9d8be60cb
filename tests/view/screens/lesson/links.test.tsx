/** Links into and between our course's sections. */
import { cleanup } from '@testing-library/preact';
import { expect, onTestFinished, test, vi } from 'vitest';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const STORM_PATH = '/learn/5.1/the-storm-that-feeds-itself/';

async function openSection(section: string, fragment: string, module = '5.1') {
  const services = fakeServices(content);
  history.replaceState(null, '', `/learn/${module}/${section}/#${fragment}`);
  await renderScreen(lessonScreen, { module, section }, services);
  return services;
}

test('a step’s explanation can link to another section', async () => {
  await openSection('when-retries-make-it-worse', 'budget-must-fit');
  await expect.poll(() => document.querySelector(`[data-step] a[href="${STORM_PATH}"]`)).not.toBeNull();
});

test('a link to a removed paragraph opens the step that replaced it in another section', async () => {
  const { visitedPaths } = await openSection('work-nobody-waits-for', 'reject-what-comes-too-late');
  await expect.poll(() => visitedPaths).toEqual([`${STORM_PATH}#reject-what-comes-too-late`]);
  cleanup();
  await openSection('the-storm-that-feeds-itself', 'reject-what-comes-too-late');
  await expect.poll(() => document.querySelector('[data-step] #a-limit-on-the-queue')).not.toBeNull();
});

test('a link to a block under “At work” scrolls to it in the one-page view', async () => {
  const scroll = vi.spyOn(Element.prototype, 'scrollIntoView');
  onTestFinished(() => scroll.mockRestore());
  await openSection('when-postgresql-says-saved', 'synchronous-commit', '5.3');
  await expect.poll(() => scroll.mock.contexts.at(-1)).toHaveProperty('id', 'synchronous-commit');
  expect(document.querySelector('#synchronous-commit a[href^="https://www.postgresql.org/"]')).not.toBeNull();
});
