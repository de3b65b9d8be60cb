import { act, render, screen, waitFor, within } from '@testing-library/preact';
import { expect, test } from 'vitest';
import { moduleScreen } from '#view/screens/module/module-screen.tsx';
import { PrintOnly } from '#view/features/print/print-only.tsx';
import { lessonScreen } from '#view/screens/lesson/lesson-screen.tsx';
import { progressScreen } from '#view/screens/progress/progress-screen.tsx';
import { questionsScreen } from '#view/screens/questions/questions-screen.tsx';
import { fakeServices, renderScreen } from '#tests/support/fake-services.tsx';
import { createPinnedContent } from '#tests/support/pinned-course.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { outageScreen } from '#view/screens/outages/outage-screen.tsx';

/** Waits for the print view's code to load. */
const waitForPrintView = () => act(async () => {});
/** Fires `beforeprint` and waits one microtask, because a browser lays out the page straight after that. */
const fireBeforePrint = async () => {
  window.dispatchEvent(new Event('beforeprint'));
  await Promise.resolve();
};
/** Keeps firing `beforeprint` until the print view has loaded and rendered. */
const printScreen = () =>
  waitFor(async () => {
    await fireBeforePrint();
    expect(queryPrintView()).not.toBeNull();
  });
const queryPrintView = () => document.querySelector<HTMLElement>('[data-print="only"], [data-print="also"]');
const withinPrintView = () => within(queryPrintView() as HTMLElement);

test('the print view only exists while the browser is printing', async () => {
  const load =
    async () =>
    ({ words }: { readonly words: string }) => <p>{words}</p>;
  render(<PrintOnly load={load} props={{ words: 'Print' }} />);
  await waitForPrintView();
  expect(screen.queryByText('Print')).toBeNull();
  await fireBeforePrint();
  expect(screen.getByText('Print')).toBeTruthy();
  window.dispatchEvent(new Event('afterprint'));
  await Promise.resolve();
  expect(screen.queryByText('Print')).toBeNull();
});

test('if the print view’s code can’t be loaded, the screen itself is printed', async () => {
  render(<PrintOnly load={() => Promise.reject(new Error('offline'))} props={{}} />);
  await waitForPrintView();
  await fireBeforePrint();
  expect(queryPrintView()).toBeNull();
});

test('a printed section has all its screens, the steps of each figure, and its sources', async () => {
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, fakeServices());
  await printScreen();
  expect(withinPrintView().getByRole('heading', { level: 1, name: 'Two harbours' })).toBeTruthy();
  for (const name of ['At the quay', 'On the water', 'Flashcards', 'Sources']) {
    expect(withinPrintView().getByRole('heading', { level: 2, name })).toBeTruthy();
  }
  expect(withinPrintView().getByRole('img', { name: /A letter\. .* all 3 steps shown/ })).toBeTruthy();
  const steps = withinPrintView().getByRole('list', { name: 'Steps in: A letter' });
  expect(
    within(steps)
      .getAllByRole('listitem')
      .map(({ textContent }) => textContent),
  ).toEqual(['North sends a letter.', 'South reads it.', 'South replies. The reply is lost.']);
  expect(withinPrintView().getByText('The Harbour Book!')).toBeTruthy();
  expect(withinPrintView().queryAllByRole('button')).toEqual([]);
});

test('printed paragraphs have no IDs, because the paragraphs on the screen already use them', async () => {
  await renderScreen(lessonScreen, { module: '9.1', section: 'two-harbours' }, fakeServices());
  await printScreen();
  expect(queryPrintView()?.querySelector('#two-are-enough, #long-way, #depths')).toBeNull();
});

test('a printed section mentions a recorded run but omits its commands, which need the warning on the run’s own page', async () => {
  await renderScreen(lessonScreen, { module: '5.2', section: 'operating-etcd' }, fakeServices(createPinnedContent()));
  await printScreen();
  expect(queryPrintView()?.textContent).toContain('Seen on etcd');
  expect(queryPrintView()?.textContent).not.toMatch(/etcdctl (compact|defrag)|kill -/);
});

test('the table of questions prints with space for the answers', async () => {
  await renderScreen(questionsScreen, {}, fakeServices());
  await printScreen();
  expect(queryPrintView()?.textContent).toMatch(/Answer(.+\?){6}/);
});

test('a printed module has its own page, and then every section', async () => {
  await renderScreen(moduleScreen, { module: '9.1' }, fakeServices());
  expect(screen.getByRole('button', { name: 'Print this module' })).toBeTruthy();
  await printScreen();
  // "also" means that the screen is printed as well as the print view.
  expect(queryPrintView()?.dataset['print']).toBe('also');
  expect(withinPrintView().getByRole('heading', { level: 2, name: 'Two harbours' })).toBeTruthy();
  expect(withinPrintView().getByRole('heading', { level: 3, name: 'On the water' })).toBeTruthy();
});

test('a printed outage has its evidence, its answers and its lesson', async () => {
  await renderScreen(outageScreen, { id: 'matrix-2025' }, fakeServices(createPinnedContent()));
  await printScreen();
  for (const text of [/the log began to fail/, /would stop at the first missing file/, /^Two numbers matter/]) {
    withinPrintView().getByText(text);
  }
});

test('printing the Progress screen gives the course record, with the date, sections, checks and concepts', async () => {
  const services = fakeServices();
  const attempt = { attempt: 'a1', module: '9.1' };
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'checkStarted', ...attempt, items: [] },
    { kind: 'checkFinished', ...attempt, right: 9, of: 10, passed: true },
  );
  await renderScreen(progressScreen, {}, services);
  await screen.findByRole('link', { name: /^History and course record/ });
  await printScreen();
  expect(withinPrintView().getByText('22 November 2026')).toBeTruthy();
  expect(withinPrintView().getByRole('list', { name: 'Modules' }).textContent).toContain('Crossing 1 of 1');
  expect(withinPrintView().getByText('9 of 10, passed · 22 November 2026')).toBeTruthy();
  expect(
    withinPrintView()
      .getByRole('row', { name: /^Crossing/ })
      .querySelectorAll('[data-done]'),
  ).toHaveLength(1);
  expect(withinPrintView().getByText(/^This record is self-assessed/)).toBeTruthy();
});
