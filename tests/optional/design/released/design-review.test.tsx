import { expect, test } from 'vitest';
import { designConfigPath } from '#optional/design/rules/paths.ts';
import { parseConfigFragment } from '#optional/design/rules/config-link.ts';
import { createBackupService } from '#device/services/backup/log-backup.ts';
import { parseSavedConfigs } from '#optional/design/services/saved-config.ts';
import { configField } from '#study/progress/writing/design-review-fields.ts';
import { designReviewMarkdown } from '#optional/design/services/review-markdown.ts';
import { WITHDRAWN_ADVICE_WARNING } from '#optional/design/services/withdrawn-advice.ts';
import { resetIndexedDb, openTestStore, unwrapValue } from '#tests/support/stores.ts';
import { allDesignModels } from '#tests/optional/design/rules/configs.ts';
import { sample } from '#tests/released/samples.ts';

async function loadReleasedReview(release: string) {
  resetIndexedDb();
  const progress = openTestStore({ name: 'quorum' });
  const clock = { now: () => ({ at: Date.UTC(2027, 0, 1), offset: 0 }) };
  await unwrapValue(createBackupService({ progress, clock }).restore(sample(`backup-${release}.jsonl`)));
  return (await unwrapValue(progress.rows('designReview'))).find((row) => parseSavedConfigs(row).length > 0);
}

test('a review from 3c1a735d keeps its findings, marks them as out of date, and still recognises its configuration', async () => {
  const review = await loadReleasedReview('3c1a735d');
  const [savedConfig] = review ? parseSavedConfigs(review) : [];
  const model = allDesignModels.find(({ id }) => savedConfig?.path.startsWith(`/design/${id}/`));
  if (!review || !savedConfig || !model) return expect.fail('The backup holds a review with a set-up.');

  const markdown = designReviewMarkdown(review, [], (path) => path);
  expect(markdown).toMatch(/These findings are out of date.*\n\n\| # /s);
  expect(savedConfig.findings).not.toEqual([]);
  for (const { headline } of savedConfig.findings) expect(markdown).toContain(headline);

  const configResult = parseConfigFragment(model, savedConfig.path.split('#')[1] ?? '');
  expect(configResult.ok && configField(designConfigPath(model, configResult.value))).toBe(savedConfig.field);
});

test.each([
  ['3c1a735d', true],
  ['37c2a1b7', true],
  ['ac334263', false],
  ['25a6339a', false],
])('the review from %s says whether its advice was withdrawn: %s', async (release, isWithdrawn) => {
  const review = await loadReleasedReview(release);
  const markdown = review ? designReviewMarkdown(review, [], (path) => path) : '';
  expect(markdown).toContain('One fault can get the work done twice.');
  expect(markdown.includes(WITHDRAWN_ADVICE_WARNING)).toBe(isWithdrawn);
  expect(/What helps|smallest change|Option A/.test(markdown)).toBe(!isWithdrawn);
});

test.each([
  ['25a6339a', true],
  ['c0e35a39', false],
  ['8318d0c6', false],
])('the review from %s is flagged only if it lacks today’s warnings: %s', async (release, isFlagged) => {
  const review = (await loadReleasedReview(release)) ?? expect.fail();
  expect(designReviewMarkdown(review, [], (path) => path).includes('These findings are out of date')).toBe(isFlagged);
});
