import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { signal } from '@preact/signals';
import { h } from 'preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { App } from '#app/app.tsx';
import { createNavigation, type AppNavigation } from '#app/navigation/app-navigation.ts';
import { openPage, type Page } from '#app/page.ts';
import { CAME_FROM } from '#device/services/browser/navigation-service.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { useServices, type Services } from '#device/services/services.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';

let services: FakeServices;
let navigation: AppNavigation;
const updateReady = signal(false);
const reloads: string[] = [];
let isSafeToReload = true;

beforeEach(() => {
  updateReady.value = false;
  reloads.length = 0;
  isSafeToReload = true;
  services = fakeServices();
  navigation = createNavigation(
    { updateReady, activate: async () => {}, reload: () => void reloads.push('apply') },
    async () => isSafeToReload,
  );
});
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const startApp = async (path: string, overrides: Partial<Services> = {}) => {
  history.pushState(null, '', path);
  const appServices: Services = { ...services, navigation, ...overrides };
  return renderApp(await openPage(path, appServices.content), appServices);
};
const renderApp = (firstPage: Page, appServices: Services = { ...services, navigation }) =>
  render(<App services={appServices} navigation={navigation} firstPage={firstPage} />);
const findHeading = (name: string) => screen.findByRole('heading', { level: 1, name });
const followLink = (name: string) => fireEvent.click(screen.getByRole('link', { name }));
const expectFocusOn = async (pendingElement: Promise<HTMLElement>) => {
  const element = await pendingElement;
  await waitFor(() => expect(document.activeElement).toBe(element));
};

test('a link opens its page, sets the title, highlights the tab and moves the focus to the heading', async () => {
  await startApp('/practise/');
  await findHeading('Practise');
  expect(screen.getByRole('link', { current: 'page' }).textContent).toBe('Practise');
  followLink('Learn');
  await expectFocusOn(findHeading('Ferries'));
  expect(document.title).toBe('Ferries · Quorum');
  expect(location.pathname).toBe('/learn/');
  expect(screen.getByRole('link', { current: 'page' }).textContent).toBe('Learn');
});

test('the first page that the app opens does not take the focus', async () => {
  await startApp('/practise/');
  await findHeading('Practise');
  expect(document.activeElement).toBe(document.body);
});

/** Returns a content service whose `questions` call stays pending until the test calls `finishLoading`. */
function delayQuestions() {
  let finishLoading = () => {};
  const gate = new Promise<void>((resolve) => {
    finishLoading = resolve;
  });
  const questions: ContentService['questions'] = async () => {
    await gate;
    return services.content.questions();
  };
  return { content: { ...services.content, questions }, finishLoading };
}

test('the old page keeps its scroll position and its focus until the new one is ready', async () => {
  const { content, finishLoading } = delayQuestions();
  const scrollToSpy = vi.spyOn(window, 'scrollTo');
  await startApp('/practise/', { content });
  await findHeading('Practise');
  const link = screen.getByRole('link', { name: /^Questions to ask/ });
  link.focus();
  fireEvent.click(link);
  await waitFor(() => expect(location.pathname).toBe('/questions/'));
  // Let any pending render finish, to show that the page still hasn't changed.
  await act(async () => {});
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Practise');
  expect(document.activeElement).toBe(link);
  expect(scrollToSpy).not.toHaveBeenCalled();
  expect(document.title).toBe('Practise · Quorum');
  finishLoading();
  await expectFocusOn(findHeading('Questions to ask'));
});

/** Returns a function that simulates going back to the current history entry. */
function captureHistoryEntry() {
  const { state } = history;
  const { href } = location;
  return () => {
    history.replaceState(state, '', href);
    fireEvent(window, new PopStateEvent('popstate'));
  };
}

test('going back focuses the link that was followed, even if it only appears after loading', async () => {
  const sectionReadEvent = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([sectionReadEvent], services.clock.now());
  // Reads of the progress rows wait for `gate`, so replacing it below delays the list's data.
  let gate = Promise.resolve();
  const rows = (async (kind) => gate.then(() => services.progress.rows(kind))) as Services['progress']['rows'];
  await startApp('/cards/', { progress: { ...services.progress, rows } });
  fireEvent.click(await screen.findByRole('link', { name: /^Browse all cards/ }));
  await expectFocusOn(findHeading('All cards'));
  const findCramLink = () => screen.findByRole('link', { name: /^Cram \d/ });
  const goBack = captureHistoryEntry();
  fireEvent.click(await findCramLink());
  await screen.findByRole('button', { name: 'Show answer' });
  let releaseRows = () => {};
  gate = new Promise((resolve) => (releaseRows = resolve));
  goBack();
  await expectFocusOn(findHeading('All cards'));
  releaseRows();
  await expectFocusOn(findCramLink());
});

test('a link into a collapsed section of the same page opens it, even in a browser that would leave it closed', async () => {
  await startApp('/learn/');
  const details = (await screen.findByText('Papers')).closest('details');
  expect(details?.open).toBe(false);
  history.pushState(null, '', '#papers');
  fireEvent(window, new PopStateEvent('popstate'));
  await waitFor(() => expect(details?.open).toBe(true));
});

test('a link with data-returns restores the focus, and an ordinary link doesn’t', async () => {
  await startApp('/practise/');
  const findQuestionsLink = () => screen.findByRole('link', { name: /^Questions to ask/ });
  fireEvent.click(await findQuestionsLink());
  await expectFocusOn(findHeading('Questions to ask'));
  const tab = within(screen.getByRole('navigation', { name: 'Main' })).getByRole('link', { name: 'Practise' });
  tab.toggleAttribute('data-returns');
  fireEvent.click(tab);
  await expectFocusOn(findQuestionsLink());
  fireEvent.click(await findQuestionsLink());
  await expectFocusOn(findHeading('Questions to ask'));
  tab.toggleAttribute('data-returns');
  fireEvent.click(tab);
  await expectFocusOn(findHeading('Practise'));
});

test('each history entry has its own state, and an outgoing screen can’t write to the next entry', async () => {
  const storedKey = { name: 'stored' };
  const inMemoryKey = { name: 'held', isInMemory: true };
  const readEntryValues = () => [navigation.entryState(storedKey), navigation.entryState(inMemoryKey)];
  const { content, finishLoading } = delayQuestions();
  await startApp('/practise/', { content });
  // The numbers 1 to 4 only identify the writes.
  navigation.setEntryState(storedKey, 1);
  navigation.setEntryState(inMemoryKey, 2);
  const goBack = captureHistoryEntry();
  navigation.setNextEntryState(storedKey, 3);
  navigation.go('/questions/');
  // The outgoing screen is still shown, so these two late changes must not reach either history entry.
  navigation.setEntryState(storedKey, 4);
  navigation.rewriteUrl({ fragment: 'late' });
  finishLoading();
  await findHeading('Questions to ask');
  expect([...readEntryValues(), location.hash]).toEqual([3, undefined, '']);
  goBack();
  await findHeading('Practise');
  expect(readEntryValues()).toEqual([1, 2]);
});

test.each(['is still loading', 'is shown'])(
  'a screen whose data arrives when the next page %s can’t change that page’s history entry',
  async (nextPageState) => {
    const { content, finishLoading } = delayQuestions();
    let staleNavigation!: Services['navigation'];
    function SlowScreen() {
      staleNavigation = useServices().navigation;
      return <a href="/questions/">Leave</a>;
    }
    history.pushState(null, '', '/slow/');
    const page: Page = { path: '/slow/', tab: null, title: 'Slow', screen: null, view: () => <SlowScreen /> };
    renderApp(page, { ...services, navigation, content });
    followLink('Leave');
    if (nextPageState === 'is shown') {
      finishLoading();
      await findHeading('Questions to ask');
    }
    const entryBefore = [location.href, history.state];
    const key = { name: 'late' };
    staleNavigation.rewriteUrl({ query: '?late' });
    staleNavigation.setEntryState(key, 1);
    staleNavigation.setNextEntryState(key, 2);
    staleNavigation.replace('/practise/');
    expect([location.href, history.state]).toEqual(entryBefore);
    followLink('Learn');
    await findHeading('Ferries');
    expect(navigation.entryState(key)).toBeUndefined();
  },
);

test('a lesson that was opened from a review leads back to the card as the learner left it', async () => {
  const sectionReadEvent = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([sectionReadEvent], services.clock.now());
  await startApp('/review/');
  fireEvent.click(await screen.findByRole('button', { name: 'Show answer' }));
  const cardText = screen.getByRole('group', { name: 'Card' }).textContent;
  const lessonUrl = (await screen.findByRole<HTMLAnchorElement>('link', { name: 'See the section' })).href;
  const reviewState = history.state;
  followLink('See the section');
  // On a busy machine, compiling the lesson's code takes longer than the `findByRole` timeout.
  await vi.dynamicImportSettled();
  await screen.findByRole('button', { name: 'Back to the review' });
  // Tapping a footnote in the lesson adds a history entry, but "Back to the review" must still work.
  history.pushState(null, '', '#source-harbour-1999');
  fireEvent(window, new PopStateEvent('popstate'));
  await act(async () => {});
  // Fake the two entries that going back passes through: the lesson without its fragment, and then the review.
  const entries = [
    { state: null, url: lessonUrl },
    { state: reviewState, url: '/review/' },
  ];
  vi.spyOn(history, 'back').mockImplementation(() => {
    const entry = entries.shift();
    history.replaceState(entry?.state, '', entry?.url);
    fireEvent(window, new PopStateEvent('popstate'));
  });
  fireEvent.click(screen.getByRole('button', { name: 'Back to the review' }));
  expect((await screen.findByRole('group', { name: 'Card' })).textContent).toBe(cardText);
  expect(screen.queryByRole('button', { name: 'Show answer' })).toBeNull();
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Back to the review' })).toBeNull());
});

test('leaving a review for a page that isn’t a lesson doesn’t show the "Back to the review" button', async () => {
  await startApp('/review/');
  followLink('Practise');
  await findHeading('Practise');
  expect(screen.queryByRole('button', { name: 'Back to the review' })).toBeNull();
});

test('moving on from a review to another activity doesn’t offer a way back to the review', async () => {
  await startApp('/review/');
  await act(() => navigation.go('/check/9.1/#start'));
  await vi.dynamicImportSettled();
  await screen.findByRole('img', { name: /^Question 1 of / });
  expect(navigation.entryState(CAME_FROM)).toBeUndefined();
});

test('if the learner follows two links in quick succession, the second link’s page is shown', async () => {
  const { content, finishLoading } = delayQuestions();
  await startApp('/practise/', { content });
  await findHeading('Practise');
  fireEvent.click(screen.getByRole('link', { name: /^Questions to ask/ }));
  followLink('Learn');
  await findHeading('Ferries');
  finishLoading();
  await act(async () => {});
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Ferries');
});

test('a page whose content cannot be loaded says so, and offers to try again', async () => {
  const content = { ...services.content, front: () => Promise.reject(new Error('no network')) };
  await startApp('/learn/', { content });
  expect(await findHeading('Not on this device')).toBeTruthy();
  expect(screen.getByText('no network')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Try again' })).toBeTruthy();
});

const crashingPage: Page = {
  path: '/broken/',
  tab: 'you',
  title: 'Broken',
  screen: null,
  view: () =>
    h(() => {
      throw new Error('a bug got through');
    }, {}),
};

test('a page that crashes says so, offers a backup, and still lets the learner go to other pages', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {});
  history.replaceState(null, '', '/broken/');
  const backup = {
    ...services.backup,
    exportBackup: async () => ({ ok: true as const, value: { name: 'quorum.jsonl', text: 'log', events: 1 } }),
  };
  renderApp(crashingPage, { ...services, navigation, backup });
  expect(await findHeading('Something went wrong')).toBeTruthy();
  expect(screen.getByText('a bug got through')).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Save a backup' }));
  await waitFor(() => expect(services.savedFiles).toEqual([{ name: 'quorum.jsonl', text: 'log' }]));
  followLink('Practise');
  expect(await findHeading('Practise')).toBeTruthy();
  expect(screen.queryByText('a bug got through')).toBeNull();
});

test('if a reload would lose answers, the new version waits and says why', async () => {
  isSafeToReload = false;
  await startApp('/practise/');
  await act(async () => {
    updateReady.value = true;
  });
  fireEvent.click(await screen.findByRole('button', { name: 'Update now' }));
  expect(await screen.findByText(/Reloading would lose them/)).toBeTruthy();
  expect(reloads).toEqual([]);
  fireEvent.click(screen.getByRole('button', { name: 'Reload and lose them' }));
  await waitFor(() => expect(reloads).toEqual(['apply']));
});

test('a progress bar is shown while the learner’s progress is being rebuilt', async () => {
  const { rebuildFraction } = await import('#app/shell/rebuild-fraction.ts');
  await startApp('/practise/');
  await act(async () => {
    rebuildFraction.value = 0.4;
  });
  expect((await screen.findByRole('progressbar', { name: 'Progress read' })).getAttribute('value')).toBe('0.4');
  await act(async () => {
    rebuildFraction.value = 1;
  });
  await waitFor(() => expect(screen.queryByRole('progressbar', { name: 'Progress read' })).toBeNull());
});

test('the page has a skip link, exactly one live region and the main navigation links', async () => {
  await startApp('/practise/');
  expect(screen.getByRole('link', { name: 'Skip to content' }).getAttribute('href')).toBe('#main');
  expect(screen.getByRole('main').id).toBe('main');
  expect(screen.getAllByRole('status')).toHaveLength(1);
  const tabs = screen.getByRole('navigation', { name: 'Main' });
  expect([...tabs.querySelectorAll('a')].map((link) => link.getAttribute('href'))).toEqual([
    '/',
    '/',
    '/learn/',
    '/practise/',
    '/you/',
    '/you/settings/',
    '/you/sync/',
  ]);
});

test('the app can navigate programmatically, as if the learner had followed a link', async () => {
  await startApp('/practise/');
  await findHeading('Practise');
  navigation.go('/learn/');
  expect(await findHeading('Ferries')).toBeTruthy();
  const { length } = history;
  navigation.replace('/practise/');
  expect(await findHeading('Practise')).toBeTruthy();
  expect(history.length).toBe(length);
});
