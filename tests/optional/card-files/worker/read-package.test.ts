/**
 * Test cards use Anki's column names and codes. `type` is 1 for learning and 2 for review, `queue` is -1 for suspended
 * and -2 for buried, `ivl` is the interval in days, `factor` is the ease in thousandths, and a review card's `due`
 * counts days from the collection's creation.
 *
 * A package's "generation" is its format version, from 1 (oldest) to 3.
 */
import * as fc from 'fast-check';
import { unzipSync, zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { readNoteCards } from '#optional/card-files/rules/anki/note-cards.ts';
import { convertAnkiSchedule } from '#optional/card-files/rules/anki/anki-schedule.ts';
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
} from '#tests/optional/card-files/support/anki-packages.ts';
import { createNoisePng, testImage } from '#tests/support/images.ts';
import { packageImportTime, readPackageBytes } from '#tests/optional/card-files/support/read-package.ts';
import { unwrapValue } from '#tests/support/stores.ts';

const today = toStudyDay(packageImportTime);
const readNotes = (...notes: TestAnkiNote[]) => unwrapValue(readPackageBytes(buildAnkiPackage(notes)));
const readCardLines = async (...notes: TestAnkiNote[]) =>
  (await readNotes(...notes)).cards.map(({ text }) => `${text.prompt} ${text.isReversed ? '↔' : '→'} ${text.answer}`);
/** Builds a note type with the fields A, B and C, and a single template. */
const buildNoteType = (front: string, back: string, isCloze = false): TestNoteType => ({
  name: 'Own',
  isCloze,
  fields: ['A', 'B', 'C'],
  templates: [[front, back]],
});

test.each([1, 2, 3])(
  'a package of generation %i yields its notes, decks, images and schedules, and ignores the placeholder database',
  async (generation) => {
    const reviewSchedule = { type: 2, due: today + 40 - ANKI_CREATION_DAY, ivl: 50, factor: 2500 };
    const notes = [
      {
        guid: 'a',
        fields: ['<b>Lease</b>?', '<img src="my%20lock.png">'],
        tags: 'k8s ops',
        cards: [{ deck: 'Ops::On call', ...reviewSchedule }],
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
      // The last review was one interval (50 days) before the due day.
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
])('the front template %j and back template %j produce the expected card', async (front, back, expectedLine) => {
  expect(await readCardLines({ type: buildNoteType(front, back), fields: ['a', 'b', 'c'] })).toEqual([expectedLine]);
});

test.each([
  ['.x { display: none }', 'a → b'],
  ['/* .x { display: none } */ @media print { .x { display: none } } .x:hover, .y .x { display: none }', 'a\nb → b'],
  ['@import url(a.css); .card1 div > p.x, i { visibility: hidden }', 'a → b'],
  ['.card2 .x, body > .x { display: none }', 'a\nb → b'],
  ['#it { display: block } .x { display: none }', 'a\nb → b'],
  ['#it { display: block } .x { display: none !important }', 'a → b'],
])('the note type’s CSS %j hides the same content as it would in a browser', async (css, expectedLine) => {
  const type = {
    ...buildNoteType('{{A}}<div><p class="z x" id=it>{{B}}</p></div>', '{{FrontSide}}<hr id=answer>{{B}}'),
    css,
  };
  for (const generation of [1, 3]) {
    const { cards } = await unwrapValue(
      readPackageBytes(buildAnkiPackage([{ type, fields: ['a', 'b', ''] }], generation)),
    );
    expect(cards.map(({ text }) => `${text.prompt} → ${text.answer}`.replace('\n\n', '\n'))).toEqual([expectedLine]);
  }
});

test('clozes, template filters and images are read as Anki reads them', async () => {
  const hidingNoteType = {
    ...buildNoteType('{{cloze:A}}<div class=x>{{B}}</div>', '{{cloze:A}}', true),
    css: '.x{display:none}',
  };
  expect(
    await readCardLines(
      { type: hidingNoteType, fields: ['{{c1::etcd}} stores', 'etcd stores', ''] },
      {
        type: buildNoteType('{{cloze:A}}', '{{cloze:A}}<br>{{cloze-only:A}}', true),
        fields: ['{{c1,::a}} {{c1::b}} c', '', ''],
      },
      { type: buildNoteType('{{text:A}}', '{{B}}'), fields: ['<style>p{}</style><b>a</b>', 'b', ''] },
      { type: { ...basicNoteType, name: 'Basic (no image occlusion)' }, fields: ['a', 'b'] },
    ),
  ).toEqual(['{{c1::etcd}} stores → ', '{{c1::a}} {{c1::b}} c → a, b', 'a → b', 'a → b']);
  const highClozeResult = await readNotes({
    type: clozeNoteType,
    fields: ['{{c600::a}}', ''],
    cards: [{ ord: 499, queue: -1 }],
  });
  expect([highClozeResult.cards[0]?.schedules, highClozeResult.remarks]).toEqual([
    [{ part: 600, memory: null, isSuspended: true }],
    [],
  ]);
  // `d.png` is one byte over the size limit for an image.
  const mediaFiles = { 'a b.png': createNoisePng(1), 'c.png': createNoisePng(2), 'd.png': new Uint8Array(5_000_001) };
  const notes = [{ fields: ['<img src="a&nbsp;b.png">', '<object data="c.png"></object><img src=d.png>'] }];
  expect(await unwrapValue(readPackageBytes(buildAnkiPackage(notes, 1, mediaFiles)))).toMatchObject({
    images: [{ name: 'a b.png' }, { name: 'c.png' }],
    largeImages: ['d.png'],
  });
});

test('additional templates become separate card texts, but only if Anki has a card for them', async () => {
  const type = {
    ...basicNoteType,
    templates: [...basicNoteType.templates, ['Why {{Back}}?', '{{Front}}'], ['Never', '{{Back}}']],
  } as const;
  const { cards } = await readNotes(
    { guid: 'g', type, fields: ['a', 'b'], cards: [{}, {}] },
    { type: reversedNoteType, fields: ['c', 'd'], cards: [{}] },
  );
  expect(cards.map(({ identity, text }) => [identity, text.prompt, text.isReversed])).toEqual([
    ['g', 'a', false],
    ['g\n1', 'Why b?', false],
    ['guid1', 'c', false],
  ]);
});

test('clozes in different fields do not give each other away, and cloze syntax in a non-cloze note type stays as text', async () => {
  const type = buildNoteType('{{cloze:A}}{{cloze:B}}', '{{cloze:A}}{{cloze:B}}{{#c2}}{{C}}{{/c2}}', true);
  expect(await readCardLines({ type, fields: ['{{c1::x}} y', 'x {{c2::y}}', 'two'], cards: [{}, {}] })).toEqual([
    '{{c1::x}} y → ',
    'x {{c2::y}} → two',
  ]);
  const { cards } = await readNotes({ fields: ['Is {{c1::this}} a gap?', 'Only in {{c1::Cloze}}'] });
  expect(cards.map(({ text }) => [listCardVariants(text), text.answer])).toEqual([
    [['front'], 'Only in {{c1::Cloze}}'],
  ]);
});

test('there is a warning for everything that cannot be shown', async () => {
  const { remarks } = await readNotes(
    { fields: ['Say[sound:a.mp3]', '<img src=gone.png>b'] },
    { fields: ['a', 'b'], cards: [{ type: 2, due: today + 60 - ANKI_CREATION_DAY }] },
    { fields: ['Hear', '[sound:b.mp3]'] },
    { type: clozeNoteType, fields: ['{{c1::image-occlusion:rect:left=1}}', ''] },
    { type: buildNoteType('{{A}}<script>x()</script>', '{{B}}'), fields: ['a', 'b', ''] },
    { type: clozeNoteType, fields: ['No gap', ''], cards: [{}, {}] },
    { type: clozeNoteType, fields: ['{{c2::One}} is left', ''], cards: [{}, {}, {}] },
    { type: buildNoteType('Which port does {{C}} use?', '{{B}}'), fields: ['a', 'b', ''] },
    { type: buildNoteType('{{A}}', '{{B}}'), fields: ['a', 'b', 'Source'] },
    { type: buildNoteType('{{A}}', '{{B}}'), fields: ['a', 'b', 'Source'] },
    { fields: ['a<span hidden>secret</span>', '<font color=green>TCP</font> <font color=#f00>UDP</font>'] },
    { fields: ['<font color=blue>Hund</font>', 'dog'] },
    { fields: ['<font color=red>Katze</font>', 'cat'] },
  );
  // Each warning starts with the note's number, counting from 1. Note 10 repeats note 9, and gets no warning of its
  // own.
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

const importTimeSeconds = packageImportTime.at / 1000;
// In a card's `data`, `s` is the stability, `d` the difficulty, `dr` the desired retention and `lrt` the last review
// time in seconds. In a filtered deck, `odue` is the card's original `due`.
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
    { type: 1, due: importTimeSeconds + 600, data: `{"lrt":${importTimeSeconds}}` },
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
])('a card %s keeps its schedule', async (_, card, memory) => {
  const { cards, decks } = await readNotes({ fields: ['a', 'b'], cards: [card] });
  expect([cards[0]?.schedules, decks]).toMatchObject([[{ memory, isSuspended: false }], [{ name: 'Default' }]]);
});

test('a card that was only given a due date has no memory state', async () => {
  const { cards } = await readNotes({ fields: ['a', 'b'], cards: [{ type: 2, due: today + 60 - ANKI_CREATION_DAY }] });
  expect(cards[0]?.schedules).toEqual([]);
});

test.each<[string, TestAnkiCard, number]>([
  ['was never reviewed', {}, 0],
  ['was reset after its review', { reviewedAt: 1000, resetAt: 2000 }, 0],
  ['was reviewed after a reset', { resetAt: 1000, reviewedAt: 2000 }, 1],
  ['was reviewed', { reviewedAt: 1000 }, 1],
])(
  'without FSRS, a postponed card that %s has a memory state only if a review supports it',
  async (_, history, memoryCount) => {
    const card = {
      type: 2,
      due: today + 60 - ANKI_CREATION_DAY,
      ivl: 60,
      factor: 2500,
      movedAt: packageImportTime.at,
      ...history,
    };
    const { cards, remarks } = await readNotes({ fields: ['a', 'b'], cards: [card] });
    expect(cards[0]?.schedules).toHaveLength(memoryCount);
    expect(remarks.filter(({ kind }) => kind === 'schedule')).toHaveLength(1 - memoryCount);
  },
);

test('a field with clozes on the back is shown only for those clozes', async () => {
  const type = buildNoteType('{{cloze:A}}', '{{cloze:A}}<br>{{cloze:B}}', true);
  const buildNote = (back: string) => ({ type, fields: ['{{c1::x}} {{c2::y}}', back, ''], cards: [{}, {}] });
  expect(await readCardLines(buildNote('{{c1::one}}'))).toEqual([
    '{{c1::x}} {{c0::y}} → one',
    '{{c0::x}} {{c2::y}} → ',
  ]);
  expect(await readCardLines(buildNote('{{c1::one}} {{c2::two}}'))).toEqual(['{{c1::x}} {{c2::y}} → one two']);
});

test.each([
  '<style>p.k {font: 9px Courier} .g {color: green} .b {color: blue}</style>Code:<p class=k><u class=g>ping</u> <u class=b>pong</u></p>',
  '<font color=green>def</font> <font color=blue>ping</font>():<br>&nbsp; <font color=green>return</font> 1',
  '<font color=blue>SELECT</font> * <font color=blue>FROM</font> t WHERE a = <font color=red>1</font>',
  'So:<br><font color=blue>spec</font>:<br>&nbsp; <font color=blue>replicas</font>: <font color=red>3</font>',
  '<div class=gutter>17</div><pre>a</pre><div class=gutter>18</div><pre>b</pre>',
])('dropping the colours and line numbers of the code %j causes no warning', async (code) => {
  expect((await readNotes({ fields: ['Write it', code] })).remarks).toEqual([]);
});

test('a review is dated using Anki’s rollover hour', () => {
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
  // The import is at noon local time, so this review was at 06:00: after a 04:00 rollover, but before a 07:00 one.
  const earlyMorningCard = { ...card, lastReviewAt: packageImportTime.at - 6 * 3_600_000 };
  const getLastDay = (rolloverHour: number) =>
    convertAnkiSchedule(
      earlyMorningCard,
      { firstDay: today, rolloverHour, deckNames: new Map(), noteTypes: new Map() },
      packageImportTime,
    )?.lastDay;
  expect([getLastDay(4), getLastDay(7)]).toEqual([today, today - 1]);
});

test('with any templates, each field of a note is either on its card or in a warning, and a hidden field is not in the question', async () => {
  // Each wrapper is HTML to put around a field, which replaces the `%`. The last three hide the field.
  const wrappers = [
    '%',
    '%',
    '<b>%</b>',
    '<div hidden>%</div>',
    '<p class=x>%</p>',
    '<i style="display:none"><u>%</u></i>',
  ];
  const placementArbitrary = fc.tuple(fc.constantFrom('A', 'B', 'C'), fc.constantFrom(...wrappers));
  const buildTemplate = (placements: readonly (readonly [string, string])[]) =>
    placements.map(([field, wrapper]) => wrapper.replace('%', `{{${field}}}`)).join(' ');
  // The wrappers that don't hide their field happen to be the short ones.
  const isVisible = ([, wrapper]: readonly [string, string]) => wrapper.length < 9;
  const placementsArbitrary = fc.array(placementArbitrary, { maxLength: 3 });
  const backStartArbitrary = fc.constantFrom('', '{{FrontSide}}', '{{FrontSide}}<hr id=answer>', '<hr id=answer>');
  const parseOptions = { decks: new Set([0]), findImage: async () => undefined, now: packageImportTime };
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
    fc.property(
      placementsArbitrary,
      backStartArbitrary,
      placementsArbitrary,
      async (frontPlacements, backStart, backPlacements) => {
        const templates = [
          {
            name: '',
            front: `{{A}} ${buildTemplate(frontPlacements)}`,
            back: backStart + buildTemplate(backPlacements),
          },
        ];
        const type = { name: '', isCloze: false, css: '.x{display:none}', fields: ['A', 'B', 'C'], templates };
        const collection = { firstDay: 0, rolloverHour: 4, deckNames: new Map(), noteTypes: new Map([[0, type]]) };
        const note = { guid: 'g', type: 0, tags: '', fields: ['wAw', 'wBw', 'wCw'], cards };
        const noteResult = await readNoteCards(note, 1, { ...parseOptions, collection });
        const { prompt = '', answer = '' } = (noteResult.cards[0] ?? noteResult.remarks[0]?.card)?.text ?? {};
        for (const field of type.fields) {
          const showsField = (placements: typeof frontPlacements) =>
            placements.some((placement) => placement[0] === field && isVisible(placement));
          expect(prompt.includes(`w${field}w`)).toBe(field === 'A' || showsField(frontPlacements));
          if (backStart.includes('answer') && showsField(backPlacements)) expect(answer).toContain(`w${field}w`);
          const isReported = noteResult.remarks.some(({ kind, detail }) => kind === 'noAnswer' || detail === field);
          expect(isReported || (prompt + answer).includes(`w${field}w`)).toBe(true);
        }
      },
    ),
    { seed: 1, numRuns: 300 },
  );
});

test('only the selected decks are read, and their combined number of cards is limited', async () => {
  const largeNote = {
    type: clozeNoteType,
    fields: ['{{c1::a}}', ''],
    cards: Array.from({ length: 20_000 }, () => ({ deck: 'Large' })),
  };
  const bytes = buildAnkiPackage([{ fields: ['a', 'b'], cards: [{ deck: 'Small' }] }, largeNote], 1);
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

const sampleNotes = [{ fields: ['<img src=a.png>', 'b'] }, { type: clozeNoteType, fields: ['{{c1::a}}', ''] }];
const intactPackage = buildAnkiPackage(sampleNotes, 3, { 'a.png': createNoisePng(1) });

test.each([
  ['cut off', intactPackage.subarray(0, -30), 'damagedPackage'],
  [
    'with a changed byte in a picture',
    Buffer.from(intactPackage.toString('latin1').replace('IDAT', 'IDAX'), 'latin1'),
    'damagedPackage',
  ],
  [
    'without its real database',
    zipSync({ meta: Uint8Array.of(8, 3), 'collection.anki2': buildAnkiDatabase(sampleNotes, false) }),
    'damagedPackage',
  ],
  // `meta` is a Protocol Buffers message. 8 is the tag of its first field, and the next byte is the generation.
  ['of a later generation', zipSync({ ...unzipSync(intactPackage), meta: Uint8Array.of(8, 4) }), 'newerPackage'],
  ['that is another ZIP file', zipSync({ 'notes.txt': new Uint8Array(3) }), 'notPackage'],
])('a package %s is rejected', async (_, bytes, error) => {
  expect(await readPackageBytes(bytes)).toEqual({ ok: false, error });
});

test('a package that was zipped again with a “/” entry is read', async () => {
  const repackedPackage = zipSync({ '/': new Uint8Array(), ...unzipSync(intactPackage) });
  expect(await readPackageBytes(repackedPackage)).toMatchObject({ ok: true });
});

test('a database with random bytes changed is either read or rejected, and only yields schedules that the log accepts', async () => {
  const database = buildAnkiDatabase(
    [...sampleNotes, { fields: ['a', 'b'], cards: [{ type: 2, due: 1900, ivl: 9, data: '{"s":3,"d":4}' }] }],
    true,
  );
  const nonZeroOffsets = [...database.keys()].filter((offset) => database[offset] !== 0);
  const byteChangesArbitrary = fc.array(fc.tuple(fc.constantFrom(...nonZeroOffsets), fc.nat(255)), {
    minLength: 1,
    maxLength: 4,
  });
  await fc.assert(
    fc.property(byteChangesArbitrary, async (byteChanges) => {
      const bytes = database.slice();
      for (const [offset, byte] of byteChanges) bytes[offset] = byte;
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

/**
 * A way to damage a file: flip a bit, truncate the file, or swap two ranges of up to 8 bytes. The two numbers pick the
 * positions.
 */
const damageArbitrary = fc.tuple(fc.constantFrom('flip', 'cut', 'swap'), fc.nat(), fc.nat());
function applyDamage(bytes: Uint8Array, [kind, firstSeed, secondSeed]: readonly [string, number, number]) {
  const copy = Uint8Array.from(bytes);
  const nonZeroOffsets = [...bytes.keys()].filter((offset) => bytes[offset] !== 0);
  const firstOffset = nonZeroOffsets[firstSeed % nonZeroOffsets.length] ?? 0;
  const secondOffset = nonZeroOffsets[secondSeed % nonZeroOffsets.length] ?? 0;
  if (kind === 'cut') return copy.subarray(0, firstOffset);
  if (kind === 'flip') {
    return copy.fill((bytes[firstOffset] ?? 0) ^ (1 << (secondSeed % 8)), firstOffset, firstOffset + 1);
  }
  const length = Math.min(8, bytes.length - Math.max(firstOffset, secondOffset));
  copy.set(bytes.subarray(firstOffset, firstOffset + length), secondOffset);
  copy.set(bytes.subarray(secondOffset, secondOffset + length), firstOffset);
  return copy;
}

const latestEntries = unzipSync(intactPackage);
const oldestEntries = unzipSync(buildAnkiPackage(sampleNotes, 1, { 'a.png': createNoisePng(1) }));
/**
 * Returns a function that damages the first `length` bytes of one entry, and then builds a valid ZIP file, so that the
 * archive's checksums don't stop the damage from reaching the parser.
 */
const createEntryDamager =
  (entries: typeof latestEntries, name: string, length = Infinity) =>
  (damage: [string, number, number]) => {
    const bytes = entries[name] ?? new Uint8Array();
    const damagedPrefix = applyDamage(bytes.subarray(0, length), damage);
    return zipSync({ ...entries, [name]: Buffer.concat([damagedPrefix, bytes.subarray(length)]) }, { level: 0 });
  };

test.each([
  ['the ZIP file', (damage: [string, number, number]) => applyDamage(intactPackage, damage)],
  ['the head of a zstd frame', createEntryDamager(latestEntries, 'collection.anki21b', 9)],
  ['the frame of a picture', createEntryDamager(latestEntries, '0')],
  ['the list of media in Protocol Buffers', createEntryDamager(latestEntries, 'media')],
  ['the name of the generation', createEntryDamager(latestEntries, 'meta')],
  ['the list of media in JSON', createEntryDamager(oldestEntries, 'media')],
  ['a database with its note types in JSON', createEntryDamager(oldestEntries, 'collection.anki2')],
  ['a database with its note types in Protocol Buffers', createEntryDamager(latestEntries, 'collection.anki21b')],
])(
  'a package with damage in %s is either read or rejected, and never shows its placeholder note',
  async (_, buildDamagedPackage) => {
    let rejectedCount = 0;
    await fc.assert(
      fc.property(damageArbitrary, async (damage) => {
        const result = await readPackageBytes(buildDamagedPackage(damage));
        rejectedCount += Number(!result.ok);
        // Expect either a success without the placeholder note, or one of the three package errors.
        expect(JSON.stringify(result)).toMatch(/^\{"ok":true(?!.*Placeholder)|"(?:damaged|not|newer)Package"/);
      }),
      { seed: 1, numRuns: 40 },
    );
    expect(rejectedCount).toBeGreaterThan(0);
  },
);
