/** The links between our course's sections. */
import { cleanup } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';

const content = createPinnedContent();
const STORM_PATH = '/learn/5.1/the-storm-that-feeds-itself/';

async function openSection(section: string, fragment: string) {
  const services = fakeServices(content);
  history.replaceState(null, '', `/learn/5.1/${section}/#${fragment}`);
  await renderScreen(lessonScreen, { module: '5.1', section }, services);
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
