import { beforeEach, expect, test } from 'vitest';
import { openDraft } from '#device/services/browser/drafts.ts';
import { migrateSessionCardDraft } from '#device/services/browser/session-card-draft.ts';

beforeEach(() => {
  localStorage.clear();
  sessionStorage.setItem('quorum.typed', JSON.stringify({ card: 'lease', prompt: 'Typed?' }));
});

test.each([
  ['ownCard lease', 'fields'],
  ['wording lease', 'words'],
])('a card’s text in session storage becomes the draft for “%s”', (subject, textKey) => {
  migrateSessionCardDraft(subject, { [textKey]: { prompt: 'Saved?', answer: 'Yes' }, shown: 'row' });
  expect(openDraft(subject).restored).toEqual({ [textKey]: { prompt: 'Typed?', answer: 'Yes' }, shown: 'row' });
  expect(sessionStorage.getItem('quorum.typed')).toBeNull();
});

test('the text stays in session storage if the form is for another card, or already has a draft', () => {
  openDraft('ownCard lease').save('newer');
  for (const subject of ['ownCard lock', 'ownCard lease']) migrateSessionCardDraft(subject, { fields: {} });
  expect(openDraft('ownCard lock').restored).toBeUndefined();
  expect(openDraft('ownCard lease').restored).toBe('newer');
  expect(sessionStorage.getItem('quorum.typed')).not.toBeNull();
});
