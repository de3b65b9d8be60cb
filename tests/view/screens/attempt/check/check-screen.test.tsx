import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Item } from '#content/questions/item.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import { checkScreen } from '#view/screens/attempt/check/check-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { holdWrites } from '#tests/support/held-writes.ts';
import { press } from '#tests/support/press.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';

let services: FakeServices;
beforeEach(() => {
  history.replaceState(null, '', '/check/9.1/');
  shortcutsEnabled.value = true;
});

const buildContentOfKind = (kind: Item['kind']) =>
  fixtureContent((fixture) => void (fixture.items = fixture.items.filter((item) => item.kind === kind)));
/** Renders the check screen with fresh services. */
const openCheck = async (content = buildContentOfKind('single')) => {
  services = fakeServices(content);
  await renderCheck();
};
const renderCheck = () => renderScreen(checkScreen, { module: '9.1' }, services);
const getButton = (name: string | RegExp) => screen.getByRole('button', { name });
const clickButton = (name: string | RegExp) => fireEvent.click(getButton(name));
/** Waits until the Start button is enabled, and clicks it. */
const startCheck = async () => {
  await waitFor(() => expect(getButton('Start').getAttribute('aria-disabled')).toBeNull());
  clickButton('Start');
};
const pressKey = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
const readEventKinds = async () => (await unwrapValue(services.progress.events())).map((event) => event.kind);
const chooseOption = (name: RegExp) => fireEvent.click(screen.getByRole('radio', { name }));
/** Query options that skip hidden text, because the verdict repeats some reasons for screen readers. */
const visibleTextOptions = { exact: false, ignore: '.hidden-text' };
const CORRECT_OPTION = /Engines ahead/;
const WRONG_OPTION = /Engines astern/;

test('a module without a bank has no check', async () => {
  expect(await checkScreen.load({ module: '9.9' }, fixtureContent())).toBeUndefined();
});

test('the start page explains the check and what it takes to pass', async () => {
  await openCheck(fixtureContent());
  expect(screen.getByRole('heading', { level: 1, name: 'Check 9.1' })).toBeTruthy();
  expect(screen.getByText(/Get 8 of 10 right to pass\./)).toBeTruthy();
  expect(await screen.findByText(/covers \d unread sections?/)).toBeTruthy();
  expect(screen.queryByText('Your attempts')).toBeNull();
});

test('an attempt keeps its date in another time zone', async () => {
  const homeServices = fakeServices(fixtureContent());
  await appendTestEvents(homeServices, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '9.1',
    right: 9,
    of: 10,
    passed: true,
  });
  // The fake clock reads noon on 22 November. Moving 720 minutes west makes it midnight, which is still the previous
  // study day.
  const { at, offset } = homeServices.clock.now();
  services = { ...homeServices, clock: { ...homeServices.clock, now: () => ({ at, offset: offset - 720 }) } };
  await renderCheck();
  expect((await screen.findByRole('link', { name: /^9 of 10/ })).textContent).toContain('22 November 2026');
});

test('choosing an option and a confidence level submits the answer, which gets a verdict and is saved', async () => {
  await openCheck();
  await startCheck();
  expect(getButton(/Sure/).getAttribute('aria-disabled')).toBe('true');
  // This click must do nothing, because no option has been chosen yet.
  clickButton(/Sure/);
  chooseOption(WRONG_OPTION);
  clickButton(/Sure/);
  expect(screen.getByText('Not quite.')).toBeTruthy();
  expect(await screen.findByText(/You were sure.*back tomorrow/)).toBeTruthy();
  expect(screen.getByText('Wrong:')).toBeTruthy();
  await waitFor(async () => expect(await readEventKinds()).toEqual(['checkStarted', 'checkAnswered']));
});

test('number keys choose an option, a letter says how sure the learner is, and Space continues', async () => {
  await openCheck();
  await startCheck();
  const question = screen.getByRole('heading', { level: 1 }).textContent;
  await waitFor(() => expect(document.activeElement?.tagName).toBe('H1'));
  pressKey('2');
  expect(screen.getAllByRole<HTMLInputElement>('radio').map(({ checked }) => checked)).toEqual([false, true, false]);
  pressKey('T');
  await waitFor(() => expect(document.activeElement?.textContent).toMatch(/Correct|correct/));
  pressKey(' ');
  expect(screen.getByRole('heading', { level: 1 }).textContent).not.toBe(question);
});

test('if shortcuts are switched off, the keys do nothing and are not shown', async () => {
  shortcutsEnabled.value = false;
  await openCheck();
  await startCheck();
  pressKey('1');
  expect(screen.getAllByRole<HTMLInputElement>('radio').some(({ checked }) => checked)).toBe(false);
  expect(getButton('Guess').textContent).toBe('Guess');
});

test('"See the section" leads to the paragraph, and going back leads to the answer', async () => {
  await openCheck();
  await startCheck();
  chooseOption(WRONG_OPTION);
  clickButton(/Think so/);
  const lessonLink = screen.getByRole('link', { name: 'See the section' });
  expect(lessonLink.getAttribute('href')).toBe('/learn/9.1/two-harbours/#two-are-enough');
  await waitFor(async () => expect(await readEventKinds()).toContain('checkAnswered'));
  await waitFor(() => expect(location.hash).not.toBe(''));
  cleanup();
  await renderCheck();
  expect(await screen.findByText('Not quite.')).toBeTruthy();
  expect(screen.getByText('Wrong:')).toBeTruthy();
});

test('after a wrong answer, the learner can try a similar item, which is not scored', async () => {
  await openCheck();
  await startCheck();
  chooseOption(WRONG_OPTION);
  clickButton(/Think so/);
  clickButton('Try another like it');
  expect(screen.getByText('Extra question · not scored')).toBeTruthy();
  expect(screen.queryByRole('button', { name: /Sure/ })).toBeNull();
  chooseOption(CORRECT_OPTION);
  clickButton('Submit');
  expect(screen.getByText('Correct.')).toBeTruthy();
  clickButton('Next');
  await screen.findByRole('img', { name: 'Question 2 of 10, 1 answered' });
  await expect.poll(readEventKinds).toEqual(['checkStarted', 'checkAnswered', 'questionSeen']);
});

/** Builds content with single-choice items that each have their own card and paragraph, plus any overrides. */
const buildUnrelatedItems = (getOverrides: (item: Item, index: number) => Partial<Item>) =>
  fixtureContent((fixture) => {
    const singleChoiceItems = fixture.items.filter(({ kind }) => kind === 'single');
    fixture.items = singleChoiceItems.map((item, index) => {
      const overrides = {
        card: `card-${index}`,
        teaches: `two-harbours#paragraph-${index}`,
        ...getOverrides(item, index),
      };
      return Object.assign(item, overrides);
    });
  });

test('if a similar item shares only the concept, its button names that concept', async () => {
  await openCheck(buildUnrelatedItems(() => ({ concept: 'crossing' })));
  await startCheck();
  chooseOption(WRONG_OPTION);
  clickButton(/Think so/);
  expect(screen.queryByRole('button', { name: 'Try another like it' })).toBeNull();
  clickButton('Try another on “Crossing”');
  expect(screen.getByText('Extra question · not scored')).toBeTruthy();
});

test('an unfinished check can be continued from its start page', async () => {
  await openCheck();
  await startCheck();
  chooseOption(CORRECT_OPTION);
  clickButton(/Sure/);
  expect(screen.queryByRole('button', { name: /^Try another/ })).toBeNull();
  clickButton('Next');
  const question = screen.getByRole('heading', { level: 1 }).textContent;
  await waitFor(async () => expect(await readEventKinds()).toContain('checkAnswered'));
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  await renderCheck();
  expect(await screen.findByText('Check in progress: 1 of 10 answered.')).toBeTruthy();
  clickButton('Continue');
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe(question);
});

test('an attempt that can no longer pass can be abandoned, and a link to one of its answers doesn’t reopen it', async () => {
  await openCheck();
  await startCheck();
  // Three misses out of ten put the pass mark of 8 out of reach.
  for (let index = 0; index < 3; index++) {
    if (index > 0) clickButton('Next');
    chooseOption(WRONG_OPTION);
    clickButton(/Sure/);
  }
  await screen.findByRole('img', { name: /3 answered$/ });
  const lastMissFragment = location.hash;
  const reopenAt = (fragment: string) => {
    cleanup();
    history.replaceState(null, '', `/check/9.1/${fragment}`);
    return renderCheck();
  };
  const cards = await unwrapValue(services.progress.rows('card'));
  services.advanceTime({ days: 7 });
  await reopenAt('');
  await screen.findByText(/You can no longer reach 8 correct answers/);
  clickButton('New attempt');
  // Skip the abandoned attempt's four events: its start and three answers.
  await waitFor(async () => expect((await readEventKinds()).slice(4)).toEqual(['checkStarted']));
  expect(await unwrapValue(services.progress.rows('card'))).toEqual(cards);
  await reopenAt(lastMissFragment);
  await waitFor(() => expect(screen.getByRole('button', { name: 'Start' }).hasAttribute('aria-disabled')).toBe(false));
});

test('updates wait while an item is open', async () => {
  await openCheck();
  expect(services.countUpdateHolds()).toBe(0);
  await startCheck();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  cleanup();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
});

/** Starts a check and answers all ten questions, getting the first `missCount` wrong. */
const completeCheck = async (missCount: number) => {
  await startCheck();
  for (let index = 0; index < 10; index++) {
    chooseOption(index < missCount ? WRONG_OPTION : CORRECT_OPTION);
    clickButton(/Sure/);
    clickButton(index < 9 ? 'Next' : 'See results');
  }
};

test('the pass that completes the course leads to its closing page once saved, and a later pass to the normal result', async () => {
  const answerAllAndSeeResults = async () => {
    for (let index = 0; index < 10; index++) {
      chooseOption(CORRECT_OPTION);
      clickButton(/Sure/);
      await screen.findByRole('img', { name: new RegExp(`, ${index + 1} answered$`) });
      clickButton(index < 9 ? 'Next' : 'See results');
    }
  };
  await openCheck();
  await startCheck();
  await answerAllAndSeeResults();
  expect(services.visitedPaths).toEqual(['/you/finished/']);
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  services.advanceTime({ days: 1 });
  await renderCheck();
  fireEvent.click(await screen.findByRole('button', { name: 'New attempt' }));
  await answerAllAndSeeResults();
  expect((await screen.findByRole('link', { name: 'See where you stand' })).getAttribute('href')).toBe(
    '/you/finished/',
  );
  expect(services.visitedPaths).toHaveLength(1);
});

test('eight correct answers are a pass, and the result suggests what to read', async () => {
  await openCheck();
  await completeCheck(2);
  expect(await screen.findByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
  const sectionLink = screen.getByRole('link', { name: /^Two harbours/ });
  expect(sectionLink.textContent).toBe('Two harbours\u00A02 missed');
  await waitFor(async () => expect(await readEventKinds()).toContain('checkFinished'));
});

test('the result appears only when it is saved', async () => {
  await openCheck();
  const writeGate = holdWrites(services);
  cleanup();
  await renderScreen(checkScreen, { module: '9.1' }, writeGate.services);
  writeGate.hold();
  await completeCheck(2);
  expect(await screen.findByText('Saving your answers.')).toBeTruthy();
  expect(screen.queryByRole('heading', { name: 'Passed: 8 of 10' })).toBeNull();
  writeGate.letThrough();
  expect(await screen.findByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
});

test('a failed retake says that the earlier pass still counts', async () => {
  await openCheck();
  await completeCheck(2);
  await screen.findByRole('heading', { name: 'Passed: 8 of 10' });
  const attempt = { attempt: 'retake', module: '9.1' };
  await appendTestEvents(
    services,
    { kind: 'checkStarted', ...attempt, items: [] },
    { kind: 'checkFinished', ...attempt, right: 0, of: 10, passed: false },
  );
  cleanup();
  history.replaceState(null, '', '/check/9.1/#retake');
  await renderCheck();
  await screen.findByRole('heading', { name: 'Below the pass mark: 0 of 10' });
  screen.getByText(/Your earlier pass still counts/);
});

test('after failing without reading, the main button opens the first unread section, and nothing is skipped', async () => {
  await openCheck();
  await completeCheck(3);
  await screen.findByRole('link', { name: 'Retry the missed questions' });
  screen.getByText('1 section to read');
  expect(document.querySelector('[data-foot] [data-primary]')?.getAttribute('href')).toBe('/learn/9.1/two-harbours/');
  expect(await readEventKinds()).not.toContain('sectionMarked');
});

test('failing lists a skipped section with a missed question, which stays skipped', async () => {
  services = fakeServices(buildContentOfKind('single'));
  await appendTestEvents(services, { kind: 'sectionMarked', section: 'two-harbours', module: '9.1', isKnown: true });
  await renderCheck();
  await completeCheck(5);
  await screen.findByText(/^The check returns to your plan/);
  const sectionLink = screen.getByRole('link', { name: /^Two harbours/ });
  expect([sectionLink.getAttribute('href'), sectionLink.closest('details')?.open]).toEqual([
    '/learn/9.1/two-harbours/',
    true,
  ]);
  expect(await unwrapValue(services.progress.row('section', 'two-harbours'))).toMatchObject({ isSkipped: true });
});

test('after failing on a deadline’s last day, the main button starts a new attempt', async () => {
  services = fakeServices(buildContentOfKind('single'));
  await appendTestEvents(
    services,
    { kind: 'sectionRead', section: 'two-harbours', module: '9.1' },
    { kind: 'settingChanged', name: 'readyBy', value: toStudyDay(services.clock.now()) },
  );
  await renderCheck();
  await completeCheck(5);
  await screen.findByText(/^You can retake it now/);
  expect(document.querySelector('[data-foot] [data-primary]')).toBe(getButton('New attempt'));
});

test('a learner who has read the module but not passed can take another check, with new items', async () => {
  services = fakeServices(buildContentOfKind('single'));
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await renderCheck();
  await completeCheck(5);
  expect(await screen.findByRole('heading', { name: 'Not passed yet: 5 of 10' })).toBeTruthy();
  const missLinks = within(screen.getByRole('list', { name: 'What to remember' })).getAllByRole('link');
  expect(missLinks.map(({ textContent }) => textContent)).toEqual(
    Array.from({ length: 5 }, () => expect.stringMatching(/^Crossing\s(?!.*(wrong|missed))\w/)),
  );
  screen.getByRole('heading', { name: 'What to remember' });
  await screen.findByText(/within two study days/);
  await screen.findByRole('link', { name: 'Done for today' });
  const footerTexts = [...document.querySelectorAll('[data-foot] :is(a, button, p)')].map(
    ({ textContent }) => textContent,
  );
  expect(footerTexts).toEqual([
    'Retry the missed questions',
    'Done for today',
    'Retrying is practice, so your score won’t change.',
  ]);
  clickButton('New attempt');
  await screen.findByRole('img', { name: 'Question 1 of 10, 0 answered' });
  await waitFor(async () => expect((await readEventKinds()).filter((kind) => kind === 'checkStarted')).toHaveLength(2));
});

/** Follows the first link with this name, whose `href` must be a URL fragment. */
const followHashLink = (name: string | RegExp) => {
  location.hash = screen.getAllByRole('link', { name })[0]?.getAttribute('href') ?? '';
  fireEvent(window, new Event('hashchange'));
};

test('a past attempt shows each mistake with both answers, the reasons and a link to its step, even after a reload', async () => {
  await openCheck();
  await completeCheck(3);
  expect(within(await screen.findByRole('list', { name: 'What to remember' })).getAllByRole('link')).toHaveLength(3);
  expect(within(screen.getByRole('list', { name: 'What you got right' })).getAllByRole('link')).toHaveLength(7);
  followHashLink(/^Crossing\s/);
  await waitFor(() => expect(location.hash).toMatch(/\/\d+$/));
  cleanup();
  await renderCheck();
  expect(await screen.findByText('Wrong:')).toBeTruthy();
  expect(screen.getByText('Right, the quay is free.', visibleTextOptions)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'See the section' }).getAttribute('href')).toMatch(/two-harbours\/#\w/);
  expect(document.activeElement).toBe(screen.getByRole('heading', { level: 1 }));
});

/** Renders the check again, after an update has given all its questions new IDs. */
async function renderWithReplacedItems(): Promise<void> {
  await waitFor(() => expect(services.journal.entries()).toEqual([]));
  cleanup();
  const content = fixtureContent((fixture) => {
    const singleChoiceItems = fixture.items.filter(({ kind }) => kind === 'single');
    fixture.items = singleChoiceItems.map((item) => ({ ...item, id: `${item.id}-again` }));
  });
  await renderScreen(checkScreen, { module: '9.1' }, { ...services, content });
}

test('a passed attempt keeps its score after its questions are replaced, and says that they were', async () => {
  await openCheck();
  await completeCheck(0);
  await screen.findByRole('heading', { name: /10 of 10/ });
  await renderWithReplacedItems();
  await screen.findByRole('heading', { name: /10 of 10/ });
  followHashLink(/has been replaced/);
  await screen.findByRole('heading', { name: /has been replaced/ });
});

test('an open attempt gets substitutes for replaced questions, so it can still be passed after a miss', async () => {
  await openCheck();
  await startCheck();
  for (let index = 0; index < 10; index++) {
    if (index === 9) {
      await renderWithReplacedItems();
      await screen.findByRole('img', { name: 'Question 10 of 10, 9 answered' });
    }
    chooseOption(index === 0 ? WRONG_OPTION : CORRECT_OPTION);
    await press(/Sure/, index < 9 ? 'Next' : 'See results');
  }
  await screen.findByRole('heading', { name: /^Passed.*9 of 10/ });
});

// Columns: the number of misses, the link to a past answer, its verdict under the new key, and how it was scored.
test.each([
  [0, /Captain of/, 'Not quite.', 'right'],
  [10, /^Crossing\s/, 'Correct.', 'wrong'],
])(
  'after a question’s answer key is corrected, a past answer gets the new verdict but keeps its score',
  async (missCount, linkName, verdict, scoredAs) => {
    await openCheck();
    await completeCheck(missCount);
    await screen.findAllByRole('link', { name: linkName });
    followHashLink(linkName);
    await waitFor(() => expect(location.hash).toMatch(/\/\d+$/));
    cleanup();
    // Change the answer key, so that "Engines astern" becomes the correct option.
    const content = fixtureContent(({ items }) => {
      for (const item of items) {
        if (item.kind === 'single' && item.options[1]?.id === 'astern') {
          item.options = item.options.map(({ isRight: _wasRight, ...option }) =>
            option.id === 'astern' ? { ...option, isRight: true } : option,
          );
        }
      }
    });
    await renderScreen(checkScreen, { module: '9.1' }, { ...services, content });
    expect((await screen.findByText(verdict)).parentElement?.textContent).toContain(`still counts it as ${scoredAs}`);
  },
);

test('missed questions can be retried until they’re answered correctly, and the score doesn’t change', async () => {
  await openCheck();
  await completeCheck(2);
  await screen.findByRole('heading', { name: 'Passed: 8 of 10' });
  const submitOption = (option: RegExp) => {
    chooseOption(option);
    clickButton('Submit');
    clickButton('Next');
  };
  await screen.findByRole('link', { name: 'Retry the missed questions' });
  followHashLink('Retry the missed questions');
  submitOption(CORRECT_OPTION);
  submitOption(WRONG_OPTION);
  expect(document.activeElement?.textContent).toBe('1 of 2 right this time');
  clickButton('Retry the last one');
  submitOption(CORRECT_OPTION);
  expect(screen.getByText('You’ve corrected every mistake.')).toBeTruthy();
  // The day counts the three retried answers as questions.
  await waitFor(async () => expect((await unwrapValue(services.progress.rows('day')))[0]?.questions).toBe(3));
  await screen.findByRole('link', { name: 'See where you stand' });
  followHashLink('Back to results');
  expect(screen.getByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
});

test('retrying a missed question keeps its answer across reloads', async () => {
  const reload = () => {
    // Unmounting resets a finished round, and a real reload doesn't unmount anything.
    const key = 'quorum.visit.retry 9.1';
    const visit = localStorage.getItem(key)!;
    cleanup();
    localStorage.setItem(key, visit);
    return renderCheck();
  };
  await openCheck();
  await completeCheck(1);
  await screen.findByRole('link', { name: /^Retry/ });
  followHashLink(/^Retry/);
  chooseOption(CORRECT_OPTION);
  await reload();
  await press('Submit', 'Next');
  await reload();
  await screen.findByRole('heading', { name: '1 of 1 right this time' });
});

test.each(['start', 'result'])(
  'New attempt on the %s page asks before it abandons an attempt that can still pass',
  async (page) => {
    await openCheck();
    await completeCheck(0);
    await screen.findByRole('button', { name: 'New attempt' });
    const resultFragment = location.hash;
    clickButton('New attempt');
    chooseOption(CORRECT_OPTION);
    clickButton(/Sure/);
    await screen.findByRole('img', { name: /, 1 answered$/ });
    cleanup();
    history.replaceState(null, '', `/check/9.1/${page === 'result' ? resultFragment : ''}`);
    await renderCheck();
    await screen.findByText(page === 'result' ? /^A perfect score/ : /^Check in progress/);
    await press('New attempt', 'Cancel', 'New attempt');
    expect(screen.getByRole('dialog').textContent).toContain('1 of 10');
    expect((await readEventKinds()).filter((kind) => kind === 'checkStarted')).toHaveLength(2);
    await press('Start again');
    await screen.findByRole('img', { name: 'Question 1 of 10, 0 answered' });
  },
);

test('earlier attempts are listed, with links to their results', async () => {
  await openCheck();
  await completeCheck(0);
  await waitFor(async () => expect(await readEventKinds()).toContain('checkFinished'));
  await waitFor(() => expect(location.hash).not.toBe(''));
  const resultFragment = location.hash;
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  await renderCheck();
  const row = await screen.findByRole('link', { name: /10 of 10 · passed/ });
  expect(row.getAttribute('href')).toBe(resultFragment);
  expect(getButton('New attempt')).toBeTruthy();
});

test('if an answer cannot be saved, the screen says so, and the learner can try again', async () => {
  await openCheck();
  await startCheck();
  await waitFor(async () => expect(await readEventKinds()).toEqual(['checkStarted']));
  services.breakStorage({ kind: 'quota' });
  chooseOption(CORRECT_OPTION);
  clickButton(/Sure/);
  expect(screen.getByText('Correct.')).toBeTruthy();
  const retryButton = await screen.findByRole('button', { name: 'Try again' });
  services.breakStorage(null);
  fireEvent.click(retryButton);
  await screen.findByRole('img', { name: 'Question 1 of 10, 1 answered' });
  expect(await readEventKinds()).toEqual(['checkStarted', 'checkAnswered']);
});

const selectOption = (name: string, option: string) =>
  fireEvent.change(screen.getByRole('combobox', { name }), { target: { value: option } });

// `verdict` must match the text that gets the focus, and `says` must match part of the explanation.
test.each<{ kind: Item['kind']; answer: () => void; verdict: RegExp; says: RegExp }>([
  {
    kind: 'multiple',
    answer: () => {
      fireEvent.click(screen.getByRole('checkbox', { name: /red/ }));
      fireEvent.click(screen.getByRole('checkbox', { name: /green/ }));
    },
    verdict: /^Correct\./,
    says: /Option mauve/,
  },
  {
    kind: 'ordering',
    answer: () => {
      expect(getButton(/Sure/).getAttribute('aria-disabled')).toBe('true');
      // Move a step down and back up, because the learner has to touch the list before submitting. The answer is wrong,
      // because no item starts in the correct order.
      fireEvent.click(screen.getAllByRole('button', { name: /^Move down/ })[0] as HTMLElement);
      fireEvent.click(screen.getAllByRole('button', { name: /^Move up/ })[1] as HTMLElement);
    },
    verdict: /correct/,
    says: /You put it at/,
  },
  {
    kind: 'matching',
    answer: () => {
      // Match three pairs, of which only the first is correct.
      for (const name of ['alfa', 'means alfa', 'bravo', 'means charlie', 'charlie', 'means bravo']) clickButton(name);
    },
    verdict: /^Partly correct, 33%/,
    says: /^Wrong: means charlie\u00A0$/,
  },
  {
    kind: 'numeric',
    answer: () => fireEvent.input(screen.getByRole('textbox'), { target: { value: '8' } }),
    verdict: /^Not quite/,
    says: /That was not halved/,
  },
  {
    kind: 'cloze',
    answer: () => selectOption('Blank 1 of 1', 'right'),
    verdict: /^Not quite/,
    says: /Because it is so/,
  },
  {
    kind: 'hot-spot',
    answer: () => fireEvent.click(screen.getByRole('radio', { name: /Option lost/ })),
    verdict: /^Correct\./,
    says: /Option sent/,
  },
  {
    kind: 'predict',
    answer: () => fireEvent.click(screen.getByRole('radio', { name: /Option reply/ })),
    verdict: /^Correct\./,
    says: /Option silence/,
  },
])(
  'a $kind item can be answered through its accessible controls, and is explained afterwards',
  async ({ kind, answer, verdict, says }) => {
    await openCheck(buildContentOfKind(kind));
    await startCheck();
    answer();
    clickButton(/Think so/);
    await waitFor(() => expect(document.activeElement?.textContent).toMatch(verdict));
    expect([...document.querySelectorAll('li, details')].some((item) => says.test(item.textContent ?? ''))).toBe(true);
    await waitFor(async () =>
      expect(await readEventKinds()).toEqual(['checkStarted', 'checkAnswered', 'checkFinished']),
    );
  },
);

test('a run is drawn to its end once the learner has predicted the outcome', async () => {
  await openCheck(buildContentOfKind('predict'));
  await startCheck();
  expect(screen.getByRole('img', { name: /1 of 3 steps shown/ })).toBeTruthy();
  chooseOption(/Option silence/);
  clickButton(/Guess/);
  expect(screen.getByRole('img', { name: /all 3 steps shown/ })).toBeTruthy();
});

test('text that isn’t a number can’t be submitted, and the screen says so', async () => {
  await openCheck(buildContentOfKind('numeric'));
  await startCheck();
  fireEvent.input(screen.getByRole('textbox'), { target: { value: 'four' } });
  expect(screen.getByText('Enter a number.')).toBeTruthy();
  expect(getButton(/Sure/).getAttribute('aria-disabled')).toBe('true');
});

const typeNumber = (value: string) => fireEvent.input(screen.getByRole('textbox'), { target: { value } });

test('a German browser reads 2.000 as two thousand, and the field says so before the answer is marked', async () => {
  const languageSpy = vi.spyOn(navigator, 'language', 'get').mockReturnValue('de-DE');
  onTestFinished(() => languageSpy.mockRestore());
  await openCheck(buildContentOfKind('numeric'));
  await startCheck();
  typeNumber('2.000');
  expect(screen.getByRole('textbox', { description: /Read as 2000\./ })).toBeTruthy();
  clickButton(/Think so/);
  expect(document.querySelector('[data-option][data-right=false]')?.textContent).toContain('2,000');
});

test('Enter in a number field moves to the confidence buttons in a check, and submits a retried answer', async () => {
  const enterNumber = (value: string): string | undefined => {
    screen.getByRole('textbox').focus();
    typeNumber(value);
    pressKey('Enter');
    return document.activeElement?.textContent;
  };
  await openCheck(buildContentOfKind('numeric'));
  await startCheck();
  enterNumber('');
  expect(document.activeElement).toBe(screen.getByRole('textbox'));
  expect(enterNumber('-7')).toMatch(/^How sure are you\?/);
  await press(/Guess/, 'See results');
  await screen.findByRole('link', { name: 'Retry the missed question' });
  followHashLink('Retry the missed question');
  expect(enterNumber('-7')).toMatch(/^Not quite\./);
});
