import { expect, test } from 'vitest';
import { emptyCardText } from '#content/own-cards/own-card.ts';
import {
  checkRequiredSides,
  createCardFromItem,
  createCardFromSelection,
  insertCloze,
  toEditableText,
  toMarkdownIfHasImages,
} from '#view/features/card-editor/card-draft.ts';
import {
  formatMistakeReport,
  formatReportSubject,
  buildReportUrl,
} from '#view/features/mistake-report/mistake-report.ts';
import { fixtureContent } from '#tests/support/fixture-content.ts';

test('a new cloze gets the next number, and any “::” or closing brace in the selection stays outside it', () => {
  // The two numbers are the start and end of the selection.
  expect(insertCloze('{{c1::a}} b c', 9, 12)).toBe('{{c1::a}} {{c2::b}} c');
  expect(insertCloze('std::move', 0, 9)).toBe('{{c1::std}}::{{c1::move}}');
  expect(insertCloze('{$&}', 0, 4)).toBe('{{c1::{$&}}}');
});

test('selecting a few words makes a cloze in their sentence, and selecting a whole sentence makes an answer', () => {
  expect(
    // The arguments are the text before the selection, the selection itself, and the text after it.
    createCardFromSelection('It is late. Version 3.5 needs ', 'two boats', ' to cross. Then it rests.').prompt,
  ).toBe('Version 3.5 needs {{c1::two boats}} to cross.');
  expect(createCardFromSelection('It is late. ', 'Boats sink.', ' Then it rests.')).toMatchObject({
    prompt: '',
    answer: 'Boats sink.',
  });
});

test('a question gives a card that’s ready to save, or else an empty one, but never a copy of a course card', async () => {
  const content = fixtureContent();
  const [deck, bank] = await Promise.all([content.deck(), content.check('9.1')]);
  expect(bank?.items.length).toBeGreaterThan(0);
  for (const item of bank?.items ?? []) {
    const draft = createCardFromItem(item, deck);
    if (item.picture || 'run' in item || !('options' in item || item.kind === 'numeric')) {
      expect(draft, item.id).toMatchObject({ prompt: '', answer: '' });
    } else expect(checkRequiredSides(draft, draft.prompt.includes('{{c1::')), item.id).toBeNull();
    expect(draft.concept).toBe(item.concept);
  }
});

test('a mistake report names the card and its revision, and pre-fills an email or a new issue', () => {
  const subject = formatReportSubject('card', { id: 'two-boats', rev: '2.1', prompt: 'How **many**?' });
  const report = formatMistakeReport({
    place: subject,
    description: 'A & B?',
    build: 'b1',
    origin: 'https://example.org',
  });
  expect(report).toContain('Where: card two-boats, revision 2.1: “How many?”');
  for (const baseUrl of ['mailto:team@example.org', 'https://example.org/team/course/issues/new?labels=card']) {
    const { url, isFilled } = buildReportUrl(baseUrl, report);
    expect(isFilled && url.startsWith(baseUrl)).toBe(true);
    expect(new URL(url).searchParams.get('body')).toBe(report.replaceAll('\n', '\r\n'));
  }
  expect(buildReportUrl('https://example.org/form', report)).toEqual({
    url: 'https://example.org/form',
    isFilled: false,
  });
});

test('adding an image to a plain-text card turns it into escaped Markdown, but it’s still edited as it was typed', () => {
  const imageMarkdown = `![A log](image:${'0'.repeat(32)})`;
  const plainCard = { ...emptyCardText, prompt: '3*5*7?', answer: `__init__\n${imageMarkdown}\n# of nodes` };
  expect(toMarkdownIfHasImages(plainCard)).toMatchObject({
    markup: 'markdown',
    prompt: '3\\*5\\*7?',
    answer: `\\_\\_init\\_\\_\n${imageMarkdown}\n\\# of nodes`,
  });
  expect(toEditableText(toMarkdownIfHasImages(plainCard))).toEqual(plainCard);
  expect(toEditableText({ ...plainCard, markup: 'markdown' })).toEqual({ ...plainCard, markup: 'markdown' });
  expect(toMarkdownIfHasImages({ ...plainCard, answer: '105' })).toMatchObject({ markup: '', prompt: '3*5*7?' });
});
