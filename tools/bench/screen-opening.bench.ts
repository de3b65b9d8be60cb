/** Times opening each main screen from a link, until it's painted with the learner's data. */
import { DAY_MS } from '#study/scheduling/study-day.ts';
import type { Benchmark } from './bench-run.ts';
import { type Effect, measureVisits, type Visit, type Visitor } from './screen-visits.ts';

const DAYS_TO_DEADLINE = 28;
/** Today starts with cached HTML, whose links aren't the live ones. */
const LIVE = ':not([data-remembered] a)';
const LESSON_STEP = 'main:not(:has([data-restoring])) article[data-step]';
const REVIEW_LINK = `main a[href*="review/"]${LIVE}`;

export const benchScreenOpening: Benchmark = (bench) =>
  measureVisits(bench, {
    tabs: goRoundTabs,
    deadline: openTodayWithDeadline,
    minutes: follow('the forecasts for Minutes a day', '', `a[href$="minutes/"]${LIVE}`, 'main [type=radio]'),
    review: follow('a review', '', REVIEW_LINK, '[role=group][aria-label=Card]'),
    lesson: follow('a lesson', 'learn/5.2/', 'a[href$="what-counts-as-committed/"]', LESSON_STEP),
    cards: follow('Cards', 'practise/', 'a[href$="/cards/"]', { selector: 'main a[href$="?all"]', text: 'filter ' }),
    concept: follow('a concept', 'concepts/', 'a[href$="/partial-failure/"]', 'ul[aria-label=Mastery]'),
    prompt: follow('a prompt', 'concepts/partial-failure/', 'a[href$="/explain/"]', 'main textarea'),
    case: openCase,
    puzzle: follow('a puzzle', 'puzzles/', 'a[href$="/new-then-old/"]', '[data-timeline]'),
    lab: follow('the lab', 'practise/', 'a[href$="/lab/"]', '[data-node]'),
    design: follow('the design tool', 'design/', 'a[href$="/kafka/"]', 'main select'),
    search: follow('Search', 'learn/', 'a[data-search]', '[type=search]'),
  });

const follow =
  (screen: string, from: string, link: string, effect: Effect): Visit =>
  async ({ open, tap }) => {
    await open(from);
    await tap(screen, link, effect);
  };

/** The second round finds each tab's code already loaded. */
async function goRoundTabs({ page, open, tap }: Visitor): Promise<void> {
  await open('');
  await page.locator(REVIEW_LINK).first().waitFor();
  for (const suffix of ['', ' again']) {
    await tap(`Learn${suffix}`, '[data-tab=learn]', 'a[data-next][href*="/check/"]');
    await tap(`Practise${suffix}`, '[data-tab=practise]', { selector: 'main a[href$="/cards/"]', text: 'today' });
    await tap(`Progress${suffix}`, '[data-tab=you]', 'main a[href$="you/record/"]');
    await tap(`Today${suffix}`, '[data-tab=today]', REVIEW_LINK);
  }
}

/** With a deadline, Today also estimates the minutes that it needs. */
async function openTodayWithDeadline({ page, open, tap }: Visitor): Promise<void> {
  await open('you/settings/#deadline');
  const date = new Date(Date.now() + DAYS_TO_DEADLINE * DAY_MS);
  await page.getByLabel('Ready by').fill(date.toISOString().slice(0, 10));
  const dateText = date.toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
  await page.getByText(dateText).first().waitFor();
  await tap('Today with a deadline', '[data-tab=today]', REVIEW_LINK);
}

/** A learner's first case starts from the cases' page, which explains the rules. */
async function openCase({ open, tap }: Visitor): Promise<void> {
  const startButton = 'main [data-foot] button:not([aria-disabled=true])';
  await open('practise/');
  await tap('the cases’ page', 'a[href$="/cases/"]', startButton);
  await tap('a case', startButton, '[data-case=read]');
}
