import { expect, test } from 'vitest';
import { selectScenes } from '#tools/screenshots/all-scenes.ts';

test.each([
  'step-predict',
  'design-advice',
  'design-fix',
  'today-check-is-next',
  'module-not-begun',
  'review-ahead',
  'questions',
  'you-delete',
  'settings-sent',
  'designs',
  'incident',
  'incident-run',
  'incident-changes',
  'outage-symptoms',
  'outage-frames',
  'reader-case',
  'reader-shards',
  'reader-blast-radius',
  'reader-ephemeral-nodes',
  'reader-commit',
  'design-steps',
  'design-unseen-losses',
])('the released name %s still chooses a screen', (name) => {
  expect(selectScenes([name])).toMatchObject({ ok: true, value: [{ name }] });
});

test('a word that names no screen is refused beside one that does', () => {
  expect(selectScenes(['today', 'tomorrow', '--publsh'])).toEqual({ ok: false, error: ['tomorrow', '--publsh'] });
});
