// @vitest-environment happy-dom
import { act, cleanup, fireEvent, render, screen, waitFor, within } from '@testing-library/preact';
import { signal } from '@preact/signals';
import { h } from 'preact';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { App } from '#view/app/app.tsx';
import { createNavigation, type AppNavigation } from '#view/app/app-navigation.ts';
import { openPage, type Page } from '#view/app/page.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { useServices, type Services } from '#device/services/services.ts';
import { fakeServices, type FakeServices } from '#tests/support/fake-services.tsx';

let services: FakeServices;
let navigation: AppNavigation;
const updateReady = signal(false);
const applied: string[] = [];
let isSafeToReload = true;

beforeEach(() => {
  updateReady.value = false;
  applied.length = 0;
  isSafeToReload = true;
  services = fakeServices();
  navigation = createNavigation(
    { updateReady, activate: async () => {}, reload: () => void applied.push('apply') },
    async () => isSafeToReload,
  );
});
afterEach(() => {
  cleanup();
  vi.restoreAllMocks();
});

const start = async (path: string, change: Partial<Services> = {}) => {
  history.pushState(null, '', path);
  const running: Services = { ...services, navigation, ...change };
  return show(await openPage(path, running.content), running);
};
const show = (first: Page, running: Services = { ...services, navigation }) =>
  render(<App services={running} navigation={navigation} first={first} />);
const heading = (name: string) => screen.findByRole('heading', { level: 1, name });
const follow = (name: string) => fireEvent.click(screen.getByRole('link', { name }));
const isFocused = async (element: Promise<HTMLElement>) => {
  const wanted = await element;
  await waitFor(() => expect(document.activeElement).toBe(wanted));
};

test('a link opens its page, sets the title, marks the tab, and moves the focus to the heading', async () => {
  await start('/practise/');
  await heading('Practise');
  expect(screen.getByRole('link', { current: 'page' }).textContent).toBe('Practise');
  follow('Learn');
  await isFocused(heading('Ferries'));
  expect(document.title).toBe('Ferries · Quorum');
  expect(location.pathname).toBe('/learn/');
  expect(screen.getByRole('link', { current: 'page' }).textContent).toBe('Learn');
});

test('the first page that the app opens does not take the focus', async () => {
  await start('/practise/');
  await heading('Practise');
  expect(document.activeElement).toBe(document.body);
});

/** Content whose page of questions loads only when the test calls `come`. */
function slowQuestions() {
  let come = () => {};
  const gate = new Promise<void>((resolve) => {
    come = resolve;
  });
  const questions: ContentService['questions'] = async () => {
    await gate;
    return services.content.questions();
  };
  return { content: { ...services.content, questions }, come };
}

test('the old page keeps its scroll position and its focus until the new one is ready', async () => {
  const { content, come } = slowQuestions();
  const scrolled = vi.spyOn(window, 'scrollTo');
  await start('/practise/', { content });
  await heading('Practise');
  const link = screen.getByRole('link', { name: /^Questions to ask/ });
  link.focus();
  fireEvent.click(link);
  await waitFor(() => expect(location.pathname).toBe('/questions/'));
  await act(async () => {});
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Practise');
  expect(document.activeElement).toBe(link);
  expect(scrolled).not.toHaveBeenCalled();
  expect(document.title).toBe('Practise · Quorum');
  come();
  await isFocused(heading('Questions to ask'));
});

/** Returns a function that goes back to the entry that is open now. */
function entryNow() {
  const { state } = history;
  const { href } = location;
  return () => {
    history.replaceState(state, '', href);
    fireEvent(window, new PopStateEvent('popstate'));
  };
}

test('going back gives the focus to the link that was followed, even if it appears only after loading', async () => {
  const read = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([read], services.clock.now());
  let gate = Promise.resolve();
  const rows = (async (kind) => gate.then(() => services.progress.rows(kind))) as Services['progress']['rows'];
  await start('/cards/', { progress: { ...services.progress, rows } });
  fireEvent.click(await screen.findByRole('link', { name: /^Browse all cards/ }));
  await isFocused(heading('All cards'));
  const link = () => screen.findByRole('link', { name: /^Cram \d/ });
  const goBack = entryNow();
  fireEvent.click(await link());
  await screen.findByRole('button', { name: 'Show answer' });
  let load = () => {};
  gate = new Promise((resolve) => (load = resolve));
  goBack();
  await isFocused(heading('All cards'));
  load();
  await isFocused(link());
});

test('a link into a fold of the same page opens it, also in a browser that would leave it closed', async () => {
  await start('/learn/');
  const fold = (await screen.findByText('Papers')).closest('details');
  expect(fold?.open).toBe(false);
  history.pushState(null, '', '#papers');
  fireEvent(window, new PopStateEvent('popstate'));
  await waitFor(() => expect(fold?.open).toBe(true));
});

test('a link that is marked as returning restores the focus, and an ordinary link does not', async () => {
  await start('/practise/');
  const link = () => screen.findByRole('link', { name: /^Questions to ask/ });
  fireEvent.click(await link());
  await isFocused(heading('Questions to ask'));
  const tab = within(screen.getByRole('navigation', { name: 'Main' })).getByRole('link', { name: 'Practise' });
  tab.toggleAttribute('data-returns');
  fireEvent.click(tab);
  await isFocused(link());
  fireEvent.click(await link());
  await isFocused(heading('Questions to ask'));
  tab.toggleAttribute('data-returns');
  fireEvent.click(tab);
  await isFocused(heading('Practise'));
});

test('each entry of the history has its own state, and a screen that is being left cannot write to the next', async () => {
  const stored = { name: 'stored' };
  const held = { name: 'held', isInMemory: true };
  const values = () => [navigation.entryState(stored), navigation.entryState(held)];
  const { content, come } = slowQuestions();
  await start('/practise/', { content });
  navigation.setEntryState(stored, 1);
  navigation.setEntryState(held, 2);
  const goBack = entryNow();
  navigation.setNextEntryState(stored, 3);
  navigation.go('/questions/');
  navigation.setEntryState(stored, 4);
  navigation.rewriteUrl({ fragment: 'late' });
  come();
  await heading('Questions to ask');
  expect([...values(), location.hash]).toEqual([3, undefined, '']);
  goBack();
  await heading('Practise');
  expect(values()).toEqual([1, 2]);
});

test.each(['is still loading', 'is shown'])(
  'a screen whose data arrives when the next page %s cannot change its entry',
  async (nextPage) => {
    const { content, come } = slowQuestions();
    let left!: Services['navigation'];
    function Slow() {
      left = useServices().navigation;
      return <a href="/questions/">Leave</a>;
    }
    history.pushState(null, '', '/slow/');
    const page: Page = { path: '/slow/', tab: null, title: 'Slow', screen: null, view: () => <Slow /> };
    show(page, { ...services, navigation, content });
    follow('Leave');
    if (nextPage === 'is shown') {
      come();
      await heading('Questions to ask');
    }
    const before = [location.href, history.state];
    const key = { name: 'late' };
    left.rewriteUrl({ query: '?late' });
    left.setEntryState(key, 1);
    left.setNextEntryState(key, 2);
    left.replace('/practise/');
    expect([location.href, history.state]).toEqual(before);
    follow('Learn');
    await heading('Ferries');
    expect(navigation.entryState(key)).toBeUndefined();
  },
);

test('a lesson that was opened from a review leads back to the card as the learner left it', async () => {
  const read = { kind: 'sectionRead', section: 'two-harbours', module: '9.1' } as const;
  await services.progress.append([read], services.clock.now());
  await start('/review/');
  fireEvent.click(await screen.findByRole('button', { name: 'Show answer' }));
  const card = screen.getByRole('group', { name: 'Card' }).textContent;
  const lesson = (await screen.findByRole<HTMLAnchorElement>('link', { name: 'See the lesson' })).href;
  const review = history.state;
  follow('See the lesson');
  // On a busy machine, compiling the lesson's code takes longer than a query waits.
  await vi.dynamicImportSettled();
  await screen.findByRole('button', { name: 'Back to the review' });
  // A footnote that the learner taps in the lesson adds an entry to the history, but the way back must still work.
  history.pushState(null, '', '#source-harbour-1999');
  fireEvent(window, new PopStateEvent('popstate'));
  await act(async () => {});
  const entries = [
    { state: null, url: lesson },
    { state: review, url: '/review/' },
  ];
  vi.spyOn(history, 'back').mockImplementation(() => {
    const entry = entries.shift();
    history.replaceState(entry?.state, '', entry?.url);
    fireEvent(window, new PopStateEvent('popstate'));
  });
  fireEvent.click(screen.getByRole('button', { name: 'Back to the review' }));
  expect((await screen.findByRole('group', { name: 'Card' })).textContent).toBe(card);
  expect(screen.queryByRole('button', { name: 'Show answer' })).toBeNull();
  await waitFor(() => expect(screen.queryByRole('button', { name: 'Back to the review' })).toBeNull());
});

test('only a lesson offers the way back to the review, and not any other page that the learner goes to', async () => {
  await start('/review/');
  follow('Practise');
  await heading('Practise');
  expect(screen.queryByRole('button', { name: 'Back to the review' })).toBeNull();
});

test('if the learner follows two links in quick succession, the page of the second one is shown', async () => {
  const { content, come } = slowQuestions();
  await start('/practise/', { content });
  await heading('Practise');
  fireEvent.click(screen.getByRole('link', { name: /^Questions to ask/ }));
  follow('Learn');
  await heading('Ferries');
  come();
  await act(async () => {});
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe('Ferries');
});

test('a page whose content cannot be loaded says so, and offers to try again', async () => {
  const content = { ...services.content, front: () => Promise.reject(new Error('no network')) };
  await start('/learn/', { content });
  expect(await heading('Not on this device')).toBeTruthy();
  expect(screen.getByText('no network')).toBeTruthy();
  expect(screen.getByRole('button', { name: 'Try again' })).toBeTruthy();
});

const broken: Page = {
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
  show(broken, { ...services, navigation, backup });
  expect(await heading('Something went wrong')).toBeTruthy();
  expect(screen.getByText('a bug got through')).toBeTruthy();
  fireEvent.click(screen.getByRole('button', { name: 'Save a backup' }));
  await waitFor(() => expect(services.savedFiles).toEqual([{ name: 'quorum.jsonl', text: 'log' }]));
  follow('Practise');
  expect(await heading('Practise')).toBeTruthy();
  expect(screen.queryByText('a bug got through')).toBeNull();
});

test('if a reload would lose answers, the new version waits and says why', async () => {
  isSafeToReload = false;
  await start('/practise/');
  await act(async () => {
    updateReady.value = true;
  });
  fireEvent.click(await screen.findByRole('button', { name: 'Update now' }));
  expect(await screen.findByText(/Reloading would lose them/)).toBeTruthy();
  expect(applied).toEqual([]);
  fireEvent.click(screen.getByRole('button', { name: 'Reload and lose them' }));
  await waitFor(() => expect(applied).toEqual(['apply']));
});

test('while the progress is rebuilt, a progress bar shows how far it is', async () => {
  const { rebuildFraction } = await import('#view/app/rebuild-fraction.ts');
  await start('/practise/');
  await act(async () => {
    rebuildFraction.value = 0.4;
  });
  expect((await screen.findByRole('progressbar', { name: 'Progress read' })).getAttribute('value')).toBe('0.4');
  await act(async () => {
    rebuildFraction.value = 1;
  });
  await waitFor(() => expect(screen.queryByRole('progressbar', { name: 'Progress read' })).toBeNull());
});

test('the page has a link that skips the tabs, and one live region', async () => {
  await start('/practise/');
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

test('the app can go to a path by itself, as if the learner had followed a link', async () => {
  await start('/practise/');
  await heading('Practise');
  navigation.go('/learn/');
  expect(await heading('Ferries')).toBeTruthy();
  const { length } = history;
  navigation.replace('/practise/');
  expect(await heading('Practise')).toBeTruthy();
  expect(history.length).toBe(length);
});
