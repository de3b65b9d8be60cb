import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { readGuessedTableCards } from '#tests/optional/card-files/support/card-files.ts';

/** Imports a field and returns each card's question twice, with its clozes in brackets: first hidden, then revealed. */
async function renderQuestions(field: string, fileHeader = '#separator:tab\n#html:true\n') {
  const { cards } = await readGuessedTableCards(`${fileHeader}${field}\tRemark`);
  return cards.flatMap(({ text }) =>
    listCardVariants(text).flatMap((variant) =>
      [false, true].map((isRevealed) =>
        buildCardSides({ id: ownCardId('key', variant), text }, isRevealed)
          .prompt.flatMap(({ runs }) => runs.map((run) => (run.isCloze ? `[${run.text}]` : run.text)))
          .join(''),
      ),
    ),
  );
}

test.each([
  ['{{c1::AWS:<!-- -->:S3:<!-- -->:Bucket}}', '[ ]', '[AWS::S3::Bucket]'],
  ['{{c1::&#58;&#58;1}} is local', '[ ] is local', '[::1] is local'],
  ['{{c1::\\(\\frac{1}{2^{n}<!-- -->} + 1\\)}}', '[ ]', '[$\\frac{1}{2^{n}} + 1$]'],
  ['Helm: {{c1::{{ .Values.name }<!-- -->}<!-- -->}}', 'Helm: [ ]', 'Helm: [{{ .Values.name }}]'],
  ['{{c1::{a: {b: 1&#125;&#125;}}!', '[ ]!', '[{a: {b: 1}}]!'],
  ['{{c1::<span>{a}</span>}} or {{c1::std:<i></i>:move}}', '[ ] or [ ]', '[{a}] or [std::move]'],
  ['{{c1::std:<!-- -->:move::a function}}', '[a function]', '[std::move]'],
  ['{{c1::key:<!-- -->::{a}<!-- -->}}', '[{a} ]', '[key:]'],
  ['<code>{{c1::a:<!-- -->:b}}()</code>', '[ ]()', '[a::b]()'],
  ['<pre>x = {{c1::a&colon;&colon;b}}</pre>', 'x = [ ]', 'x = [a::b]'],
  ['<span class=cloze data-cloze=a::b>[...]</span>', '[ ]', '[a::b]'],
  ['Is {<!-- -->{c1::this}} a gap?', 'Is {{c1::this}} a gap?', 'Is {{c1::this}} a gap?'],
])('the whole cloze in %s is hidden and revealed', async (field, hiddenText, revealedText) => {
  expect(await renderQuestions(field)).toEqual([hiddenText, revealedText]);
});

test('escapes are recognised in an export that has no HTML header', async () => {
  expect(await renderQuestions('{{c1::a:<!-- -->:b}}', '')).toEqual(['[ ]', '[a::b]']);
});

test('escapes are only kept where a cloze needs them', async () => {
  const { cards } = await readGuessedTableCards(
    '#html:true\n{{c1::<span>:a</span>}} in std:<!-- -->:move\ta&#58;&#58;b',
  );
  expect(cards[0]?.text).toMatchObject({ prompt: '{{c1:::a}} in std::move', answer: 'a::b' });
});

test('any text is hidden in full if its characters are escaped, even in a nested cloze', async () => {
  const characterLists = fc.array(fc.constantFrom(':', '{', '}', 'c', '1', 'a'), { minLength: 1, maxLength: 10 });
  const escapeFunctions = fc.constantFrom<(character: string) => string>(
    (character) => `<!-- -->${character}<!-- -->`,
    (character) => `&#${character.codePointAt(0)};`,
    (character) => `<span>${character}</span>`,
  );
  await fc.assert(
    fc.property(characterLists, escapeFunctions, async (characters, escapeCharacter) => {
      const html = characters.map(escapeCharacter).join('');
      const text = characters.join('');
      expect(await renderQuestions(`{{c1::x {{c2::${html}}}}}`)).toEqual([
        '[ ]',
        `[x ${text}]`,
        'x [ ]',
        `x [${text}]`,
      ]);
    }),
    { seed: 1, numRuns: 500 },
  );
});
