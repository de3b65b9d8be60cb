/** A run that the design tool has found fits on a small phone. */
import { stepThroughFinding } from '#tools/screenshots/design-scenes.ts';
import { clickButton } from '#tools/screenshots/scene.ts';
import { expect, open, test } from '../support/app-test.ts';

test.use({ contextOptions: { reducedMotion: 'reduce' }, viewport: { width: 360, height: 740 } });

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

test('picking the last step doesn’t move the buttons', async ({ page }) => {
  await open(page, 'design/retry/run/?question=doneTwice');
  const backButton = page.getByRole('button', { name: 'Back' });
  const boxBefore = await backButton.boundingBox();
  await clickButton(page, 'All steps');
  await page.getByRole('dialog').getByRole('listitem').last().click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  expect(await backButton.boundingBox()).toEqual(boxBefore);
});
