/** 37c2a1b7 asked a question about Kubernetes whose key was wrong. What learners stored with it keeps its meaning. */
import type { Page } from '@playwright/test';
import { dedupeTwins } from '#study/assessment/twins.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import { replaceRemovedItems } from '#study/assessment/check-attempt.ts';
import type { ContentService } from '#device/services/content/content-service.ts';
import { restoreBackup } from '#tests/support/browser.ts';
import { createScriptedLearner } from '#tests/support/scripted-learner.ts';
import { expect, firstMorning, open, test } from '../support/app-test.ts';
import { answerItem } from '../support/check-taker.ts';
import { readCheckBank } from '../support/course.ts';
import { readStoredRows } from '#tests/e2e/support/database.ts';

test.use({ viewport: { width: 360, height: 740 } });

const module = '5.1';
const attempt = '5.1-my48c1bh-vgmq77';
const replaced = 'largest-blast-radius';
const itsObjective = 'name-the-difficulties';

/** The events of an attempt that has drawn the replaced question last. The first `answered` answers were right. */
function attemptOfLastRelease(answered: number): readonly EventBody[] {
  const singles = dedupeTwins(readCheckBank(module).items).filter(({ kind }) => kind === 'single');
  const others = readCheckBank(module).objectives.flatMap(({ id }) =>
    singles.filter(({ objective }) => objective === id).slice(0, id === itsObjective ? 1 : 2),
  );
  const items = [...others, { id: replaced, objective: itsObjective, card: 'etcd-majority-gone' }];
  const answers = items.slice(0, answered).map(({ id, objective, card }): EventBody => ({
    kind: 'checkAnswered',
    attempt,
    module,
    item: id,
    objective,
    card,
    major: 1,
    response: { kind: 'single', chosen: 'one-zone' },
    isRight: true,
    score: 1,
    confidence: 'sure',
    outcome: null,
  }));
  return [{ kind: 'checkStarted', attempt, module, items: items.map(({ id }) => id) }, ...answers];
}

async function restore(page: Page, url: string, events: readonly EventBody[]): Promise<void> {
  const learner = createScriptedLearner({} as ContentService, { at: firstMorning.getTime() - 3_600_000, offset: 0 });
  await learner.append(...events);
  await restoreBackup(page, url, await learner.backup());
}

test('a passed attempt keeps its score and its pass, and says that the question was replaced', async ({
  page,
  site,
}) => {
  const finish: EventBody = { kind: 'checkFinished', attempt, module, right: 10, of: 10, passed: true };
  await restore(page, site.url, [...attemptOfLastRelease(10), finish]);
  await open(page, `check/${module}/#${attempt}`);
  await expect(page.getByRole('heading', { name: 'A perfect score: 10 of 10' })).toBeVisible();
  await page.getByText('10 correct answers').click();
  await page.getByRole('link', { name: 'This question has been replaced.' }).click();
  await expect(page.getByRole('heading', { name: 'This question has been replaced' })).toBeVisible();
  await open(page, 'learn/');
  await expect(page.getByText('passed, 10 of 10').first()).toBeVisible();
});

test('whoever has missed the other question of its objective can still pass', async ({ page, site }) => {
  const events = attemptOfLastRelease(9).map((event) =>
    event.kind === 'checkAnswered' && event.objective === itsObjective ? { ...event, isRight: false, score: 0 } : event,
  );
  await restore(page, site.url, events);
  await open(page, `check/${module}/`);
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(page.getByRole('img', { name: '9 answered' })).toBeVisible();
  const bank = readCheckBank(module);
  const [stored] = await readStoredRows(page, 'check');
  const item = bank.items.find(({ id }) => id === replaceRemovedItems(stored!, bank).items[9]);
  await answerItem(page, item!, true, 'Sure');
  await page.getByRole('button', { name: 'See results' }).click();
  await expect(page.getByRole('heading', { name: /^Passed.*9 of 10/ })).toBeVisible();
});
