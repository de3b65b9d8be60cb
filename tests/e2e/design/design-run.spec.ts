/** An engineer steps through the runs that the design tool has found. */
import { stepThroughFinding } from '#tools/screenshots/design-scenes.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { expect, open, test } from '../support/app-test.ts';
import { expectAnnounced } from '#tests/e2e/support/announcements.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 360, height: 740 } });

test('a run links to the runs with other faults, which start from their first step', async ({ page }) => {
  await open(page, 'design/redis/run/?question=lostWrite');
  await stepThroughFinding(page);
  await clickButton(page, 'Other faults');
  await expect(page.getByRole('link', { name: 'With a lost disk' })).toBeVisible();
  await expect(page.getByRole('link', { name: 'With a crash' })).toHaveCount(0);
  await page.getByRole('link', { name: 'With a lost zone' }).click();
  await expectAnnounced(page, /lost zone.*The shortest run has/);
  await expect(page.getByRole('heading', { level: 1 })).toBeFocused();
  await stepThroughFinding(page);
  await expectAnnounced(page, /Zone 1 is lost/);
  await page.goBack();
  await clickButton(page, 'Other faults');
  await expect(page.getByRole('link', { name: 'With a lost zone' })).toBeVisible();
});

test('with seven members or two data centres, the zones, the last step and every node’s state are in view', async ({
  page,
}) => {
  for (const [path, zone, stateText] of [
    ['etcd/run/?question=lostWrite&with=zone#members=7&zones=3%2B2%2B2&v=1', 'Zone 3', /G follower/],
    ['cassandra/run/?question=lostWrite#remote=3&replicas=3&v=1', 'dc2', /F replica/],
  ] as const) {
    await open(page, `design/${path}`);
    await stepThroughFinding(page);
    const currentState = page.getByRole('group', { name: 'Now' });
    await expect(currentState).toContainText(stateText);
    const harm = page.getByRole('img', { name: /^A timeline/ }).getByText('an acknowledged write is lost');
    for (const element of [page.getByText(zone, { exact: true }), harm, currentState]) {
      await expect(element).toBeInViewport({ ratio: 0.99 });
    }
  }
});

test('picking the last step closes the list, announces the outcome and doesn’t move the buttons', async ({ page }) => {
  await open(page, 'design/retry/run/?question=doneTwice');
  const backButton = page.getByRole('button', { name: 'Back' });
  const boxBefore = await backButton.boundingBox();
  await clickButton(page, 'All steps');
  await page.getByRole('dialog').getByRole('listitem').last().click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expectAnnounced(page, /has paid twice/);
  expect(await backButton.boundingBox()).toEqual(boxBefore);
});
