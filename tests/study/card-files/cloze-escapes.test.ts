import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ownCardId } from '#content/own-cards/own-card-id.ts';
import { buildCardSides } from '#content/own-cards/own-card-sides.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { readGuessedTableCards } from '#tests/support/card-files.ts';

/** The question of each card with its gaps in brackets, first hidden and then shown. */
async function asked(field: string, head = '#separator:tab\n#html:true\n') {
  const { cards } = await readGuessedTableCards(`${head}${field}\tRemark`);
  return cards.flatMap(({ text }) =>
    listCardVariants(text).flatMap((part) =>
      [false, true].map((isShown) =>
        buildCardSides({ id: ownCardId('key', part), text }, isShown)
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
])('%s is hidden and shown whole', async (field, hidden, shown) => {
  expect(await asked(field)).toEqual([hidden, shown]);
});

test('an escape is understood in an export that does not declare its HTML', async () => {
  expect(await asked('{{c1::a:<!-- -->:b}}', '')).toEqual(['[ ]', '[a::b]']);
});

test('a text gets no escapes where its gaps need none', async () => {
  const { cards } = await readGuessedTableCards(
    '#html:true\n{{c1::<span>:a</span>}} in std:<!-- -->:move\ta&#58;&#58;b',
  );
  expect(cards[0]?.text).toMatchObject({ prompt: '{{c1:::a}} in std::move', answer: 'a::b' });
});

test('any words are hidden whole if their signs are escaped, also within another gap', async () => {
  const words = fc.array(fc.constantFrom(':', '{', '}', 'c', '1', 'a'), { minLength: 1, maxLength: 10 });
  const escape = fc.constantFrom<(sign: string) => string>(
    (sign) => `<!-- -->${sign}<!-- -->`,
    (sign) => `&#${sign.codePointAt(0)};`,
    (sign) => `<span>${sign}</span>`,
  );
  await fc.assert(
    fc.asyncProperty(words, escape, async (signs, escaped) => {
      const html = signs.map(escaped).join('');
      const text = signs.join('');
      expect(await asked(`{{c1::x {{c2::${html}}}}}`)).toEqual(['[ ]', `[x ${text}]`, 'x [ ]', `x [${text}]`]);
    }),
    { seed: 1, numRuns: 500 },
  );
});
