/** Tests importing cards from delimited text: CSV, TSV, Markdown tables, and Anki's and Quizlet's text exports. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readTable } from '#optional/card-files/rules/table/card-table.ts';
import { MAX_ROW_CELLS } from '#optional/card-files/rules/limits.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { unwrapValue } from '#tests/support/stores.ts';
import {
  readCardFileText,
  readGuessedTableCards,
  summariseAfterAnswering,
  summariseCardFile,
} from '#tests/optional/card-files/support/card-files.ts';

const readCardSummaries = async (fileText: string) =>
  (await readGuessedTableCards(fileText)).cards.map(({ text }) => `${text.prompt} → ${text.answer}`);
/** Formats each warning as its row number, its kind and any detail. */
const readWarnings = async (fileText: string) =>
  (await readGuessedTableCards(fileText)).remarks.map(({ row, kind, detail }) =>
    `${row.number} ${kind} ${detail ?? ''}`.trim(),
  );

test.each([
  ['commas', 'Question,Answer\n"Safe, or live?",Safe\nPhases?,"prepare\ncommit"'],
  ['no names', '"Safe, or live?",Safe\nPhases?,"prepare\ncommit"\n'],
  ['semicolons', 'Frage;Antwort\r\nSafe, or live?;Safe\r\nPhases?;"prepare\r\ncommit"\r\n'],
  ['tabs and a BOM', '\uFEFFfront\tback\rSafe, or live?\tSafe\rPhases?\t"prepare\rcommit"'],
  [
    'a title and empty rows',
    'Team cards,\n,\nOwner:,Ana\n\nQuestion,Answer\n,\n"Safe, or live?",Safe\nPhases?,"prepare\ncommit"\n,',
  ],
  ['a title and no names', 'Team cards;\nSafe, or live?;Safe\nPhases?;"prepare\ncommit"'],
  ['the answer first', '答案,问题\nSafe,"Safe, or live?"\n"prepare\ncommit",Phases?'],
  ['names in a language that we do not know', 'Swali,Jibu\n"Safe, or live?",Safe\nPhases?,"prepare\ncommit"'],
  ['numbers first', '1,"Safe, or live?",Safe\n2,Phases?,"prepare\ncommit"'],
  ['an empty column first', ',Question,Answer,\n,"Safe, or live?",Safe,\n,Phases?,"prepare\ncommit",'],
  ['spaces after the commas', 'Question, Answer\n"Safe, or live?", "Safe"\nPhases?, "prepare\ncommit"'],
  ['the line for Excel', 'sep=;\nSafe, or live?;Safe\nPhases?;"prepare\ncommit"'],
  ['the unquoted lines of Quizlet', 'Safe, or live?\tSafe\nPhases?\tprepare\ncommit'],
  [
    'the headers of Anki',
    '#Separator:Pipe\n#HTML:true\nSafe, or live?|<span>Safe</span>\n# "open\nPhases?|prepare<br>commit',
  ],
  [
    'the undeclared HTML of old exports',
    'Safe, or&nbsp;live?\tSafe\tops\nPhases?\t<div>prepare</div><div>commit</div>',
  ],
  [
    'headers that a spreadsheet has saved again',
    '#separator:tab;\n#html:false;\nSafe, or live?;Safe\nPhases?;"prepare\ncommit"',
  ],
  ['the fence of a chat around it', '```tsv\nSafe, or live?\tSafe\nPhases?\tprepare\ncommit\n```\n'],
])('a file with %s gives the same cards', async (_, text) => {
  expect(await readCardSummaries(text)).toEqual(['Safe, or live? → Safe', 'Phases? → prepare\ncommit']);
});

test.each([
  ['Shard?,A slice\nReplica?,A copy', ['Shard? → A slice', 'Replica? → A copy']],
  ['Term,Epoch\nLease,Lock', ['Term → Epoch', 'Lease → Lock']],
  ['#include,A directive\nList<T>,a &amp; b', ['#include → A directive', 'List<T> → a &amp; b']],
  ['What is <b>x</b>?,=1+1\nPath?,C:\\new\\', ['What is <b>x</b>? → =1+1', 'Path? → C:\\new\\']],
  ['"Exactly once" means?,"a, b"\n"Open,c\n"Next",d', ['"Exactly once" means? → a, b', '"Open → c', 'Next → d']],
  ['Pipe?,a | b\nTime?,12:30; or so\nThird?,c', ['Pipe? → a | b', 'Time? → 12:30; or so', 'Third? → c']],
  ['| Term | Definition |\n|---|---|\n| Lease | A lock, timed |', ['Lease → A lock, timed']],
  ['| Term | Definition |\n|---|---|\n| Or | `a \\| b` |\n| **Half** | $n/2$ |', ['Or → `a | b`', '**Half** → $n/2$']],
  ['Lease - A lock, timed\nShard - A slice', ['Lease → A lock, timed', 'Shard → A slice']],
  [
    '{{c1::Raft}} elects, then writes\n{{c1::Paxos}} too',
    ['{{c1::Raft}} elects, then writes → ', '{{c1::Paxos}} too → '],
  ],
  ['#notetype column:1\nCloze\t{{c1::Raft}} elects\nBasic\tWAL?\tA log', ['{{c1::Raft}} elects → ', 'WAL? → A log']],
  [
    'Question, Answer\n{{c1::Raft}} elects, A leader\n{{c1::Paxos}} too, No',
    ['{{c1::Raft}} elects → A leader', '{{c1::Paxos}} too → No'],
  ],
  ['Answer,Tags\nA lock,ops', []],
  ['#html:true\nWhy?\tWhy?<br><br>So', ['Why? → So']],
  ['#html:false\na < b?\t&amp; <br>', ['a < b? → &amp; <br>']],
  ['#html:true\n&lt;b&gt; &amp;lt; &eacute;\tList<T>', ['<b> &lt; é → List<T>']],
  ['#html:true\nA*b?\tList<T>, 10<sup>3</sup>', ['A\\*b? → List\\<T>, 10<sup>3</sup>']],
  [
    'A majority\tWhat is a quorum?\nA lock\tWhat is a lease?',
    ['What is a quorum? → A majority', 'What is a lease? → A lock'],
  ],
  ['#notetype column:1\n#deck column:2\nCloze\tDefinitions\t{{c1::a}}\tb', ['{{c1::a}} → b']],
  [
    '#html:true\n<code>a</code>?\t"<pre>if x:\n  y</pre><ol><li>b<li>c</ol>"',
    ['`a`? → ```\nif x:\n  y\n```\n\n1. b\n2. c'],
  ],
  ['#html:true\nQ<script>x()</script>\t<style>b{}</style>Q<hr id=answer>A', ['Q → A']],
  [
    '#html:true\n"<span class=cloze data-cloze=""a&#x20;b"">[...]</span> wins"\t<span class=cloze>a b</span> wins<br>More',
    ['{{c1::a b}} wins → More'],
  ],
])('%j is read as its author intended', async (text, cards) => {
  expect(await readCardSummaries(text)).toEqual(cards);
});

test('Anki’s GUID, note type and tags columns are recognised', async () => {
  const { cards } = await readGuessedTableCards(
    [
      '#separator:tab\n#html:true\n#tags:all\n#guid column:1\n#notetype column:2\n#deck column:3\n#tags column:7',
      '"#a<&amp;,"\tCloze+\tD\t{{c1::a}} {{c1::b}} {{c3::c}} {{c0::d}}\t\t\tx::y z',
      'b\tEinfach (und die umgekehrte Richtung)\tD\tQ\tA\t\t',
      'c\tBasic (optional reversed card)\tD\tQ\tA\ty\t',
      'd\tBasic (optional reversed card)\tD\tQ\tA\t\t',
    ].join('\n'),
  );
  expect(cards.map(({ identity, text }) => [identity, listCardVariants(text), text.tags])).toEqual([
    ['#a<&amp;,', [1, 3], ['all', 'x::y', 'z', 'D']],
    ['b', ['front', 'back'], ['all', 'D']],
    ['c', ['front', 'back'], ['all', 'D']],
    ['d', ['front'], ['all', 'D']],
  ]);
});

test('without a GUID, a card’s identity is its note type plus its question', async () => {
  const readIdentities = async (...rows: string[]) =>
    (await readGuessedTableCards(['#notetype column:1', ...rows].join('\n'))).cards.map(({ identity }) => identity);
  const [basicIdentity, vocabularyIdentity] = await readIdentities(
    'Basic\tLease?\tA lock',
    'Vocabulary\tLease?\tA lock',
  );
  expect([basicIdentity, vocabularyIdentity]).toEqual(['Basic\nLease?', 'Vocabulary\nLease?']);
  expect(await readIdentities('Basic\tLease?\tA lock that expires')).toEqual([basicIdentity]);
});

test.each([
  ['tags:a b\nWhy?\tSo', ['a', 'b']],
  ['Why?\tSo\tops raft\nR\tB', ['ops', 'raft']],
  ['Question,Answer,Tags\nQ,A,"load balancing, ops"', ['load-balancing', 'ops']],
  ['Topic,Question,Answer\nOn call,Q,A', ['On-call']],
  ['Why?\tSo\tA whole sentence.', []],
])('tags are read from %j', async (text, tags) => {
  expect((await readGuessedTableCards(text)).cards[0]?.text.tags).toEqual(tags);
});

test('an unquoted comma stays in its sentence, with a warning, instead of starting a column of tags', async () => {
  const text = 'Quorum?,A majority, that is more than half\netcd?,A store\nPorts?,2379,2380\nSafe, or live?,Safe';
  expect(await summariseCardFile(text)).toMatchObject({
    cards: [
      'Quorum? → A majority, that is more than half',
      'etcd? → A store',
      'Ports? → 2379,2380',
      'Safe, or live? → Safe',
    ],
    remarks: ['joined 1', 'joined 3', 'joined 4'],
  });
  expect(await summariseCardFile('Question,Answer,Tags\nQuorum?,Most, so over half\nWho?,Me,ops')).toMatchObject({
    cards: ['Quorum? → Most, so over half', 'Who? → Me #ops'],
    remarks: ['joined 2'],
  });
});

test.each([
  ['Question,Answer\nSum?,4,math\nH2O?,Water,science', [], 'Sum? → 4'],
  ['cat,chat,animals\nred,rouge\nowl,hibou,animals\nblue,bleu\nbig,grand', [], 'cat → chat #animals'],
  ['cat,chat,animals\nred,rouge\nblue,bleu', ['no'], 'cat → chat #animals'],
  ['Question,Answer\nLight?,red,green,blue\nSky?,blue', ['yes'], 'Light? → red,green,blue'],
  ['Question,Answer\nPi?,3,14\nE?,2,72', ['yes'], 'Pi? → 3,14'],
])('the extra cells in %j only join the answer if the learner says so', async (text, answers, card) => {
  const { asked, cards } = await summariseAfterAnswering(text, '', ...answers);
  expect([asked, cards?.[0]]).toEqual([answers.map(() => 'extraCells 3'), card]);
});

test('bold in a sheet is Markdown, unless the learner says otherwise, and operators stay as they are', async () => {
  const answers = [
    'The **hub**',
    '- **Chain**\n- `cog`',
    '**Two spokes**.',
    '**',
    '2**3**2',
    'f(**a, **b)',
    '__init__',
  ];
  const text = ['Question,Answer', ...answers.map((answer, index) => `Q${index}?,"${answer}"`)].join('\n');
  const readTexts = async (choices = {}) =>
    (await unwrapValue(readCardFileText(text, '', choices))).cards.map((card) => [card.text.answer, card.text.markup]);
  expect(await readTexts()).toEqual(answers.map((answer, index) => [answer, index < 3 ? 'markdown' : '']));
  expect(await readTexts({ hasMarkdownCells: false })).toEqual(answers.map((answer) => [answer, '']));
});

test.each(['Why?,So, ops\nWho?,Me, ops', 'Why?, So, ops\nWho?, Me, ops', 'Why?,So,ops\nWho?,Me, ops\nHow?,Thus,ops'])(
  'the spaces in %j don’t stop its last column being tags',
  async (text) => {
    expect((await summariseCardFile(text)).cards?.slice(0, 2)).toEqual(['Why? → So #ops', 'Who? → Me #ops']);
  },
);

test('every skipped row or image gets a warning, with the row number that a spreadsheet would show', async () => {
  expect(await readWarnings('Cards,\nQuestion,Answer\nA?,"b\nc"\n\nAlone?,\n,Lost\nQuestion,Answer\nD?,e, f')).toEqual([
    '1 title',
    '5 noAnswer',
    '6 noQuestion',
    '7 names',
    '8 joined',
  ]);
  const rows = [
    '<img src=a.png>\tA',
    'Q<img src=b.png>\tA[sound:c.mp3]',
    '{{c1::image-occlusion:rect}}\tx',
    'R\t\\(x\\)',
    '#S\tT',
  ];
  expect(await readWarnings(`#html:true\n${rows.join('\n')}`)).toEqual([
    '6 comment',
    '2 onlyMedia a.png',
    '3 media b.png, c.mp3',
    '4 occlusion',
  ]);
  expect(await readWarnings('R?,\\(x\\)')).toEqual(['1 formula']);
  expect(await readWarnings('#html:true\n<img src=a.png>\tA')).toEqual(['2 onlyMedia a.png']);
});

test.each([
  ['Interview question,My notes', (index: number) => `Why ${index}?,So`, true],
  ['Word (JP),Meaning/EN', (index: number) => `単語${index},word ${index}`, true],
  ['Key idea,In short', (index: number) => `Idea ${index},A sentence of rather many more words`, true],
  ['Lease,A lock', (index: number) => `Term ${index},A few words`, false],
])(
  'a first row like %j is treated as a header only if it’s unlike all the other rows',
  async (firstRow, buildRow, isHeader) => {
    const { cards } = await readGuessedTableCards(
      [firstRow, ...Array.from({ length: 6 }, (_, index) => buildRow(index))].join('\n'),
    );
    expect(cards).toHaveLength(isHeader ? 6 : 7);
  },
);

test.each([
  ['de,en\nGuten Morgen,Good morning\nDanke,Thanks', 2],
  ['pt-BR;EN\nobrigado;thanks', 1],
  ['Polski,Español\npies,perro', 1],
  ['Schwedisch,日本語\nhund,犬', 1],
  ['word_de,word_fr\nHund,chien', 1],
  ['Term,FR\ndog,chien', 1],
  ['Field 1,Field 2\ndog,chien', 1],
  ['no,no\nsí,yes', 2],
  ['hi,hallo\ndog,Hund', 2],
  ['Deutsch,German\nfrançais,French\nespañol,Spanish', 3],
])('a header of languages or numbered fields is distinguished from a card in %j', async (text, cardCount) => {
  expect((await readGuessedTableCards(text)).cards).toHaveLength(cardCount);
});

test('words that the parser loses in an unforeseen way still get a warning', async () => {
  expect(
    await readWarnings('#html:true\nWhy?\t<p>Lost words</p><hr id=answer>So\nIs a<x y=1 lost>b?\t<b>No</b>'),
  ).toEqual(['2 missing Lost words', '3 missing x y 1 lost']);
});

test('whatever a row’s HTML, each of its words ends up on the card or in a warning', async () => {
  const tags = [
    'b',
    'p',
    'li',
    'td',
    'table',
    'pre',
    'button',
    'math',
    'mfrac',
    'details',
    'textarea',
    'T',
    'p hidden',
  ];
  const htmlFragment = fc.constantFrom(
    ...tags.flatMap((tag) => [`<${tag}>`, `</${tag.split(' ')[0]}>`]),
    ...[
      '<hr id=answer>',
      '<i title="a<b>c">',
      '<font color=red>',
      'a<b ',
      '> ',
      '[latex]',
      '[/latex]',
      '\\(',
      '\\)',
      '&amp;',
    ],
  );
  await fc.assert(
    fc.property(fc.array(htmlFragment, { maxLength: 8 }), async (fragments) => {
      // Put a unique word, such as `w3w`, after each fragment, to search for in the result.
      const html = fragments.map((fragment, index) => `${fragment} w${index}w `).join('');
      const { cards, remarks } = await readGuessedTableCards(`#html:true\n#separator:tab\nWhy?\tSo ${html}<br>`);
      const outputText = JSON.stringify([cards[0]?.text, remarks.map(({ detail }) => detail)]);
      const isRowSkipped = cards.length === 0 && remarks.length > 0;
      expect(isRowSkipped ? [] : [...fragments.keys()].filter((index) => !outputText.includes(`w${index}w`))).toEqual(
        [],
      );
    }),
    { seed: 1, numRuns: 400 },
  );
});

test('too many rows, too many columns and an overlong header are each reported', async () => {
  const parseTable = (text: string) => readTable(text, {}, () => {});
  expect(parseTable(`Why?\tSo${'\nmore'.repeat(100_000)}`)).toEqual({ ok: false, error: 'tooManyRows' });
  expect(parseTable(`#tags:${'a '.repeat(501)}\nWhy?\tSo`)).toEqual({ ok: false, error: 'longHeader' });
  // The `x` is in column 100 here, and in column 101 on the next line.
  expect(parseTable(`Why?\tSo${'\t'.repeat(98)}x\t`)).toMatchObject({ value: { hasMoreColumns: false } });
  expect(parseTable(`Why?\tSo${'\t'.repeat(99)}x`)).toMatchObject({ value: { hasMoreColumns: true } });
});

test('a row of endless separators is cut down as it’s read, but keeps its text', () => {
  const table = readTable(`Why?,So${','.repeat(100_000)}end`, {}, () => {});
  const cells = table.ok ? table.value.rows[0]!.cells : [];
  expect([cells.length, cells.join('')]).toEqual([MAX_ROW_CELLS + 1, 'Why?Soend']);
});

test.each([
  ['no rows below its header', `Question,Answer${','.repeat(5)}`],
  ['a row of endless cells', 'a,'.repeat(2000)],
])('a table with %s isn’t taken for a quiz', (_, text) => {
  expect(readTable(text, {}, () => {})).toMatchObject({ value: { quizLayout: undefined } });
});

test('the import limit counts cards, and one row can produce several', async () => {
  // Each row has 100 clozes, so 200 rows give 20,000 cards, which is exactly the limit.
  const row = `${Array.from({ length: 100 }, (_, index) => `{{c${index + 1}::x}}`).join('')}\n`;
  expect((await readGuessedTableCards(row.repeat(200))).cards).toHaveLength(200);
  await expect(readGuessedTableCards(`${row.repeat(200)}One\tmore`)).rejects.toThrow('too many cards');
});

test('lines of prose aren’t split into cards just because one of them has a comma', async () => {
  expect(
    (await readGuessedTableCards('A majority, so two sets overlap\nA lock\nThe first one\nEvery node')).cards,
  ).toEqual([]);
});

/** Reads a file with no `#html` header, whose second row has an entity that makes the parser guess it's HTML. */
const readWithGuessedHtml = (cell: string) => readGuessedTableCards(`How?\t${cell}\nAn ampersand?\tAs &amp;`);

test.each([
  ['cp <source> <target>', 'cp <source> <target>'],
  ['SELECT * FROM <table>', 'SELECT * FROM <table>'],
  ['cat <input> &amp;<br>wait', 'cat <input> &\nwait'],
  ['<ul><li>a<li><b>b</b></ul>', '- a\n- **b**'],
])('when the parser has to guess that a file is HTML, %j becomes %j', async (cell, answer) => {
  expect(await readWithGuessedHtml(cell)).toMatchObject({ cards: [{ text: { answer } }, {}], remarks: [] });
});

test.each([
  ['Start with <!DOCTYPE html>', 'DOCTYPE html'],
  ['As <name>Ana</name>', 'name'],
  ['With <input type="date">', 'input type date'],
  ['Put <br> there', 'br'],
  ['Add ?a=1&copy=2', 'copy'],
])('when the parser has to guess that a file is HTML, the text lost from %j gets a warning', async (cell, detail) => {
  expect((await readWithGuessedHtml(cell)).remarks).toMatchObject([{ kind: 'missing', detail }]);
});
