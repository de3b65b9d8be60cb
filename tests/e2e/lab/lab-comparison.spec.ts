/** The lab replays a run with one change, and compares the two runs. */
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced, expectFocusOn } from '#tests/e2e/support/announcements.ts';
import { labNode } from '../support/lab.ts';
import { buttonNamed } from '../support/own-cards.ts';

const phoneViewport = { width: 360, height: 740 };
test.use({ viewport: phoneViewport });

const raftLabPath = 'lab/#protocol=raft&seed=1&rounds=50&loss=0&copies=0';

test('a learner chooses which side of a partition new servers join, taps a moment, and sends the comparison to a colleague', async ({
  page,
  browser,
}) => {
  // At 600 ms, cut every link between nodes 0, 1 and 4 (A, B and the client) and nodes 2 and 3 (C and D).
  const partitionFaults = [0, 1, 4].flatMap((from) => [2, 3].map((to) => `600~cut~${from}~${to}`)).join('_');
  await open(page, `${raftLabPath}&size=4&faults=${partitionFaults}&time=700`);
  await buttonNamed(page, 'Compare').tap();
  await page.getByText('Change a number').tap();
  await expect(buttonNamed(page, 'Servers: 5 instead of 4')).toBeVisible();
  await buttonNamed(page, 'Servers: 6 instead of 4').tap();
  await expectFocusOn(page, 'Which side does E join?');
  await buttonNamed(page, 'E joins the client, A and B').tap();
  await expectFocusOn(page, 'Which side does F join?');
  await buttonNamed(page, 'F joins the client, A and B').tap();
  const finding =
    'At 600 ms the runs diverge. In your run, the cluster can’t commit. In the changed run, the cluster can commit.';
  await expectFocusOn(page, finding);
  await expect(buttonNamed(page, 'See that moment')).toBeInViewport({ ratio: 1 });
  expect(await page.getByRole('dialog').evaluate((dialog) => dialog.scrollWidth - dialog.clientWidth)).toBe(0);
  await buttonNamed(page, 'Copy a link to this comparison').tap();
  const link = (await page.getByRole('dialog').locator('output').textContent()) ?? '';

  const changedTimeline = page.locator('[data-timeline]').last();
  await changedTimeline.tap({ position: { x: 70, y: 30 } });
  await expectAnnounced(page, 'Changed run, at 600 ms.');
  await expect(labNode(page, 'F')).toContainText('cut off from C, D');
  await buttonNamed(page, 'Comparison').tap();
  await buttonNamed(page, 'See that moment').tap();
  await expect(labNode(page, 'F')).toHaveCount(0);
  await expect(page.locator('[data-narration]')).toContainText('cannot commit');

  const context = await browser.newContext({ viewport: phoneViewport });
  const colleague = await context.newPage();
  await open(colleague, link);
  await expectFocusOn(colleague, finding);
  await colleague.keyboard.press('Escape');
  await expect(buttonNamed(colleague, 'Compare')).toBeVisible();
  await context.close();
});

test('every moment of the timelines can be opened with the keyboard', async ({ page }) => {
  await open(page, `${raftLabPath}&size=5&faults=900~cut~3_2000~heal~3&change=preVote~true`);
  await expectFocusOn(page, 'Turn on Pre-Vote.');
  await page.getByText('The timelines, as text').press('Enter');
  await expectFocusOn(page, 'Your run');
  await page.keyboard.press('Tab');
  await page.keyboard.press('Tab');
  await expectFocusOn(page, 'At 900 ms, D is cut off.');
  await page.keyboard.press('Enter');
  await expectAnnounced(page, 'Your run, at 900 ms. D is cut off.');
  await expect(labNode(page, 'D')).toHaveText(/cut off$/);
});
