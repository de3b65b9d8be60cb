import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isMarkdown } from '#optional/card-files/rules/markdown/is-markdown.ts';
import { readMarkdownCards } from '#optional/card-files/rules/markdown/markdown-cards.ts';
import { markdownStyles } from '#optional/card-files/rules/markdown/card-styles.ts';
import { readMarkdownText } from '#tests/optional/card-files/support/card-files.ts';

const IMAGE_ID = 'a'.repeat(32);
/** Reads Markdown notes in which the only images that can be found are those whose names end in `here.png`. */
const readNotes = (text: string) =>
  readMarkdownText(text, { findImage: async (name) => (name.endsWith('here.png') ? IMAGE_ID : undefined) });
/** Reads the Markdown and formats each card as "question → answer", or with ↔ if it's also asked in reverse. */
const readCardSummaries = async (markdown: string) =>
  (await readNotes(markdown))?.cards.map(({ text }) => `${text.prompt} ${text.isReversed ? '↔' : '→'} ${text.answer}`);

test.each([
  ['headings', '# Deck\n\n## Quorum?\n\nMost, so sets overlap.\n\n---\n\n## Lease? ##\nA lock.\n'],
  ['underlined headings', 'Quorum?\n---\nMost, so sets overlap.\n\nLease?\n---\n\nA lock.'],
  ['labels', 'Q: Quorum?\nA: Most, so sets overlap.\n\nQ: Lease?\r\nA: A lock.'],
  [
    'bold labels',
    '## Part\n**Q1: Quorum?**\n\n**A:** Most, so sets overlap.\n\n---\n- **Question**: Lease?\n  **Answer**: A lock.',
  ],
  ['nested labels', '- Q: Quorum?\n    - A: Most, so sets overlap.\n- Q: Lease?\n\t- A: A lock.'],
  [
    'tables',
    '## Raft\n| Q | A |\n|-|-|\n| Quorum? | Most, so sets overlap. |\n## Locks\n\nAnswer | Question\n--|--\nA lock. | Lease?',
  ],
  [
    'Logseq’s tags at its top',
    'tags:: raft\n## Part\n\t- Quorum? #card\n\t\t- Most, so sets overlap.\n\t- Lease? [[card]]\n\t\t- A lock.',
  ],
  ['labels on one line', 'Q: Quorum? A: Most, so sets overlap.\nQ: Lease? A: A lock.'],
  [
    'headings for the sides',
    '---\nid: 1\n---\n# Front\nQuorum?\n# Back\nMost, so sets overlap.\n# Front\nLease?\n# Back\nA lock.',
  ],
  [
    'START and END',
    'START\nBasic\nQuorum?\nBack: Most, so sets overlap.\nTags: a\n<!--ID: 1-->\nEND\nSTART\nBasic\nFront: Lease?\nBack:\nA lock.\nEND',
  ],
  ['colons', 'Quorum?::Most, so sets overlap.\n- Lease? :: A lock. <!--SR:!2026-01-01,3,250-->'],
  [
    'question marks',
    '#flashcards\n\nQuorum?\n?\nMost, so sets overlap.\n<!--SR:!2026-01-01,3,250-->\n\n### Lease?\n\n?\n\nA lock.',
  ],
  [
    'Logseq’s outline',
    'type:: notes\n\n- #card Quorum?\n  card-repeats:: 1\n  card-last-score:: 5\n\t- Most, so sets overlap.\n- Part\n\t- Lease? #card\n\t  id:: 64f\n\t\t- A lock.',
  ],
  ['the tag #card', 'Quorum? #card\nMost, so sets overlap.\n\nProse.\n\n## Lease? #card\n\nA lock.'],
  ['tags after the colons', 'Quorum? :: Most, so sets overlap. #flashcard #raft\n\nLease? :: A lock. #flashcard'],
  [
    'tags below the answers',
    'Q: Quorum?\n\n---\n\nA: Most, so sets overlap.\n\n#raft #basics\n\n---\nQ: Lease?\nA: A lock.',
  ],
  ['spaces after its front matter', '--- \nid: 1 \n--- \n## Quorum?\nMost, so sets overlap.\n## Lease?\nA lock.'],
  [
    'non-breaking spaces and the colours of a terminal',
    '-\u00a0Q:\u00a0Quorum?\nA: Most, so sets overlap.\n\u001b[32mQ: Lease?\u001b[0m\nA: A lock.',
  ],
  [
    'nothing but folds',
    '<details>\n\t<summary>\n\t\tQuorum?\n\t</summary>\n\t\tMost, so sets overlap.\n</details>\n<details><summary>Lease?</summary>A lock.</details>',
  ],
  ['numbered items', '1. Quorum?\n   Most, so sets overlap.\n\n2. Lease?\n   A lock.'],
  ['numbered lines', '# Deck\n\n1) Quorum?\n\nMost, so sets overlap.\n2) Lease?\nAnswer: A lock.'],
  ['an outline', '## Part\n- Quorum?\n  - Most, so sets overlap.\n- Lease?\n\t- A lock.'],
  ['bold lines', '## Part\n**1. Quorum?**\nMost, so sets overlap.\n\n__Lease?__\n\nA lock.'],
  ['bold words in items', '- **Quorum?** Most, so sets overlap.\n- **Lease?** – A lock.'],
  ['plain lines', 'Quorum?\nMost, so sets overlap.\n\nLease?\nA lock.'],
  [
    'headings in items',
    '1. ### Quorum?\n\n   Most, so sets overlap.\n\n**[Back to top](#top)**\n\n10. ### Lease?\n\n    A lock.',
  ],
  [
    'labels below underlined sections',
    'Raft\n---\nQ: Quorum?\nA: Most, so sets overlap.\n\nLocks\n---\nQ: Lease?\nA: A lock.',
  ],
  ['rules right below the answers', 'Q: Quorum?\nA: Most, so sets overlap.\n---\nQ: Lease?\n\nA: A lock.\n---'],
  ['labels in numbered items', '9. Q: Quorum?\n   A: Most, so sets overlap.\n10. Q: Lease?\n    A:\n    A lock.'],
  ['labels in quotations', '> Q: Quorum?\n> A: Most, so sets overlap.\n\n> Q: Lease?\n> A:\n> A lock.'],
  ['indented labels', '    Q: Quorum?\n    A: Most, so sets overlap.\n\n    Q: Lease?\n    A: A lock.'],
  ['colons in inner items', 'Raft\n====\n1. Part\n    1. Quorum?::Most, so sets overlap.\n    2. Lease?::A lock.'],
  ['question marks in items', '- Quorum?\n  ?\n  Most, so sets overlap.\n\n1. Lease?\n   ?\n   A lock.'],
  ['#card in numbered items', '1. Quorum?#card\n   - Most, so sets overlap.\n2. Lease? #card\n   - A lock.'],
  ['front matter in TOML', '\n+++\ntitle = "a::b"\n+++\nQ: Quorum?\nA: Most, so sets overlap.\nQ: Lease?\nA: A lock.'],
  [
    'a card in a comment',
    'Q: Quorum?\nA: Most, so sets overlap.\n<!--\n\nQ: Old?\nA: Gone\n-->\nQ: Lease?\nA: A lock.',
  ],
  ['slides', '---\n\nQuorum?\n\n. . .\n\nMost, so sets overlap.\n\n---\nLease?\n. . .\nA lock.'],
  [
    'folds',
    '# Deck\n## Part\n<details>\n<summary>Quorum?</summary><br><b>\nMost, so sets overlap.</b></details>\n<details><summary>Lease?</summary>\n\nA lock.\n</details>',
  ],
])('a file with %s gives the same cards, and is recognised as Markdown when pasted', async (_, text) => {
  expect(await readCardSummaries(text)).toEqual(['Quorum? → Most, so sets overlap.', 'Lease? → A lock.']);
  expect(await readCardSummaries(`\n\n${text}\n\n\n`)).toEqual(await readCardSummaries(text));
  expect(isMarkdown({ name: '', text })).toBe(true);
});

test.each([
  ['Hund:::dog\n\nKatze\n??\ncat', ['Hund ↔ dog', 'Katze ↔ cat']],
  [
    '==etcd== uses ==Raft==^[a protocol], if `a == b == c`',
    ['{{c1::etcd}} uses {{c2::Raft::a protocol}}, if `a == b == c` → '],
  ],
  ['It is ==`AWS::S3`==', ['It is {{c1::`AWS:{{c0::}}:S3`}} → ']],
  ['What is std::move? :: A cast\nAnd `a::b`?::A name', ['What is std::move? → A cast', 'And `a::b`? → A name']],
  ['Why?\n?\nOne\n\nTwo\n+++\nHow?\n?\n```\na\n\n# b\n```\n+++', ['Why? → One\n\nTwo', 'How? → ```\na\n\n# b\n```']],
  [
    '## Why?\nUse std::move.\n### Example\nx\n## How?\n==So==\n### Example\ny',
    ['Why? → Use std::move.\n### Example\nx', 'How? → ==So==\n### Example\ny'],
  ],
  ['Q: Which?\nA: one\nB: two\nAnswer: B', ['Which?\nA: one\nB: two → B']],
  ['## Why?\n<details><summary>Answer</summary>\n\nSo\n</details>', ['Why? → So']],
  [
    '## Why?\n![[here.png|300]] ![a](img/here.png) [[Page|it]] <strong>\\(x^2\\)</strong> `[[a]]`',
    [`Why? → ![](image:${IMAGE_ID}) ![a](image:${IMAGE_ID}) it <b>$x^2$</b> \`[[a]]\``],
  ],
  ['## Why?\n\\\\(n\\\\) in \\\\[a\\_1 \\\\\\\\ b\\\\]', ['Why? → $n$ in $$a_1 \\\\ b$$']],
  ['## Why?\n\\(O(n)\\) \\(see below\\) \\[1\\]', ['Why? → $O(n)$ \\(see below\\) \\[1\\]']],
  [
    '<details><summary>Why?</code></summary><br><b>\n<code>So</code></b> it is\n</details>',
    ['Why? → <code>So</code> it is'],
  ],
  [
    '# Kafka\n## Offset\nA position\n## Overview\nA log\n## Lag\nA delay\n## ISR\nReplicas',
    ['Offset → A position', 'Overview → A log', 'Lag → A delay', 'ISR → Replicas'],
  ],
  [
    '- etcd uses {{cloze Raft}} #card\n- Why? #card\n\t- One\n\t\t- Inner\n\t- Two',
    ['etcd uses {{c1::Raft}} → ', 'Why? → - One\n  - Inner\n- Two'],
  ],
  [
    '# Basics\nLease=A lock that expires\n- Quorum = More than half\n\nLag=The delay, as in a=b',
    ['Lease → A lock that expires', 'Quorum → More than half', 'Lag → The delay, as in a=b'],
  ],
  [
    'N? :: N = the copies\nR? :: R = those read\nW? :: W = those written',
    ['N? → N = the copies', 'R? → R = those read', 'W? → W = those written'],
  ],
  ['## Durable\nacks=all\nretries=3\nlinger.ms=5', ['Durable → acks=all\nretries=3\nlinger.ms=5']],
  [
    '## What are N, R and W?\nN = the copies\nR = those read\nW = those written',
    ['What are N, R and W? → N = the copies\nR = those read\nW = those written'],
  ],
  [
    '## What is move?\nstd::move casts it.\nUse std::forward too.',
    ['What is move? → std::move casts it.\nUse std::forward too.'],
  ],
  [
    '---\naliases: [locks]\n---\n## Lease\nIt ==expires==.\n\n## Quorum\n==Most==.',
    ['Lease → It <mark>expires</mark>.', 'Quorum → <mark>Most</mark>.'],
  ],
  ['Q: Ends?\nA: Two.\n- Front: out\n- Back: in', ['Ends? → Two.\n- Front: out\n- Back: in']],
  [
    'Q: Code?\nA: ```\nQ: no\n```\nQ: More?\nA: Yes\n\n    - a\n\nQ: Last?\nA: So',
    ['Code? → ```\nQ: no\n```', 'More? → Yes\n\n    - a', 'Last? → So'],
  ],
  ['a::b\n\n    std::move\n\nc::d', ['a → b', 'c → d']],
  ['Which?\n\n| a |\n|---|\n?\nThis:\n\n| b |\n|---|', ['Which?\n\n| a |\n|---| → This:\n\n| b |\n|---|']],
  ['- On {{cloze 2379 \\\\ port}} #card\n- Why\n', ['On {{c1::2379::port}} → ']],
  ['- Phases #card\n  of 2PC\n\t- {{cloze prepare}}, commit', ['Phases\nof 2PC → <mark>prepare</mark>, commit']],
  ['START\nKanji\nKeyword: one\nClue:\nSign: 一\nEND\nSTART\nWhy?\nBack: So\nEND', ['one → Sign: 一', 'Why? → So']],
  ['## Rows?\nFROM <table> WHERE <column> = 1', ['Rows? → FROM <table> WHERE <column> = 1']],
  [
    '## What is a <div>?\nNo <span>, <p> or <img>,<br>but a box',
    ['What is a <div>? → No <span>, <p> or <img>,<br>but a box'],
  ],
  ['## Order?\nAn <ol> or <ul><li>a<ul><li>b</li></ul></li></ul>', ['Order? → An <ol> or \n\n- a\n  - b']],
  ['## Tags?\nAs in:\n\n    <div>a</div> ==b==\n\nSo', ['Tags? → As in:\n\n    <div>a</div> ==b==\n\nSo']],
  [
    'Q: Names?\nA: Two:\nP: the pool\nQ: the queue\n\nQ: Why?\nA: So',
    ['Names? → Two:\nP: the pool\nQ: the queue', 'Why? → So'],
  ],
  ['Q: Form?\nA: Like\n\n> Q: Who?\n> A: Me', ['Form? → Like\n\n> Q: Who?\n> A: Me']],
  ['Q: DNS?\nA: It has\nQuestion: a name\nAnswer: records', ['DNS? → It has\nQuestion: a name\nAnswer: records']],
  ['Q: Table?\nA:\n| a | b |\n|-|-|\n| c | d |\nQ: Why?\nA: So', ['Table? → | a | b |\n|-|-|\n| c | d |', 'Why? → So']],
  ['Q: List?\nA: Two\n- a\n- b\nQ: Why?\nA: So', ['List? → Two\n- a\n- b', 'Why? → So']],
  [
    '1. Steps?\n\n1. Ask\n2. Vote\n\n2. Why?\nSo\n\n3. Name a log.\nThe WAL',
    ['Steps? → 1. Ask\n2. Vote', 'Why? → So', 'Name a log. → The WAL'],
  ],
  ['**Why?**\nSo\n\n**Example**\nThis\n\n**How?**\nThus', ['Why? → So\n\n**Example**\nThis', 'How? → Thus']],
  ['## Checks?\n- Up?\n  Ping it\n- Slow?\n  Time it', ['Checks? → - Up?\n  Ping it\n- Slow?\n  Time it']],
  ['Lease\n---\nA lock\n\nQuorum\n---\nMost', ['Lease → A lock', 'Quorum → Most']],
  [
    '- Safe? #card\n\t- A key\n\t  id:: 6710aa01-1111-4222-8333-444455556666\n- Why? #card\n\t- ((6710aa01-1111-4222-8333-444455556666))',
    ['Safe? → A key', 'Why? → A key'],
  ],
  [
    '## Why?\n<div>\n  <div>\n    \\[x^2\\]\n  </div>\n  <div>\n    - <b>a</b>\n      - b\n  </div>\n</div>',
    ['Why? → $$x^2$$\n\n\n- <b>a</b>\n  - b'],
  ],
  ['## Why?\n![](here.png){width=50%}', [`Why? → ![](image:${IMAGE_ID})`]],
  ['## White?\nIt is #fff\n## Once?\n```\n#pragma\n```', ['White? → It is #fff', 'Once? → ```\n#pragma\n```']],
])('%j is read as its author intended', async (text, cards) => {
  expect(await readCardSummaries(text)).toEqual(cards);
});

test.each([
  'A majority, so two sets overlap.\n\nA lock that expires, unless renewed.',
  '# Notes\n\nOne, two.\n\nUse std::move here.\n\nThree, ==four==.\n\nFive.\n\nSix.',
  '- one, two\n- three, four',
  'title:: Raft\ntags:: consensus\n\n- A note\n  collapsed:: true',
])('%j isn’t split into cards unless the learner chooses a style', async (text) => {
  expect((await readNotes(text))?.cards ?? []).toEqual([]);
});

test.each([
  'Question,Answer\nWhat is std::move?,A cast',
  '#separator:tab\n# A comment?\nWhy?\tSo',
  '# Cards\n| Term | Definition |\n|---|---|\n| Lease | A lock |',
  'Why?\tSo\tk8s::net\nHow?\tThus\tk8s::dns',
  'Why?,So,k8s::net\nHow?,Thus,k8s::dns',
  '{{c1::Raft}} elects\n{{c1::Paxos}} too',
])('%j is treated as a table, not as Markdown', (text) => {
  expect(isMarkdown({ name: '', text })).toBe(false);
});

test('headings and Obsidian tags become tags, and skipped text or images are reported with their line numbers', async () => {
  const headingsResult = await readNotes(
    '---\ntags: [ops]\n---\n# On call\nAn introduction.\n## Why?\nSo ![](gone.png)\n## How?\n',
  );
  expect(headingsResult?.cards.map(({ text }) => text.tags)).toEqual([['ops', 'On-call']]);
  expect(headingsResult?.remarks.map(({ row, kind }) => `${row.number} ${kind}`)).toEqual([
    '6 media',
    '8 noAnswer',
    '5 noCard',
  ]);
  expect((await readNotes('a :: b #flashcard #aws/vpc'))?.cards.map(({ text }) => text.tags)).toEqual([['aws::vpc']]);
  const tagsResult = await readNotes('#flashcards/aws/vpc\na::b\n\n#flashcards/k8s\nc::d');
  expect(tagsResult?.cards.map(({ text }) => text.tags)).toEqual([['aws::vpc'], ['k8s']]);
});

/** Formats each warning as its line number, its kind and any detail. */
const readWarnings = async (text: string) =>
  (await readNotes(text))?.remarks.map(({ row, kind, detail = '' }) => `${row.number} ${kind} ${detail}`.trim());

test.each([
  ['## Why?\nWith <!-- and\n\n## How?\nSo <!-- an aside -->', 2, ['4 aside an aside', '2 openMark <!--']],
  ['## Why?\n$$\n\n## How?\n$$\n- x\n$$', 2, ['2 openMark $$']],
  ['## Why?\n```sh\nls\n\n## How?\nSo', 1, ['2 openCode']],
  ['## Why?\n```sh\nls\n## How?\n```sh\ncd\n```\n## Who?\nI', 2, ['2 openCode']],
  [
    '## Raft?\n![](raft/here.png)\n## Paxos?\n![](./paxos/here.png)',
    2,
    ['1 sameName raft/here.png', '3 sameName ./paxos/here.png'],
  ],
  ['# Deck\n## Part\nQ: Why?\nA: So', 1, []],
  ['Q: Why?\nA: So\n\n## How?\nThus', 1, ['4 noCard']],
  ['- Why? #card\n\t- ((6710aa01-1111-4222-8333-444455556666))', 1, ['1 reference']],
  ['- Why? #card\n  deck:: Ops\n\t- So', 1, ['1 missing deck Ops']],
  ['## Why?\n<details>\n<summary>Show Answer</summary>\n\nSo\n</details>', 1, []],
  ['## Why?\n<div><img src=\n  "here.png"></div>', 1, []],
  ['a::b <!--SR:!soon,3,250-->', 1, ['1 aside SR:!soon,3,250']],
])('%j gives %i cards, and reports any problems with their line numbers', async (text, cardCount, warnings) => {
  expect([(await readNotes(text))?.cards.length, await readWarnings(text)]).toEqual([cardCount, warnings]);
});

test('section headings become tags in every style', async () => {
  const readTags = async (markdown: string) =>
    (await readNotes(`# Ops\n\nLocks\n-----\n\n${markdown}`))?.cards[0]?.text.tags;
  for (const markdown of ['Q: Why?\nA: So', 'Why?::So', '- Why? #card\n  - So', '**Why?**\nSo\n\n**How?**\nThus']) {
    expect(await readTags(markdown)).toEqual(['Ops::Locks']);
  }
});

test('text without any markup isn’t rejected, and gives cards once the learner chooses a style', async () => {
  const text = 'Lease\nA lock\n\nQuorum\n\nMost';
  expect(await readNotes(text)).toMatchObject({ cards: [], styles: { counts: new Map([['paragraphs', 2]]) } });
  expect((await readMarkdownText(text, { style: 'paragraphs' }))?.cards.map((card) => card.text)).toMatchObject([
    { prompt: 'Lease', answer: 'A lock' },
    { prompt: 'Quorum', answer: 'Most' },
  ]);
});

test('a code block is never split, however long it is', async () => {
  const result = await readNotes(`## Why?\n\`\`\`\n${'## a\n'.repeat(4500)}\`\`\`\n## How?\nSo`);
  expect([result?.cards.length, result?.remarks]).toEqual([2, []]);
});

test('the learner can choose another style, and sees how many cards each style gives', async () => {
  const text = '## Why?\na::b\nc:::d\n\n## How?\nSo';
  expect((await readNotes(text))?.styles).toEqual({
    guessed: ['headings'],
    counts: new Map([
      ['headings', 2],
      ['obsidian', 3],
    ]),
  });
  expect((await readMarkdownText(text, { style: 'obsidian' }))?.cards.map(({ text: { prompt } }) => prompt)).toEqual([
    'a',
    'c',
  ]);
});

/** Converts an ISO date to the number of days since 1 January 1970. */
const toDayNumber = (date: string) => Date.parse(date) / 86_400_000;
// Each schedule has the card's variant, its stability, the date of its last review and its due date.
test.each([
  ['a::b\n<!--SR:!2027-01-01,200,270-->', [['front', 200, '2026-06-15', '2027-01-01']]],
  ['a:::b <!--SR:!2000-01-01,1,250!2026-12-01,10,250-->', [['back', 10, '2026-11-21', '2026-12-01']]],
  ['==a== ==b==\n> [!sr|card-metadata]\n> <!--SR:2026-11-01,4,250-->', [[1, 4, '2026-10-28', '2026-11-01']]],
  [
    'a::b <!--SR:!fsrs,2026-12-01T12:00:00.000Z,9,12.5,5,2,3,0,0,2026-11-20T12:00:00.000Z-->',
    [['front', 12.5, '2026-11-20', '2026-12-01']],
  ],
  [
    '- a #card\n  card-last-interval:: 11.5\n  card-next-schedule:: 2026-12-01T12:00:00.000Z\n  card-last-reviewed:: 2026-11-20T12:00:00.000Z\n\t- b',
    [['front', 11.5, '2026-11-20', '2026-12-01']],
  ],
] as const)('%j keeps its schedule', async (text, schedules) => {
  expect(await readNotes(text)).toMatchObject({
    remarks: [],
    cards: [
      {
        schedules: schedules.map(([part, stability, lastDate, dueDate]) => ({
          part,
          memory: { stability, lastDay: toDayNumber(lastDate), dueDay: toDayNumber(dueDate) },
        })),
      },
    ],
  });
});

test('a file with too many cards is rejected before any card is built, and before the whole file is read', async () => {
  const progressValues: number[] = [];
  const requestedImages: string[] = [];
  const result = await readMarkdownCards([{ name: 'a.md', text: '## Why?\n![](a.png)\n'.repeat(200_000) }], {
    findImage: async (name) => void requestedImages.push(name),
    onProgress: (fraction) => void progressValues.push(fraction),
    now: { at: 0, offset: 0 },
  });
  expect([result, requestedImages]).toEqual([{ ok: false, error: 'tooMany' }, []]);
  // Reading the lines takes the progress from 0 to 0.5, so less than a fifth of them were read.
  expect(Math.max(...progressValues)).toBeLessThan(0.1);
});

test('in any style, every word of a file ends up on a card, in a tag or in a passage that gets a warning', async () => {
  const linePrefixes = fc.constantFrom(
    ...[
      '',
      '',
      'Q: ',
      'A: ',
      '## ',
      '### ',
      '- ',
      '\t- ',
      '    ',
      'x::',
      'x=',
      '==x== ',
      '?\n',
      '\n',
      '---\n\n',
      '```\n',
      '. . .\n',
    ],
    ...[
      '+++\n',
      '$$\n',
      '<!-- ',
      '--> ',
      '- #card ',
      '|a|b|\n|-|-|\n|x|',
      '<details><summary>',
      '</summary>',
      '</details>',
    ],
  );
  const styles = fc.constantFrom(undefined, ...markdownStyles);
  await fc.assert(
    fc.property(fc.array(linePrefixes, { maxLength: 10 }), styles, async (prefixes, style) => {
      // Each line gets a unique word, such as `w3w`, to search for in the result.
      const text = prefixes.map((prefix, index) => `${prefix}w${index}w`).join('\n');
      const result = await readMarkdownText(text, { style });
      if (result === null || result.remarks.some(({ kind }) => kind === 'unknownFile')) return;
      const outputText = JSON.stringify([
        result.cards.map((card) => card.text),
        result.remarks.map(({ detail }) => detail),
      ]);
      // Each entry is `[firstLine, isSkipped]`. Warnings such as `noAnswer` and `noCard` mark the start of a skipped
      // passage, which extends no further than the next card.
      const passageStarts = [
        ...result.cards.map(({ row }) => [row.number, false] as const),
        ...result.remarks.flatMap(({ row, kind }) => (/^no[A-Z]/.test(kind) ? [[row.number, true] as const] : [])),
      ].sort((a, b) => a[0] - b[0]);
      const isSkipped = (lineNumber: number) => passageStarts.findLast(([start]) => start <= lineNumber)?.[1] === true;
      // It's fine to lose the heading of a section that has no cards.
      const isHeading = (line: string) => line.startsWith('##') || `\n\n${text}`.includes(`\n\n${line}\n---`);
      const lostLines = text
        .split('\n')
        .filter(
          (line, index) =>
            !isSkipped(index + 1) && !isHeading(line) && !outputText.includes(/w\dw/.exec(line)?.[0] ?? ''),
        );
      expect(lostLines).toEqual([]);
    }),
    { seed: 1, numRuns: 1500 },
  );
});

test.each([
  ['LICENSE.md', 20, false],
  ['README.md', 3, false],
  ['README.md', 20, true],
])('%s with %i headings is a deck: %s', async (name, length, isDeck) => {
  const text = Array.from({ length }, (_, index) => `## Term ${index}\nIts meaning`).join('\n');
  expect((await readMarkdownText(text, {}, name))?.cards).toHaveLength(isDeck ? length : 0);
});

test.each([
  [
    '---\ntitle: x\n---\n\n# Lease?\n\n. . .\n\nLock\n\n# Quorum?\n\n. . .\n\nMost',
    ['# Lease? → Lock', '# Quorum? → Most'],
  ],
  ['# Locks\n## Lease?\n. . .\nLock\n# Votes\n## Quorum?\n. . .\nMost', ['## Lease? → Lock', '## Quorum? → Most']],
  ['Lease?\n. . .\nLock\n# Quorum?\n. . .\nMost', ['Lease? → Lock', '# Quorum? → Most']],
  ['# Lease?\n. . .\nLock\n## Why\n. . .\nCrashes', ['# Lease? → Lock\n## Why\n. . .\nCrashes']],
  ['# Lease?\n. . .\n# Lock\n\n---\n# Quorum?\n. . .\n# Most', ['# Lease? → # Lock', '# Quorum? → # Most']],
])('a heading starts a slide, unless it’s part of an answer (%#)', async (text, cards) => {
  expect(await readCardSummaries(text)).toEqual(cards);
});

test.each([30, 200])('a list that is %i levels deep doesn’t swallow the cards after it', async (depth) => {
  const list = Array.from({ length: depth }, (_, level) => `${'  '.repeat(level)}- item${level}`).join('\n');
  const result = await readMarkdownText(`## Deep?\n${list}\n\n## Next?\nYes`);
  expect(result?.cards.map(({ text }) => [text.prompt, text.answer.match(/\w+$/)?.[0]])).toEqual([
    ['Deep?', `item${depth - 1}`],
    ['Next?', 'Yes'],
  ]);
});

test.each([
  ['A:\n-', '\\-'],
  ['\n**A:**\n=', '='],
])('the lone sign in %j is the answer, not a heading’s underline', async (side, answer) => {
  const result = await readMarkdownText(`Q: Sign?\n${side}\n\nQ: Next?\nA: Yes`);
  expect(result?.cards.map(({ text }) => text.answer)).toEqual([answer, 'Yes']);
});

test('among headings that are questions, any other heading is worth checking', async () => {
  const text = '## Hoots?\nOwl\n\n## Coos?\nDove\n\n## Caws? Name one.\nCrow\n\n## Licence\nMIT';
  expect((await readMarkdownText(text))?.remarks).toMatchObject([{ kind: 'notQuestion', row: { number: 10 } }]);
});
