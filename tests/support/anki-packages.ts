/** Writes Anki packages of all three generations, so that the tests need no files of other people. */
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

type CardColumn = 'ord' | 'type' | 'queue' | 'due' | 'ivl' | 'factor' | 'odue' | 'flags';

export interface TestAnkiCard extends Partial<Record<CardColumn, number>> {
  readonly deck?: string;
  /** The filtered deck that has borrowed it. */
  readonly filter?: string;
  readonly data?: string;
  /** UTC ms. */
  readonly reviewedAt?: number;
  readonly crammedAt?: number;
  readonly resetAt?: number;
  /** When its due date was set by hand. */
  readonly movedAt?: number;
}

export interface TestAnkiNote {
  readonly guid?: string;
  readonly type?: TestNoteType;
  readonly fields: readonly string[];
  readonly tags?: string;
  readonly cards?: readonly TestAnkiCard[];
}

const answer = (field: string) => `{{FrontSide}}\n\n<hr id=answer>\n\n{{${field}}}`;
export const basicNoteType: TestNoteType = {
  name: 'Basic',
  fields: ['Front', 'Back'],
  templates: [['{{Front}}', answer('Back')]],
};
export const reversedNoteType: TestNoteType = {
  ...basicNoteType,
  name: 'Basic (and reversed card)',
  templates: [...basicNoteType.templates, ['{{Back}}', answer('Front')]],
};
export const clozeNoteType: TestNoteType = {
  name: 'Cloze',
  isCloze: true,
  fields: ['Text', 'Extra'],
  templates: [['{{cloze:Text}}', '{{cloze:Text}}<br>\n{{Extra}}']],
};

/** Anki counts due days from this study day. The collection was made at 04:00 in Tokyo, which in UTC is the day before. */
export const ANKI_CREATION_DAY = 19_000;
const CREATED_SECONDS = ANKI_CREATION_DAY * 86_400 - 5 * 3600;
const MINUTES_WEST = -540;

const sqlite = await initSqlite();
const bytesOf = (text: string) => new TextEncoder().encode(text);

export function buildAnkiPackage(
  notes: readonly TestAnkiNote[],
  generation = 3,
  media: Readonly<Record<string, Uint8Array>> = {},
) {
  const pack = generation === 3 ? zstdFrame : (bytes: Uint8Array) => bytes;
  const names = Object.keys(media);
  const list =
    generation === 3
      ? message((writer) =>
          names.forEach((name) =>
            writer.writeBytesField(
              1,
              message((entry) => entry.writeStringField(1, name)),
            ),
          ),
        )
      : bytesOf(JSON.stringify(Object.fromEntries(names.entries())));
  const files = {
    'collection.anki2': buildAnkiDatabase(
      generation === 1 ? notes : [{ fields: ['Please update Anki.', 'Placeholder'] }],
      false,
    ),
    ...(generation === 2 && { 'collection.anki21': buildAnkiDatabase(notes, false) }),
    ...(generation === 3 && { 'collection.anki21b': pack(buildAnkiDatabase(notes, true)), meta: Uint8Array.of(8, 3) }),
    media: pack(list),
    ...Object.fromEntries(Object.values(media).map((bytes, index) => [index, [pack(bytes), { level: 0 }]])),
  };
  return Buffer.from(zipSync(files, { level: 1, mtime: '2026-01-01' }));
}

/** The time of each entry, with its ease, its type and its factor. */
const historyOf = ({ reviewedAt, crammedAt, resetAt, movedAt }: TestAnkiCard) =>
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
  const types = [...new Set(notes.map(({ type = basicNoteType }) => type))];
  const decks = [''];
  const deckId = (name: string) => (decks.includes(name) ? decks.indexOf(name) : decks.push(name) - 1);
  let id = 0;
  for (const [index, { guid = `guid${index}`, type = basicNoteType, fields, tags = '', cards }] of notes.entries()) {
    insert('notes', index, guid, types.indexOf(type), ` ${tags} `, fields.join('\x1f'));
    for (const [at, card] of (cards ?? type.templates.map((): TestAnkiCard => ({}))).entries()) {
      const {
        deck = 'Default',
        filter,
        ord = at,
        type: state = 0,
        queue = state,
        due = index,
        ivl = 0,
        factor = 0,
        odue = 0,
      } = card;
      insert(
        'cards',
        ++id,
        index,
        deckId(filter ?? deck),
        ord,
        state,
        queue,
        due,
        ivl,
        factor,
        odue,
        filter ? deckId(deck) : 0,
        card.data ?? '',
        card.flags ?? 0,
      );
      for (const [time, ...entry] of historyOf(card)) if (time) insert('revlog', time, id, ...entry);
    }
  }
  if (isSchema18) {
    insert('col', CREATED_SECONDS, '', '', '');
    database.exec(`CREATE TABLE notetypes (id, name COLLATE nocase, config); CREATE TABLE decks (id, name); CREATE TABLE config (key, val);
      CREATE TABLE fields (ntid, ord, name COLLATE nocase, config, PRIMARY KEY (ntid, ord)) WITHOUT ROWID;
      CREATE TABLE templates (ntid, ord, name COLLATE nocase, config, PRIMARY KEY (ntid, ord)) WITHOUT ROWID;
      CREATE UNIQUE INDEX names ON templates (name, ntid)`);
    insert('config', 'creationOffset', bytesOf(String(MINUTES_WEST)));
    for (const [deck, name] of decks.entries()) insert('decks', deck, name.replaceAll('::', '\x1f'));
    for (const [type, { name, isCloze, css = '', fields, templates }] of types.entries()) {
      insert(
        'notetypes',
        type,
        name,
        Buffer.concat([
          Uint8Array.of(8, Number(isCloze === true)),
          message((writer) => writer.writeStringField(3, css)),
        ]),
      );
      for (const [ord, field] of fields.entries()) insert('fields', type, ord, field, '');
      for (const [ord, sides] of templates.entries()) {
        insert(
          'templates',
          type,
          ord,
          `Card ${ord + 1}`,
          message((writer) => sides.forEach((side, at) => writer.writeStringField(at + 1, side))),
        );
      }
    }
    database.exec("PRAGMA writable_schema = ON; UPDATE sqlite_schema SET sql = replace(sql, 'nocase', 'unicase')");
  } else {
    const byId = (values: readonly object[]) => JSON.stringify(Object.fromEntries(values.entries()));
    const models = types.map(({ name, isCloze, css, fields, templates }) => ({
      name,
      css,
      type: Number(isCloze === true),
      flds: fields.map((field) => ({ name: field })),
      tmpls: templates.map(([qfmt, afmt], ord) => ({ name: `Card ${ord + 1}`, qfmt, afmt })),
    }));
    insert(
      'col',
      CREATED_SECONDS,
      JSON.stringify({ creationOffset: MINUTES_WEST }),
      byId(models),
      byId(decks.map((name) => ({ name }))),
    );
  }
  database.exec('COMMIT');
  const bytes = sqlite.capi.sqlite3_js_db_export(database);
  database.close();
  // Anki leaves its databases in the mode with a write-ahead log.
  return bytes.fill(2, 18, 20);
}

function message(write: (writer: PbfWriter) => void): Uint8Array {
  const writer = new PbfWriter();
  write(writer);
  return writer.finish();
}

/** Node 20 cannot compress with zstd, so this is a frame of blocks that are stored as they are. */
function zstdFrame(bytes: Uint8Array): Uint8Array {
  const BLOCK = 2 ** 17;
  const parts: Uint8Array[] = [Uint8Array.of(0x28, 0xb5, 0x2f, 0xfd, 0, 0x38)];
  for (let at = 0; at === 0 || at < bytes.length; at += BLOCK) {
    const block = bytes.subarray(at, at + BLOCK);
    const head = block.length * 8 + Number(at + BLOCK >= bytes.length);
    parts.push(Uint8Array.of(head, head >> 8, head >> 16), block);
  }
  return Buffer.concat(parts);
}
