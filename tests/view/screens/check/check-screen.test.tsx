// @vitest-environment happy-dom
import { cleanup, fireEvent, screen, waitFor, within } from '@testing-library/preact';
import { beforeEach, expect, test } from 'vitest';
import type { Item } from '#content/questions/item.ts';
import { checkScreen } from '#view/screens/check/check-screen.tsx';
import { fakeServices, renderScreen, type FakeServices } from '#tests/support/fake-services.tsx';
import { fixtureContent } from '#tests/support/fixture-content.ts';
import { holdWrites } from '#tests/support/held-writes.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import { appendTestEvents } from '#tests/support/studying.ts';
import { shortcutsEnabled } from '#view/ui/controls/shortcuts-enabled.ts';
import { createCheckModel } from '#view/screens/check/check-model.ts';
import { CheckResultActions } from '#view/screens/check/result-actions.tsx';
import { repositoryRoot } from '#tests/support/built-site.ts';
import { createDailyLearner } from '#tests/support/daily-learner.ts';
import { readSceneCourse } from '#tools/screenshots/studied-weeks.ts';

let services: FakeServices;
beforeEach(() => {
  history.replaceState(null, '', '/check/9.1/');
  shortcutsEnabled.value = true;
});

const onlyKind = (kind: Item['kind']) =>
  fixtureContent((fixture) => void (fixture.items = fixture.items.filter((item) => item.kind === kind)));
const open = async (content = onlyKind('single')) => {
  services = fakeServices(content);
  await show();
};
const show = () => renderScreen(checkScreen, { module: '9.1' }, services);
const button = (name: string | RegExp) => screen.getByRole('button', { name });
const press = (name: string | RegExp) => fireEvent.click(button(name));
const start = async () => {
  await waitFor(() => expect(button('Start').getAttribute('aria-disabled')).toBeNull());
  press('Start');
};
const key = (name: string) => fireEvent.keyDown(document.activeElement ?? document.body, { key: name });
const kinds = async () => (await unwrapValue(services.progress.events())).map((event) => event.kind);
const choose = (name: RegExp) => fireEvent.click(screen.getByRole('radio', { name }));
/** The verdict repeats some reasons for screen readers. */
const shownText = { exact: false, ignore: '.hidden-text' };
const right = /Engines ahead/;
const wrong = /Engines astern/;

test('a module without a bank has no check', async () => {
  expect(await checkScreen.load({ module: '9.9' }, fixtureContent())).toBeUndefined();
});

test('the start explains the check and what it takes to pass', async () => {
  await open(fixtureContent());
  expect(screen.getByRole('heading', { level: 1, name: 'Check 9.1' })).toBeTruthy();
  expect(screen.getByText(/Get 8 of 10 right to pass\./)).toBeTruthy();
  expect(await screen.findByText(/covers \d unread sections?/)).toBeTruthy();
  expect(screen.queryByText('Your attempts')).toBeNull();
});

test('an attempt keeps its date in another time zone', async () => {
  const home = fakeServices(fixtureContent());
  await appendTestEvents(home, {
    kind: 'checkFinished',
    attempt: 'one',
    module: '9.1',
    right: 9,
    of: 10,
    passed: true,
  });
  const { at, offset } = home.clock.now();
  services = { ...home, clock: { ...home.clock, now: () => ({ at, offset: offset - 720 }) } };
  await show();
  expect((await screen.findByRole('link', { name: /^9 of 10/ })).textContent).toContain('22 November 2026');
});

test('a choice and a level of confidence are an answer, which gets its verdict and is saved', async () => {
  await open();
  await start();
  expect(button(/Sure/).getAttribute('aria-disabled')).toBe('true');
  press(/Sure/);
  choose(wrong);
  press(/Sure/);
  expect(screen.getByText('Not quite.')).toBeTruthy();
  expect(
    await screen.findByText(/You were sure, so this one is worth a closer look. It comes back tomorrow./),
  ).toBeTruthy();
  expect(screen.getByText('Wrong:')).toBeTruthy();
  await waitFor(async () => expect(await kinds()).toEqual(['checkStarted', 'checkAnswered']));
});

test('digits choose an option, a letter says how sure the learner is, and Space continues', async () => {
  await open();
  await start();
  const question = screen.getByRole('heading', { level: 1 }).textContent;
  await waitFor(() => expect(document.activeElement?.tagName).toBe('H1'));
  key('2');
  expect(screen.getAllByRole<HTMLInputElement>('radio').map(({ checked }) => checked)).toEqual([false, true, false]);
  key('T');
  await waitFor(() => expect(document.activeElement?.textContent).toMatch(/Correct|correct/));
  key(' ');
  expect(screen.getByRole('heading', { level: 1 }).textContent).not.toBe(question);
});

test('if shortcuts are switched off, the keys do nothing and are not shown', async () => {
  shortcutsEnabled.value = false;
  await open();
  await start();
  key('1');
  expect(screen.getAllByRole<HTMLInputElement>('radio').some(({ checked }) => checked)).toBe(false);
  expect(button('Guess').textContent).toBe('Guess');
});

test('"See the lesson" leads to the paragraph, and going back leads to the answer', async () => {
  await open();
  await start();
  choose(wrong);
  press(/Think so/);
  const where = screen.getByRole('link', { name: 'See the lesson' });
  expect(where.getAttribute('href')).toBe('/learn/9.1/two-harbours/#two-are-enough');
  await waitFor(async () => expect(await kinds()).toContain('checkAnswered'));
  await waitFor(() => expect(location.hash).not.toBe(''));
  cleanup();
  await show();
  expect(await screen.findByText('Not quite.')).toBeTruthy();
  expect(screen.getByText('Wrong:')).toBeTruthy();
});

test('after a wrong answer, the learner can try a similar item, which is not scored', async () => {
  await open();
  await start();
  choose(wrong);
  press(/Think so/);
  press('Try another like it');
  expect(screen.getByText('Extra question · not scored')).toBeTruthy();
  expect(screen.queryByRole('button', { name: /Sure/ })).toBeNull();
  choose(right);
  press('Submit');
  expect(screen.getByText('Correct.')).toBeTruthy();
  press('Next');
  await screen.findByRole('img', { name: 'Question 2 of 10, 1 answered' });
  expect(await kinds()).toEqual(['checkStarted', 'checkAnswered']);
});

/** Single-choice items that share neither a card nor a paragraph. `change` sets other differences. */
const onOwnFacts = (change: (item: Item, index: number) => Partial<Item>) =>
  fixtureContent((fixture) => {
    const singles = fixture.items.filter(({ kind }) => kind === 'single');
    fixture.items = singles.map((item, index) => {
      const own = { card: `card-${index}`, teaches: `two-harbours#paragraph-${index}`, ...change(item, index) };
      return Object.assign(item, own);
    });
  });

test('if a similar item shares only the concept, its button names that concept', async () => {
  await open(onOwnFacts(() => ({ concept: 'crossing' })));
  await start();
  choose(wrong);
  press(/Think so/);
  expect(screen.queryByRole('button', { name: 'Try another like it' })).toBeNull();
  press('Try another on “Crossing”');
  expect(screen.getByText('Extra question · not scored')).toBeTruthy();
});

test('an unfinished check can be continued from its start page', async () => {
  await open();
  await start();
  choose(right);
  press(/Sure/);
  expect(screen.queryByRole('button', { name: /^Try another/ })).toBeNull();
  press('Next');
  const question = screen.getByRole('heading', { level: 1 }).textContent;
  await waitFor(async () => expect(await kinds()).toContain('checkAnswered'));
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  await show();
  expect(await screen.findByText('Check in progress: 1 of 10 answered.')).toBeTruthy();
  press('Continue');
  expect(screen.getByRole('heading', { level: 1 }).textContent).toBe(question);
});

test('a lost attempt can be left without a result, and the address of one of its answers does not bring it back', async () => {
  await open();
  await start();
  for (let index = 0; index < 3; index++) {
    if (index > 0) press('Next');
    choose(wrong);
    press(/Sure/);
  }
  await screen.findByRole('img', { name: /3 answered$/ });
  const ofLastMiss = location.hash;
  const arriveAt = (fragment: string) => {
    cleanup();
    history.replaceState(null, '', `/check/9.1/${fragment}`);
    return show();
  };
  const cards = await unwrapValue(services.progress.rows('card'));
  services.advanceTime({ days: 7 });
  await arriveAt('');
  await screen.findByText(/You can no longer reach 8 correct answers/);
  press('New attempt');
  await waitFor(async () => expect((await kinds()).slice(4)).toEqual(['checkStarted']));
  expect(await unwrapValue(services.progress.rows('card'))).toEqual(cards);
  await arriveAt(ofLastMiss);
  await waitFor(() => expect(screen.getByRole('button', { name: 'Start' }).hasAttribute('aria-disabled')).toBe(false));
});

test('updates wait while an item is open', async () => {
  await open();
  expect(services.countUpdateHolds()).toBe(0);
  await start();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(1));
  cleanup();
  await waitFor(() => expect(services.countUpdateHolds()).toBe(0));
});

const takeAll = async (missed: number) => {
  await start();
  for (let index = 0; index < 10; index++) {
    choose(index < missed ? wrong : right);
    press(/Sure/);
    press(index < 9 ? 'Next' : 'See results');
  }
};

test('the pass that finishes the course leads to its end once it is saved, and a later pass to the usual result', async () => {
  const passAndGoOn = async () => {
    for (let index = 0; index < 10; index++) {
      choose(right);
      press(/Sure/);
      await screen.findByRole('img', { name: new RegExp(`, ${index + 1} answered$`) });
      press(index < 9 ? 'Next' : 'See results');
    }
  };
  await open();
  await start();
  await passAndGoOn();
  expect(services.visitedPaths).toEqual(['/you/finished/']);
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  services.advanceTime({ days: 1 });
  await show();
  fireEvent.click(await screen.findByRole('button', { name: 'New attempt' }));
  await passAndGoOn();
  expect((await screen.findByRole('link', { name: 'See where you stand' })).getAttribute('href')).toBe(
    '/you/finished/',
  );
  expect(services.visitedPaths).toHaveLength(1);
});

test('eight right answers pass, and the result says what is worth reading', async () => {
  await open();
  await takeAll(2);
  expect(await screen.findByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
  const again = screen.getByRole('link', { name: /^Two harbours/ });
  expect(again.textContent).toBe('Two harbours\u00A02 missed');
  await waitFor(async () => expect(await kinds()).toContain('checkFinished'));
});

test('the result appears only when it is saved', async () => {
  await open();
  const held = holdWrites(services);
  cleanup();
  await renderScreen(checkScreen, { module: '9.1' }, held.services);
  held.hold();
  await takeAll(2);
  expect(await screen.findByText('Saving your answers.')).toBeTruthy();
  expect(screen.queryByRole('heading', { name: 'Passed: 8 of 10' })).toBeNull();
  held.letThrough();
  expect(await screen.findByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
});

test('a failed retake says that the earlier pass still counts', async () => {
  await open();
  await takeAll(2);
  await screen.findByRole('heading', { name: 'Passed: 8 of 10' });
  const attempt = { attempt: 'retake', module: '9.1' };
  await appendTestEvents(
    services,
    { kind: 'checkStarted', ...attempt, items: [] },
    { kind: 'checkFinished', ...attempt, right: 0, of: 10, passed: false },
  );
  cleanup();
  history.replaceState(null, '', '/check/9.1/#retake');
  await show();
  await screen.findByRole('heading', { name: 'Below the pass mark: 0 of 10' });
  screen.getByText(/Your earlier pass still counts/);
});

test('after a low score, the main button opens an unread section, and retrying comes second', async () => {
  await open();
  await takeAll(9);
  await screen.findByRole('link', { name: 'Retry these 9' });
  expect(document.querySelector('[data-foot] [data-primary]')?.getAttribute('href')).toBe('/learn/9.1/two-harbours/');
});

test('a failure brings back a skipped section with a missed question, as the reading list', async () => {
  services = fakeServices(onlyKind('single'));
  await appendTestEvents(services, { kind: 'sectionMarked', section: 'two-harbours', module: '9.1', isKnown: true });
  await show();
  await takeAll(5);
  expect((await screen.findByRole('link', { name: 'Read 1 section' })).getAttribute('href')).toBe(
    '/learn/9.1/two-harbours/',
  );
  await screen.findByText(/^The check comes back once you’ve read/);
  expect((await unwrapValue(services.progress.row('section', 'two-harbours')))?.isRead).toBe(false);
});

test('a learner who has read the module but not passed can take another check, with new items', async () => {
  services = fakeServices(onlyKind('single'));
  await appendTestEvents(services, { kind: 'sectionRead', section: 'two-harbours', module: '9.1' });
  await show();
  await takeAll(5);
  expect(await screen.findByRole('heading', { name: 'Not passed yet: 5 of 10' })).toBeTruthy();
  const misses = within(screen.getByRole('list', { name: 'What to remember' })).getAllByRole('link');
  expect(misses.map(({ textContent }) => textContent)).toEqual(
    Array.from({ length: 5 }, () => expect.stringMatching(/^Crossing\s(?!.*(wrong|missed))\w/)),
  );
  screen.getByRole('heading', { name: 'What to remember' });
  await screen.findByText('The check comes back tomorrow.');
  await screen.findByRole('link', { name: 'Done for today' });
  const foot = [...document.querySelectorAll('[data-foot] :is(a, button, p)')].map(({ textContent }) => textContent);
  expect(foot).toEqual([
    'New attempt',
    'Retry these 5',
    'Done for today',
    'Retrying is practice, so your score won’t change.',
  ]);
  press('New attempt');
  await screen.findByRole('img', { name: 'Question 1 of 10, 0 answered' });
  await waitFor(async () => expect((await kinds()).filter((kind) => kind === 'checkStarted')).toHaveLength(2));
});

const follow = (name: string | RegExp) => {
  location.hash = screen.getAllByRole('link', { name })[0]?.getAttribute('href') ?? '';
  fireEvent(window, new Event('hashchange'));
};

test('a past attempt shows each mistake with both answers, the reasons and the way to its step, also after a reload', async () => {
  await open();
  await takeAll(3);
  expect(within(await screen.findByRole('list', { name: 'What to remember' })).getAllByRole('link')).toHaveLength(3);
  expect(within(screen.getByRole('list', { name: 'What you got right' })).getAllByRole('link')).toHaveLength(7);
  follow(/^Crossing\s/);
  await waitFor(() => expect(location.hash).toMatch(/\/\d+$/));
  cleanup();
  await show();
  expect(await screen.findByText('Wrong:')).toBeTruthy();
  expect(screen.getByText('Right, the quay is free.', shownText)).toBeTruthy();
  expect(screen.getByRole('link', { name: 'See the lesson' }).getAttribute('href')).toMatch(/two-harbours\/#\w/);
  expect(document.activeElement).toBe(screen.getByRole('heading', { level: 1 }));
});

test.each([
  [0, /Captain of/, 'Not quite.', 'right'],
  [10, /^Crossing\s/, 'Correct.', 'wrong'],
])(
  'after its key was corrected, a past answer has the verdict that its marks show',
  async (misses, link, verdict, score) => {
    await open();
    await takeAll(misses);
    await screen.findAllByRole('link', { name: link });
    follow(link);
    await waitFor(() => expect(location.hash).toMatch(/\/\d+$/));
    cleanup();
    const content = fixtureContent(({ items }) => {
      for (const item of items) {
        if (item.kind === 'single' && item.options[1]?.id === 'astern') {
          item.options = item.options.map(({ isRight: _former, ...rest }) =>
            rest.id === 'astern' ? { ...rest, isRight: true } : rest,
          );
        }
      }
    });
    await renderScreen(checkScreen, { module: '9.1' }, { ...services, content });
    expect((await screen.findByText(verdict)).parentElement?.textContent).toContain(
      `This question was corrected after you answered it, so your score still counts it as ${score}.`,
    );
  },
);

test('missed questions can be retried until they are right, and the score stays as it was', async () => {
  await open();
  await takeAll(2);
  await screen.findByRole('heading', { name: 'Passed: 8 of 10' });
  const answer = (option: RegExp) => {
    choose(option);
    press('Submit');
    press('Next');
  };
  await screen.findByRole('link', { name: 'Retry these 2' });
  follow('Retry these 2');
  answer(right);
  answer(wrong);
  expect(document.activeElement?.textContent).toBe('1 of 2 right this time');
  press('Retry the last one');
  answer(right);
  expect(screen.getByText('You’ve corrected every mistake.')).toBeTruthy();
  await waitFor(async () => expect((await unwrapValue(services.progress.rows('day')))[0]?.questions).toBe(3));
  await screen.findByRole('link', { name: 'See where you stand' });
  follow('Back to results');
  expect(screen.getByRole('heading', { name: 'Passed: 8 of 10' })).toBeTruthy();
});

test('a reading list outlasts the retry of the misses, but skips nothing once the module is passed', async () => {
  const { content } = await readSceneCourse(repositoryRoot);
  const learner = await createDailyLearner(content);
  await learner.check('5.1', 7);
  services = { ...fakeServices(content), ...learner.services };
  const model = createCheckModel(services, (await content.check('5.1'))!);
  const unread = (await content.track()).modules[0]!.sections;
  const showWays = async (isRetried: boolean) => {
    cleanup();
    await model.load('');
    const attempt = model.state.value.attempts!.at(-1)!;
    const View = () => <CheckResultActions {...{ model, attempt, unread, isRetried }} />;
    await renderScreen({ load: async () => null, title: () => '', View }, {}, services);
    await screen.findByRole('link', { name: /^(Done for today|Stop here)$/ });
    return screen.queryByRole('link', { name: /^Read \d/ })?.outerHTML;
  };
  const reading = await showWays(false);
  expect(await showWays(true)).toBe(reading);
  screen.getByText(/The reading list skips the \d/);
  await learner.check('5.1', 9);
  expect(await showWays(false)).toBeUndefined();
});

test('earlier attempts are listed, with links to their results', async () => {
  await open();
  await takeAll(0);
  await waitFor(async () => expect(await kinds()).toContain('checkFinished'));
  await waitFor(() => expect(location.hash).not.toBe(''));
  const address = location.hash;
  cleanup();
  history.replaceState(null, '', '/check/9.1/');
  await show();
  const row = await screen.findByRole('link', { name: /10 of 10 · passed/ });
  expect(row.getAttribute('href')).toBe(address);
  expect(button('New attempt')).toBeTruthy();
});

test('if an answer cannot be saved, the screen says so, and the learner can try again', async () => {
  await open();
  await start();
  await waitFor(async () => expect(await kinds()).toEqual(['checkStarted']));
  services.breakStorage({ kind: 'quota' });
  choose(right);
  press(/Sure/);
  expect(screen.getByText('Correct.')).toBeTruthy();
  const retry = await screen.findByRole('button', { name: 'Try again' });
  services.breakStorage(null);
  fireEvent.click(retry);
  await screen.findByRole('img', { name: 'Question 1 of 10, 1 answered' });
  expect(await kinds()).toEqual(['checkStarted', 'checkAnswered']);
});

const select = (name: string, option: string) =>
  fireEvent.change(screen.getByRole('combobox', { name }), { target: { value: option } });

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
      expect(button(/Sure/).getAttribute('aria-disabled')).toBe('true');
      // Moves a step there and back, because even an unchanged order has to be chosen. It is wrong, because no item
      // starts in the right order.
      fireEvent.click(screen.getAllByRole('button', { name: /^Move down/ })[0] as HTMLElement);
      fireEvent.click(screen.getAllByRole('button', { name: /^Move up/ })[1] as HTMLElement);
    },
    verdict: /correct/,
    says: /You put it at/,
  },
  {
    kind: 'matching',
    answer: () => {
      for (const name of ['alfa', 'means alfa', 'bravo', 'means charlie', 'charlie', 'means bravo']) press(name);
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
  { kind: 'cloze', answer: () => select('Blank 1 of 1', 'right'), verdict: /^Not quite/, says: /Because it is so/ },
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
  'a $kind item can be answered with a screen reader, and is explained afterwards',
  async ({ kind, answer, verdict, says }) => {
    await open(onlyKind(kind));
    await start();
    answer();
    press(/Think so/);
    await waitFor(() => expect(document.activeElement?.textContent).toMatch(verdict));
    expect([...document.querySelectorAll('li, details')].some((item) => says.test(item.textContent ?? ''))).toBe(true);
    await waitFor(async () => expect(await kinds()).toEqual(['checkStarted', 'checkAnswered', 'checkFinished']));
  },
);

test('a run is drawn to its end once the learner has predicted the outcome', async () => {
  await open(onlyKind('predict'));
  await start();
  expect(screen.getByRole('img', { name: /1 of 3 steps shown/ })).toBeTruthy();
  choose(/Option silence/);
  press(/Guess/);
  expect(screen.getByRole('img', { name: /all 3 steps shown/ })).toBeTruthy();
});

test('a text that is not a number cannot be an answer, and the screen says so', async () => {
  await open(onlyKind('numeric'));
  await start();
  fireEvent.input(screen.getByRole('textbox'), { target: { value: 'four' } });
  expect(screen.getByText('Enter a number.')).toBeTruthy();
  expect(button(/Sure/).getAttribute('aria-disabled')).toBe('true');
});
