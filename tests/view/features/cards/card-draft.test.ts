import { expect, test } from 'vitest';
import { emptyCardText } from '#content/own-cards/own-card.ts';
import {
  checkRequiredSides,
  createCardFromItem,
  createCardFromSelection,
  insertCloze,
  toEditableText,
  toMarkdownIfHasImages,
} from '#view/features/cards/card-draft.ts';
import { formatMistakeReport, formatReportSubject, buildReportUrl } from '#view/features/cards/mistake-report.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

test('hidden words get the next number, and colons, braces and spaces stay outside the gap', () => {
  expect(insertCloze('{{c1::a}} b c', 9, 12)).toBe('{{c1::a}} {{c2::b}} c');
  expect(insertCloze('std::move', 0, 9)).toBe('{{c1::std}}::{{c1::move}}');
  expect(insertCloze('{$&}', 0, 4)).toBe('{{c1::{$&}}}');
});

test('a few selected words become a gap in their sentence, and a whole sentence becomes an answer', () => {
  expect(
    createCardFromSelection('It is late. Version 3.5 needs ', 'two boats', ' to cross. Then it rests.').prompt,
  ).toBe('Version 3.5 needs {{c1::two boats}} to cross.');
  expect(createCardFromSelection('It is late. ', 'Boats sink.', ' Then it rests.')).toMatchObject({
    prompt: '',
    answer: 'Boats sink.',
  });
});

test('every question of a check gives a card that can be saved as it is', async () => {
  const content = fixtureContent();
  const [deck, bank] = await Promise.all([content.deck(), content.check('9.1')]);
  expect(bank?.items.length).toBeGreaterThan(0);
  for (const item of bank?.items ?? []) {
    const draft = createCardFromItem(item, deck);
    expect(checkRequiredSides(draft, draft.prompt.includes('{{c1::')), item.id).toBeNull();
    expect(draft.concept).toBe(item.concept);
  }
});

test('a report names the card and its revision, and is filled into a mail or a new issue', () => {
  const place = formatReportSubject('card', { id: 'two-boats', rev: '2.1', prompt: 'How **many**?' });
  const report = formatMistakeReport({ place, words: 'A & B?', build: 'b1', origin: 'https://example.org' });
  expect(report).toContain('Where: card two-boats, revision 2.1: “How many?”');
  for (const address of ['mailto:team@example.org', 'https://example.org/team/course/issues/new?labels=card']) {
    const { url, isFilled } = buildReportUrl(address, report);
    expect(isFilled && url.startsWith(address)).toBe(true);
    expect(new URL(url).searchParams.get('body')).toBe(report.replaceAll('\n', '\r\n'));
  }
  expect(buildReportUrl('https://example.org/form', report)).toEqual({
    url: 'https://example.org/form',
    isFilled: false,
  });
});

test('a picture on a plain card leaves its words as they were typed', () => {
  const picture = `![A log](image:${'0'.repeat(32)})`;
  const plain = { ...emptyCardText, prompt: '3*5*7?', answer: `__init__\n${picture}\n# of nodes` };
  expect(toMarkdownIfHasImages(plain)).toMatchObject({
    markup: 'markdown',
    prompt: '3\\*5\\*7?',
    answer: `\\_\\_init\\_\\_\n${picture}\n\\# of nodes`,
  });
  expect(toEditableText(toMarkdownIfHasImages(plain))).toEqual(plain);
  expect(toEditableText({ ...plain, markup: 'markdown' })).toEqual({ ...plain, markup: 'markdown' });
  expect(toMarkdownIfHasImages({ ...plain, answer: '105' })).toMatchObject({ markup: '', prompt: '3*5*7?' });
});
