import fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readNoteCards } from '#study/card-files/anki/note-cards.ts';
import { convertAnkiSchedule } from '#study/card-files/anki/anki-schedule.ts';
import { listCardVariants } from '#content/own-cards/own-card.ts';
import { toStudyDay } from '#study/scheduling/study-day.ts';
import {
  buildAnkiDatabase,
  buildAnkiPackage,
  basicNoteType,
  clozeNoteType,
  ANKI_CREATION_DAY,
  reversedNoteType,
  type TestAnkiCard,
  type TestAnkiNote,
  type TestNoteType,
} from '#tests/support/anki-packages.ts';
import { createNoisePng, testImage } from '#tests/support/images.ts';
import { packageImportTime, readPackageBytes } from '#tests/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const today = toStudyDay(packageImportTime);
const read = (...notes: TestAnkiNote[]) => unwrapValue(readPackageBytes(buildAnkiPackage(notes)));
const lines = async (...notes: TestAnkiNote[]) =>
  (await read(...notes)).cards.map(({ text }) => `${text.prompt} ${text.isReversed ? '↔' : '→'} ${text.answer}`);
const typed = (front: string, back: string, isCloze = false): TestNoteType => ({
  name: 'Own',
  isCloze,
  fields: ['A', 'B', 'C'],
  templates: [[front, back]],
});

test.each([1, 2, 3])(
  'a package of generation %i gives its notes, decks, pictures and schedules, and no placeholder',
  async (generation) => {
    const due = { type: 2, due: today + 40 - ANKI_CREATION_DAY, ivl: 50, factor: 2500 };
    const notes = [
      {
        guid: 'a',
        fields: ['<b>Lease</b>?', '<img src="my%20lock.png">'],
        tags: 'k8s ops',
        cards: [{ deck: 'Ops::On call', ...due }],
      },
      { type: reversedNoteType, fields: ['Hund', 'dog'] },
      { type: clozeNoteType, fields: ['{{c1::etcd}} uses {{c2::Raft}}', 'More'], cards: [{}, { queue: -1 }] },
    ];
    const { cards, remarks, decks, images } = await unwrapValue(
      readPackageBytes(
        buildAnkiPackage(notes, generation, { 'my lock.png': createNoisePng(1), 'unused.png': createNoisePng(2) }),
      ),
    );
    const { id } = await testImage(1);
    expect(cards.map(({ text }) => [text.markup, text.prompt, text.answer, text.tags, listCardVariants(text)])).toEqual(
      [
        ['markdown', '**Lease**?', `![](image:${id})`, ['k8s', 'ops', 'Ops::On-call'], ['front']],
        ['', 'Hund', 'dog', [], ['front', 'back']],
        ['', '{{c1::etcd}} uses {{c2::Raft}}', 'More', [], [1, 2]],
      ],
    );
    expect(cards.map(({ schedules }) => schedules)).toMatchObject([
      [{ part: 'front', memory: { stability: 50, lastDay: today - 10, dueDay: today + 40 }, isSuspended: false }],
      [],
      [{ part: 2, memory: null, isSuspended: true }],
    ]);
    expect({ remarks, decks, images: images.map((image) => image.id) }).toEqual({
      remarks: [],
      decks: [
        { name: 'Default', cards: 4 },
        { name: 'Ops::On call', cards: 1 },
      ],
      images: [id],
    });
  },
);

test.each([
  ['{{A}}{{#C}} ({{C}}){{/C}}{{^B}}never{{/B}}', '{{FrontSide}}<hr id=answer>{{B}}', 'a (c) → b'],
  ['What is {{A}}?', 'What is {{A}}?<br>{{B}}', 'What is a? → b'],
  ['{{A}}<!-- {{B}} -->', '{{C}}<hr id="answer">{{B}}', 'a → c\n\n---\n\nb'],
  ['{{A}} {{type:B}}', '{{A}}<hr id=answer>{{type:B}}', 'a → b'],
  ['{{A}} {{type:B}} {{hint:C}}', '{{FrontSide}}', 'a → b\nc'],
  ['{{=<% %>=}}<%A%> in <%Deck%>', '{{text:B}}', 'a in Default → b'],
  ['{{A}}', '{{B}}<button onclick="more()">More</button><div style="display: none">{{C}}</div>', 'a → b\nc'],
  ['{{A}}', '{{B}}<div style="display: none">{{C}}</div>', 'a → b'],
  ['<div id=q></div><script>show("{{A}}")</script>', '<script>show("{{B}}")</script>', 'a → b\nc'],
  ['{{A}}<div style="display:none">{{C}}</div><script></script>', '{{FrontSide}}<hr id=answer>{{B}}', 'a → b\nc'],
  ['{{A}}<div style="display:none">{{C}}</div>', '{{FrontSide}}<hr id=answer>{{B}}', 'a → b'],
  ['{{A}} or {{B}}?', '{{FrontSide}}<hr id=answer>{{A}}<br>{{C}}', 'a or b? → a\nc'],
  ['{{A}} or {{B}}?', '{{A}} or {{B}}?<hr id=answer>{{A}}', 'a or b? → a'],
  ['{{A}} or {{B}}?', '{{FrontSide}}<hr>{{B}}', 'a or b? → b'],
  ['{{A}} or {{B}}?', '{{B}}', 'a or b? → b'],
  ['{{A}}<div hidden>{{B}}</div>', '{{A}}<hr id=answer>{{B}}<br>{{C}}', 'a → b\nc'],
  ['{{A}}<p style="VISIBILITY: hidden">{{B}}</p>', '{{B}}<br>{{C}}', 'a → b\nc'],
  ['{{A}}<div style="display:none"><span>{{B}}</span></div>', '{{B}}<br>{{C}}', 'a → b\nc'],
  [
    '{{A}}<style>.x{display:none}</style><p class=x>{{B}}</p>',
    '{{FrontSide}}<style>.x{display:block}</style>{{C}}',
    'a → c\nb',
  ],
  ['{{A}}<details><summary>Hint</summary>{{C}}</details>', '{{FrontSide}}<hr id=answer>{{B}}', 'a → b\nc'],
  ['<div hidden>{{A}}</div>{{Deck}}<script></script>', '{{B}}', 'a\nDefault → b'],
  ['{{A}}<button>{{B}}</button><button>Show</button>', '{{C}}', 'a\nb → c'],
  ['<ul><li>{{A}}</li></ul>', '<ul><li>{{A}}<hr id=answer></li></ul>{{B}}', '- a → b'],
  ['{{A}}[anki:tts lang=en_US]{{A}}[/anki:tts]', '{{B}}', 'a → b'],
  ['{{A}}{{#c1}} first{{/c1}}{{#c2}} second{{/c2}}', '{{B}} {{CardID}} {{CardFlag}}', 'a first → b 1 flag0'],
  ['{{A}}<p style="display: none">{{B}}</p>', '{{B}}<br>{{C}}', 'a → b\nc'],
  ['{{A}}<script>check("{{B}}")</script>', '{{B}}<br>{{C}}', 'a → b\nc'],
  ['{{A}}', '{{B}}'.repeat(21), `a → ${'b'.repeat(20)}`],
])('the template %j with %j gives its card', async (front, back, card) => {
  expect(await lines({ type: typed(front, back), fields: ['a', 'b', 'c'] })).toEqual([card]);
});

test.each([
  ['.x { display: none }', 'a → b'],
  ['/* .x { display: none } */ @media print { .x { display: none } } .x:hover, .y .x { display: none }', 'a\nb → b'],
  ['@import url(a.css); .card1 div > p.x, i { visibility: hidden }', 'a → b'],
  ['.card2 .x, body > .x { display: none }', 'a\nb → b'],
  ['#it { display: block } .x { display: none }', 'a\nb → b'],
  ['#it { display: block } .x { display: none !important }', 'a → b'],
])('the styles %j of a note type hide what a browser hides', async (css, card) => {
  const type = { ...typed('{{A}}<div><p class="z x" id=it>{{B}}</p></div>', '{{FrontSide}}<hr id=answer>{{B}}'), css };
  for (const generation of [1, 3]) {
    const { cards } = await unwrapValue(
      readPackageBytes(buildAnkiPackage([{ type, fields: ['a', 'b', ''] }], generation)),
    );
    expect(cards.map(({ text }) => `${text.prompt} → ${text.answer}`.replace('\n\n', '\n'))).toEqual([card]);
  }
});

test('gaps, filters and pictures are read as Anki reads them', async () => {
  const hiding = { ...typed('{{cloze:A}}<div class=x>{{B}}</div>', '{{cloze:A}}', true), css: '.x{display:none}' };
  expect(
    await lines(
      { type: hiding, fields: ['{{c1::etcd}} stores', 'etcd stores', ''] },
      {
        type: typed('{{cloze:A}}', '{{cloze:A}}<br>{{cloze-only:A}}', true),
        fields: ['{{c1,::a}} {{c1::b}} c', '', ''],
      },
      { type: typed('{{text:A}}', '{{B}}'), fields: ['<style>p{}</style><b>a</b>', 'b', ''] },
      { type: { ...basicNoteType, name: 'Basic (no image occlusion)' }, fields: ['a', 'b'] },
    ),
  ).toEqual(['{{c1::etcd}} stores → ', '{{c1::a}} {{c1::b}} c → a, b', 'a → b', 'a → b']);
  const late = await read({ type: clozeNoteType, fields: ['{{c600::a}}', ''], cards: [{ ord: 499, queue: -1 }] });
  expect([late.cards[0]?.schedules, late.remarks]).toEqual([[{ part: 600, memory: null, isSuspended: true }], []]);
  const pictures = { 'a b.png': createNoisePng(1), 'c.png': createNoisePng(2), 'd.png': new Uint8Array(5_000_001) };
  const notes = [{ fields: ['<img src="a&nbsp;b.png">', '<object data="c.png"></object><img src=d.png>'] }];
  expect(await unwrapValue(readPackageBytes(buildAnkiPackage(notes, 1, pictures)))).toMatchObject({
    images: [{ name: 'a b.png' }, { name: 'c.png' }],
    largeImages: ['d.png'],
  });
});

test('further templates become separate texts, and only those for which Anki has a card', async () => {
  const type = {
    ...basicNoteType,
    templates: [...basicNoteType.templates, ['Why {{Back}}?', '{{Front}}'], ['Never', '{{Back}}']],
  } as const;
  const { cards } = await read(
    { guid: 'g', type, fields: ['a', 'b'], cards: [{}, {}] },
    { type: reversedNoteType, fields: ['c', 'd'], cards: [{}] },
  );
  expect(cards.map(({ identity, text }) => [identity, text.prompt, text.isReversed])).toEqual([
    ['g', 'a', false],
    ['g\n1', 'Why b?', false],
    ['guid1', 'c', false],
  ]);
});

test('gaps in several fields do not give each other away, and signs of a gap in another note type stay text', async () => {
  const type = typed('{{cloze:A}}{{cloze:B}}', '{{cloze:A}}{{cloze:B}}{{#c2}}{{C}}{{/c2}}', true);
  expect(await lines({ type, fields: ['{{c1::x}} y', 'x {{c2::y}}', 'two'], cards: [{}, {}] })).toEqual([
    '{{c1::x}} y → ',
    'x {{c2::y}} → two',
  ]);
  const { cards } = await read({ fields: ['Is {{c1::this}} a gap?', 'Only in {{c1::Cloze}}'] });
  expect(cards.map(({ text }) => [listCardVariants(text), text.answer])).toEqual([
    [['front'], 'Only in {{c1::Cloze}}'],
  ]);
});

test('whatever cannot be shown is named', async () => {
  const { remarks } = await read(
    { fields: ['Say[sound:a.mp3]', '<img src=gone.png>b'] },
    { fields: ['a', 'b'], cards: [{ type: 2, due: today + 60 - ANKI_CREATION_DAY }] },
    { fields: ['Hear', '[sound:b.mp3]'] },
    { type: clozeNoteType, fields: ['{{c1::image-occlusion:rect:left=1}}', ''] },
    { type: typed('{{A}}<script>x()</script>', '{{B}}'), fields: ['a', 'b', ''] },
    { type: clozeNoteType, fields: ['No gap', ''], cards: [{}, {}] },
    { type: clozeNoteType, fields: ['{{c2::One}} is left', ''], cards: [{}, {}, {}] },
    { type: typed('Which port does {{C}} use?', '{{B}}'), fields: ['a', 'b', ''] },
    { type: typed('{{A}}', '{{B}}'), fields: ['a', 'b', 'Source'] },
    { type: typed('{{A}}', '{{B}}'), fields: ['a', 'b', 'Source'] },
    { fields: ['a<span hidden>secret</span>', '<font color=green>TCP</font> <font color=#f00>UDP</font>'] },
    { fields: ['<font color=blue>Hund</font>', 'dog'] },
    { fields: ['<font color=red>Katze</font>', 'cat'] },
  );
  expect(remarks.map(({ row, kind, detail = '' }) => `${row.number} ${kind} ${detail}`.trim())).toEqual([
    '1 media a.mp3, gone.png',
    '2 schedule',
    '3 onlyMedia b.mp3',
    '4 occlusion',
    '5 script',
    '6 noGap c1, c2',
    '7 emptyCard c1, c3',
    '8 emptyFront',
    '9 field C',
    '11 hidden secret',
    '11 colours green: TCP; red: UDP',
    '12 oneColour blue',
    '13 oneColour red',
  ]);
});

const seconds = packageImportTime.at / 1000;
test.each<[string, TestAnkiCard, object]>([
  [
    'with FSRS',
    {
      type: 2,
      due: today + 9 - ANKI_CREATION_DAY,
      ivl: 30,
      data: '{"s":31.5,"d":6.2}',
      reviewedAt: packageImportTime.at - 3 * 86_400_000,
    },
    { stability: 31.5, difficulty: 6.2, lastDay: today - 3, dueDay: today + 9 },
  ],
  [
    'that was crammed yesterday',
    { type: 2, due: today + 1 - ANKI_CREATION_DAY, ivl: 100, crammedAt: packageImportTime.at - 86_400_000 },
    { lastDay: today - 99, dueDay: today + 1 },
  ],
  [
    'whose interval aims at a retention of 80%',
    { type: 2, due: today - ANKI_CREATION_DAY, ivl: 24, data: '{"dr":0.8,"decay":0.5}' },
    { stability: 10.01, dueDay: today },
  ],
  [
    'in a filtered deck',
    { type: 2, filter: 'Cram', due: -100_000, odue: today + 5 - ANKI_CREATION_DAY, ivl: 8 },
    { dueDay: today + 5 },
  ],
  [
    'in its learning steps',
    { type: 1, due: seconds + 600, data: `{"lrt":${seconds}}` },
    { lastDay: today, dueDay: today },
  ],
  [
    'that is buried and overdue',
    { type: 2, queue: -2, due: today - 300 - ANKI_CREATION_DAY, ivl: 20, data: 'a:b' },
    { lastDay: today - 320, dueDay: today - 300 },
  ],
  [
    'with a due date set by hand',
    { type: 2, due: today + 400 - ANKI_CREATION_DAY, ivl: 1 },
    { stability: 20, dueDay: today + 400 },
  ],
])('a card %s keeps its place', async (_, card, memory) => {
  const { cards, decks } = await read({ fields: ['a', 'b'], cards: [card] });
  expect([cards[0]?.schedules, decks]).toMatchObject([[{ memory, isSuspended: false }], [{ name: 'Default' }]]);
});

test('a card that was only given a due date has no memory', async () => {
  const { cards } = await read({ fields: ['a', 'b'], cards: [{ type: 2, due: today + 60 - ANKI_CREATION_DAY }] });
  expect(cards[0]?.schedules).toEqual([]);
});

test.each<[string, TestAnkiCard, number]>([
  ['was never reviewed', {}, 0],
  ['was reset after its review', { reviewedAt: 1000, resetAt: 2000 }, 0],
  ['was reviewed after a reset', { resetAt: 1000, reviewedAt: 2000 }, 1],
  ['was reviewed', { reviewedAt: 1000 }, 1],
])('without FSRS, a postponed card that %s has a memory only from a review', async (_, history, memories) => {
  const card = {
    type: 2,
    due: today + 60 - ANKI_CREATION_DAY,
    ivl: 60,
    factor: 2500,
    movedAt: packageImportTime.at,
    ...history,
  };
  const { cards, remarks } = await read({ fields: ['a', 'b'], cards: [card] });
  expect(cards[0]?.schedules).toHaveLength(memories);
  expect(remarks.filter(({ kind }) => kind === 'schedule')).toHaveLength(1 - memories);
});

test('a field with gaps on the back is shown only for those gaps', async () => {
  const type = typed('{{cloze:A}}', '{{cloze:A}}<br>{{cloze:B}}', true);
  const note = (back: string) => ({ type, fields: ['{{c1::x}} {{c2::y}}', back, ''], cards: [{}, {}] });
  expect(await lines(note('{{c1::one}}'))).toEqual(['{{c1::x}} {{c0::y}} → one', '{{c0::x}} {{c2::y}} → ']);
  expect(await lines(note('{{c1::one}} {{c2::two}}'))).toEqual(['{{c1::x}} {{c2::y}} → one two']);
});

test.each([
  '<style>p.k {font: 9px Courier} .g {color: green} .b {color: blue}</style>Code:<p class=k><u class=g>ping</u> <u class=b>pong</u></p>',
  '<font color=green>def</font> <font color=blue>ping</font>():<br>&nbsp; <font color=green>return</font> 1',
  '<font color=blue>SELECT</font> * <font color=blue>FROM</font> t WHERE a = <font color=red>1</font>',
  'So:<br><font color=blue>spec</font>:<br>&nbsp; <font color=blue>replicas</font>: <font color=red>3</font>',
  '<div class=gutter>17</div><pre>a</pre><div class=gutter>18</div><pre>b</pre>',
])('the colours and line numbers of the code %j are no loss', async (code) => {
  expect((await read({ fields: ['Write it', code] })).remarks).toEqual([]);
});

test('a review belongs to the day that Anki counted it for', () => {
  const card = {
    id: 1,
    flag: 0,
    ord: 0,
    deck: 0,
    due: 9,
    type: 2,
    isSuspended: false,
    intervalDays: 5,
    factor: 0,
    data: '',
  };
  const early = { ...card, lastReviewAt: packageImportTime.at - 6 * 3_600_000 };
  const lastDay = (rolloverHour: number) =>
    convertAnkiSchedule(
      early,
      { firstDay: today, rolloverHour, deckNames: new Map(), noteTypes: new Map() },
      packageImportTime,
    )?.lastDay;
  expect([lastDay(4), lastDay(7)]).toEqual([today, today - 1]);
});

test('whatever its templates, each field of a note is on its card or named, and a hidden one is not in the question', async () => {
  const wrappers = [
    '%',
    '%',
    '<b>%</b>',
    '<div hidden>%</div>',
    '<p class=x>%</p>',
    '<i style="display:none"><u>%</u></i>',
  ];
  const piece = fc.tuple(fc.constantFrom('A', 'B', 'C'), fc.constantFrom(...wrappers));
  const written = (pieces: readonly (readonly [string, string])[]) =>
    pieces.map(([field, wrapper]) => wrapper.replace('%', `{{${field}}}`)).join(' ');
  const isShown = ([, wrapper]: readonly [string, string]) => wrapper.length < 9;
  const pieces = fc.array(piece, { maxLength: 3 });
  const starts = fc.constantFrom('', '{{FrontSide}}', '{{FrontSide}}<hr id=answer>', '<hr id=answer>');
  const reading = { decks: new Set([0]), findImage: async () => undefined, now: packageImportTime };
  const cards = [
    {
      id: 1,
      flag: 0,
      ord: 0,
      deck: 0,
      due: 0,
      type: 0,
      isSuspended: false,
      intervalDays: 0,
      factor: 0,
      data: '',
      lastReviewAt: 0,
    },
  ];
  await fc.assert(
    fc.asyncProperty(pieces, starts, pieces, async (asked, start, told) => {
      const templates = [{ name: '', front: `{{A}} ${written(asked)}`, back: start + written(told) }];
      const type = { name: '', isCloze: false, css: '.x{display:none}', fields: ['A', 'B', 'C'], templates };
      const collection = { firstDay: 0, rolloverHour: 4, deckNames: new Map(), noteTypes: new Map([[0, type]]) };
      const note = { guid: 'g', type: 0, tags: '', fields: ['wAw', 'wBw', 'wCw'], cards };
      const found = await readNoteCards(note, 1, { ...reading, collection });
      const { prompt = '', answer = '' } = (found.cards[0] ?? found.remarks[0]?.card)?.text ?? {};
      for (const field of type.fields) {
        const has = (some: typeof asked) => some.some((each) => each[0] === field && isShown(each));
        expect(prompt.includes(`w${field}w`)).toBe(field === 'A' || has(asked));
        if (start.includes('answer') && has(told)) expect(answer).toContain(`w${field}w`);
        const isNamed = found.remarks.some(({ kind, detail }) => kind === 'noAnswer' || detail === field);
        expect(isNamed || (prompt + answer).includes(`w${field}w`)).toBe(true);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('only the chosen decks are read, and they must not have too many cards together', async () => {
  const many = {
    type: clozeNoteType,
    fields: ['{{c1::a}}', ''],
    cards: Array.from({ length: 20_000 }, () => ({ deck: 'Large' })),
  };
  const bytes = buildAnkiPackage([{ fields: ['a', 'b'], cards: [{ deck: 'Small' }] }, many], 1);
  expect(await unwrapValue(readPackageBytes(bytes))).toMatchObject({
    isTooMany: true,
    cards: [],
    decks: [{ cards: 20_000 }, { cards: 1 }],
  });
  expect(await unwrapValue(readPackageBytes(bytes, { leftOutDecks: ['Large'] }))).toMatchObject({
    isTooMany: false,
    cards: [{ text: { tags: ['Small'] } }],
  });
});

const notes = [{ fields: ['<img src=a.png>', 'b'] }, { type: clozeNoteType, fields: ['{{c1::a}}', ''] }];
const whole = buildAnkiPackage(notes, 3, { 'a.png': createNoisePng(1) });

test.each([
  ['cut off', whole.subarray(0, -30), 'damagedPackage'],
  [
    'with a changed byte in a picture',
    Buffer.from(whole.toString('latin1').replace('IDAT', 'IDAX'), 'latin1'),
    'damagedPackage',
  ],
  [
    'without its real database',
    zipSync({ meta: Uint8Array.of(8, 3), 'collection.anki2': buildAnkiDatabase(notes, false) }),
    'damagedPackage',
  ],
  ['of a later generation', zipSync({ ...unzipSync(whole), meta: Uint8Array.of(8, 4) }), 'newerPackage'],
  ['that is another ZIP file', zipSync({ 'notes.txt': new Uint8Array(3) }), 'notPackage'],
])('a package %s is refused', async (_, bytes, error) => {
  expect(await readPackageBytes(bytes)).toEqual({ ok: false, error });
});

test('a database with any bytes changed is read or refused, and gives only schedules that the log accepts', async () => {
  const database = buildAnkiDatabase(
    [...notes, { fields: ['a', 'b'], cards: [{ type: 2, due: 1900, ivl: 9, data: '{"s":3,"d":4}' }] }],
    true,
  );
  const filled = [...database.keys()].filter((at) => database[at] !== 0);
  const changes = fc.array(fc.tuple(fc.constantFrom(...filled), fc.nat(255)), { minLength: 1, maxLength: 4 });
  await fc.assert(
    fc.asyncProperty(changes, async (pairs) => {
      const bytes = database.slice();
      for (const [at, byte] of pairs) bytes[at] = byte;
      const result = await readPackageBytes(zipSync({ 'collection.anki21': bytes }, { level: 0 }));
      const memories = result.ok
        ? result.value.cards.flatMap(({ schedules = [] }) => schedules.flatMap(({ memory }) => memory ?? []))
        : [];
      expect(result.ok || result.error === 'damagedPackage').toBe(true);
      expect(
        memories.filter(
          ({ stability, difficulty, lastDay, dueDay }) =>
            !(stability >= 0.1 && difficulty >= 1 && difficulty <= 10 && lastDay >= 0 && dueDay >= lastDay),
        ),
      ).toEqual([]);
    }),
    { seed: 1, numRuns: 60 },
  );
});

/** Flips a byte, cuts the end off, or swaps two stretches. */
const damages = fc.tuple(fc.constantFrom('flip', 'cut', 'swap'), fc.nat(), fc.nat());
function damaged(bytes: Uint8Array, [kind, one, other]: readonly [string, number, number]) {
  const copy = Uint8Array.from(bytes);
  const filled = [...bytes.keys()].filter((at) => bytes[at] !== 0);
  const here = filled[one % filled.length] ?? 0;
  const there = filled[other % filled.length] ?? 0;
  if (kind === 'cut') return copy.subarray(0, here);
  if (kind === 'flip') return copy.fill((bytes[here] ?? 0) ^ (1 << (other % 8)), here, here + 1);
  const length = Math.min(8, bytes.length - Math.max(here, there));
  copy.set(bytes.subarray(here, here + length), there);
  copy.set(bytes.subarray(there, there + length), here);
  return copy;
}

const latest = unzipSync(whole);
const oldest = unzipSync(buildAnkiPackage(notes, 1, { 'a.png': createNoisePng(1) }));
/** The archive around the damaged entry is sound, so that its checksums do not end the reading. */
const inEntry =
  (entries: typeof latest, name: string, length = Infinity) =>
  (damage: [string, number, number]) => {
    const bytes = entries[name] ?? new Uint8Array();
    const start = damaged(bytes.subarray(0, length), damage);
    return zipSync({ ...entries, [name]: Buffer.concat([start, bytes.subarray(length)]) }, { level: 0 });
  };

test.each([
  ['the ZIP file', (damage: [string, number, number]) => damaged(whole, damage)],
  ['the head of a zstd frame', inEntry(latest, 'collection.anki21b', 9)],
  ['the frame of a picture', inEntry(latest, '0')],
  ['the list of media in Protocol Buffers', inEntry(latest, 'media')],
  ['the name of the generation', inEntry(latest, 'meta')],
  ['the list of media in JSON', inEntry(oldest, 'media')],
  ['a database with its note types in JSON', inEntry(oldest, 'collection.anki2')],
  ['a database with its note types in Protocol Buffers', inEntry(latest, 'collection.anki21b')],
])('a package with damage in %s is read or refused, and never shows its placeholder', async (_, packageWith) => {
  let refused = 0;
  await fc.assert(
    fc.asyncProperty(damages, async (damage) => {
      const result = await readPackageBytes(packageWith(damage));
      refused += Number(!result.ok);
      expect(JSON.stringify(result)).toMatch(/^\{"ok":true(?!.*Placeholder)|"(?:damaged|not|newer)Package"/);
    }),
    { seed: 1, numRuns: 40 },
  );
  expect(refused).toBeGreaterThan(0);
});
