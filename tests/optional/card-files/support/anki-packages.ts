/** Builds all three generations of Anki's package format, so that the tests don't need third-party files. */
import { zstdCompressSync } from 'node:zlib';
import initSqlite, { type PreparedStatement } from '@sqlite.org/sqlite-wasm';
import { zipSync } from 'fflate';
import { PbfWriter } from 'pbf';

export interface TestNoteType {
  readonly name: string;
  readonly isCloze?: boolean;
  readonly css?: string;
  readonly fields: readonly string[];
  readonly templates: readonly (readonly [front: string, back: string])[];
}

/**
 * Columns of Anki's `cards` table. `ord` is the template's index, `ivl` the interval, `factor` the ease, and `odue` the
 * due day from before the card moved to a filtered deck.
 */
type CardColumn = 'ord' | 'type' | 'queue' | 'due' | 'ivl' | 'factor' | 'odue' | 'flags';

export interface TestAnkiCard extends Partial<Record<CardColumn, number>> {
  readonly deck?: string;
  /** The name of the filtered deck that the card is temporarily in. */
  readonly filter?: string;
  readonly data?: string;
  /** When the card was reviewed. This and the times below are in UTC ms, and each adds an entry to the review log. */
  readonly reviewedAt?: number;
  readonly crammedAt?: number;
  readonly resetAt?: number;
  /** When the card's due date was set manually. */
  readonly movedAt?: number;
}

export interface TestAnkiNote {
  readonly guid?: string;
  readonly type?: TestNoteType;
  readonly fields: readonly string[];
  readonly tags?: string;
  readonly cards?: readonly TestAnkiCard[];
}

const buildBackTemplate = (field: string) => `{{FrontSide}}\n\n<hr id=answer>\n\n{{${field}}}`;
export const basicNoteType: TestNoteType = {
  name: 'Basic',
  fields: ['Front', 'Back'],
  templates: [['{{Front}}', buildBackTemplate('Back')]],
};
export const reversedNoteType: TestNoteType = {
  ...basicNoteType,
  name: 'Basic (and reversed card)',
  templates: [...basicNoteType.templates, ['{{Back}}', buildBackTemplate('Front')]],
};
export const clozeNoteType: TestNoteType = {
  name: 'Cloze',
  isCloze: true,
  fields: ['Text', 'Extra'],
  templates: [['{{cloze:Text}}', '{{cloze:Text}}<br>\n{{Extra}}']],
};

/**
 * Anki counts due days from this study day. The collection was created at 04:00 in Tokyo, which is the previous day in
 * UTC.
 */
export const ANKI_CREATION_DAY = 19_000;
const CREATION_TIME_SECONDS = ANKI_CREATION_DAY * 86_400 - 5 * 3600;
const MINUTES_WEST_OF_UTC = -540;

const sqlite = await initSqlite();
const encodeUtf8 = (text: string) => new TextEncoder().encode(text);

export function buildAnkiPackage(
  notes: readonly TestAnkiNote[],
  generation = 3,
  media: Readonly<Record<string, Uint8Array>> = {},
) {
  const compress = generation === 3 ? zstdCompressSync : (bytes: Uint8Array) => bytes;
  const mediaNames = Object.keys(media);
  const mediaList =
    generation === 3
      ? encodeProtobuf((writer) =>
          mediaNames.forEach((name) =>
            writer.writeBytesField(
              1,
              encodeProtobuf((entry) => entry.writeStringField(1, name)),
            ),
          ),
        )
      : encodeUtf8(JSON.stringify(Object.fromEntries(mediaNames.entries())));
  const files = {
    'collection.anki2': buildAnkiDatabase(
      generation === 1 ? notes : [{ fields: ['Please update Anki.', 'Placeholder'] }],
      false,
    ),
    ...(generation === 2 && { 'collection.anki21': buildAnkiDatabase(notes, false) }),
    // `meta` is a protobuf message whose field 1, the package version, is 3.
    ...(generation === 3 && {
      'collection.anki21b': compress(buildAnkiDatabase(notes, true)),
      meta: Uint8Array.of(8, 3),
    }),
    media: compress(mediaList),
    ...Object.fromEntries(Object.values(media).map((bytes, index) => [index, [compress(bytes), { level: 0 }]])),
  };
  return Buffer.from(zipSync(files, { level: 1, mtime: '2026-01-01' }));
}

/**
 * Returns a card's possible review log entries as `[time, ease, type, factor]`. Entries without a time aren't written.
 */
const listReviewLogEntries = ({ reviewedAt, crammedAt, resetAt, movedAt }: TestAnkiCard) =>
  [
    [reviewedAt, 3, 1, 2500],
    [crammedAt, 3, 3, 0],
    [resetAt, 0, 4, 0],
    [movedAt, 0, 4, 2500],
  ] as const;

export function buildAnkiDatabase(notes: readonly TestAnkiNote[], isSchema18: boolean): Uint8Array {
  const database = new sqlite.oo1.DB();
  const statements = new Map<string, PreparedStatement>();
  const insert = (table: string, ...values: (string | number | Uint8Array)[]) => {
    const statement =
      statements.get(table) ?? database.prepare(`INSERT INTO ${table} VALUES (${values.map(() => '?').join()})`);
    statements.set(table, statement.bind(values).stepReset());
  };
  database.exec(`CREATE TABLE col (crt, conf, models, decks); CREATE TABLE revlog (id, cid, ease, type, factor);
    CREATE TABLE notes (id integer PRIMARY KEY, guid, mid, tags, flds);
    CREATE TABLE cards (id integer PRIMARY KEY, nid, did, ord, type, queue, due, ivl, factor, odue, odid, data, flags); BEGIN`);
  const noteTypes = [...new Set(notes.map(({ type = basicNoteType }) => type))];
  const deckNames = [''];
  const getOrAddDeckId = (name: string) =>
    deckNames.includes(name) ? deckNames.indexOf(name) : deckNames.push(name) - 1;
  let cardId = 0;
  for (const [noteId, { guid = `guid${noteId}`, type = basicNoteType, fields, tags = '', cards }] of notes.entries()) {
    insert('notes', noteId, guid, noteTypes.indexOf(type), ` ${tags} `, fields.join('\x1f'));
    for (const [cardIndex, card] of (cards ?? type.templates.map((): TestAnkiCard => ({}))).entries()) {
      const {
        deck = 'Default',
        filter,
        ord = cardIndex,
        type: state = 0,
        queue = state,
        due = noteId,
        ivl = 0,
        factor = 0,
        odue = 0,
      } = card;
      insert(
        'cards',
        ++cardId,
        noteId,
        getOrAddDeckId(filter ?? deck),
        ord,
        state,
        queue,
        due,
        ivl,
        factor,
        odue,
        filter ? getOrAddDeckId(deck) : 0,
        card.data ?? '',
        card.flags ?? 0,
      );
      for (const [time, ...entry] of listReviewLogEntries(card)) if (time) insert('revlog', time, cardId, ...entry);
    }
  }
  if (isSchema18) {
    insert('col', CREATION_TIME_SECONDS, '', '', '');
    database.exec(`CREATE TABLE notetypes (id, name COLLATE nocase, config); CREATE TABLE decks (id, name); CREATE TABLE config (key, val);
      CREATE TABLE fields (ntid, ord, name COLLATE nocase, config, PRIMARY KEY (ntid, ord)) WITHOUT ROWID;
      CREATE TABLE templates (ntid, ord, name COLLATE nocase, config, PRIMARY KEY (ntid, ord)) WITHOUT ROWID;
      CREATE UNIQUE INDEX names ON templates (name, ntid)`);
    insert('config', 'creationOffset', encodeUtf8(String(MINUTES_WEST_OF_UTC)));
    for (const [deckId, name] of deckNames.entries()) insert('decks', deckId, name.replaceAll('::', '\x1f'));
    for (const [noteTypeId, { name, isCloze, css = '', fields, templates }] of noteTypes.entries()) {
      insert(
        'notetypes',
        noteTypeId,
        name,
        // A protobuf message whose field 1 is the cloze flag and whose field 3 is the CSS.
        Buffer.concat([
          Uint8Array.of(8, Number(isCloze === true)),
          encodeProtobuf((writer) => writer.writeStringField(3, css)),
        ]),
      );
      for (const [ord, field] of fields.entries()) insert('fields', noteTypeId, ord, field, '');
      for (const [ord, sides] of templates.entries()) {
        insert(
          'templates',
          noteTypeId,
          ord,
          `Card ${ord + 1}`,
          encodeProtobuf((writer) => sides.forEach((side, sideIndex) => writer.writeStringField(sideIndex + 1, side))),
        );
      }
    }
    // Anki uses a custom `unicase` collation that plain SQLite lacks, so patch it into the schema afterwards.
    database.exec("PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'nocase', 'unicase')");
  } else {
    const toJsonKeyedByIndex = (values: readonly object[]) => JSON.stringify(Object.fromEntries(values.entries()));
    const models = noteTypes.map(({ name, isCloze, css, fields, templates }) => ({
      name,
      css,
      type: Number(isCloze === true),
      flds: fields.map((field) => ({ name: field })),
      tmpls: templates.map(([qfmt, afmt], ord) => ({ name: `Card ${ord + 1}`, qfmt, afmt })),
    }));
    insert(
      'col',
      CREATION_TIME_SECONDS,
      JSON.stringify({ creationOffset: MINUTES_WEST_OF_UTC }),
      toJsonKeyedByIndex(models),
      toJsonKeyedByIndex(deckNames.map((name) => ({ name }))),
    );
  }
  database.exec('COMMIT');
  const bytes = sqlite.capi.sqlite3_js_db_export(database);
  database.close();
  // Anki leaves its databases in write-ahead log mode, which is indicated by a 2 in header bytes 18 and 19.
  return bytes.fill(2, 18, 20);
}

function encodeProtobuf(write: (writer: PbfWriter) => void): Uint8Array {
  const writer = new PbfWriter();
  write(writer);
  return writer.finish();
}
