/** Reads the SQLite database of a package, in Anki's schema 11 or 18. */
import initSqlite, { type Database, type SqlValue } from '@sqlite.org/sqlite-wasm';
import type { AnkiCard, AnkiCollection, PackageNote, NoteType } from '#study/card-files/anki/anki-collection.ts';
import { DAY_MS, type Instant } from '#study/scheduling/study-day.ts';
import { PackageReadError } from './archive.ts';
import { parseProtobufFields, getNumberField, getStringField } from './protobuf.ts';

export interface OpenCollection extends AnkiCollection {
  /** How many cards each deck has, by its id. */
  readonly cardCounts: ReadonlyMap<number, number>;
  /** The notes that have a card in one of these decks, in the order in which Anki would introduce them. */
  readonly notesIn: (decks: ReadonlySet<number>) => Iterable<PackageNote>;
  readonly close: () => void;
}

/** A card in a filtered deck remembers its own deck in `odid`, and its due date in `odue`. */
const DECK = 'iif(odid, odid, did)';
const DUE = 'iif(odid AND odue, odue, due)';

let loading: ReturnType<typeof initSqlite> | undefined;

/** Rejects if SQLite cannot be downloaded or may not run. */
export const loadSqlite = (): ReturnType<typeof initSqlite> => (loading ??= initSqlite());

export async function openCollection(bytes: Uint8Array, now: Instant): Promise<OpenCollection> {
  const database = await openDatabase(bytes);
  const rows = (sql: string): readonly SqlValue[][] => database.selectArrays(sql);
  const [[createdAt, settings, models, decks] = []] = rows('SELECT crt, conf, models, decks FROM col');
  const isLegacy = rows("SELECT 1 FROM sqlite_schema WHERE name = 'notetypes'").length === 0;
  const setting = (key: 'creationOffset' | 'rollover', otherwise: number): number => {
    const value = isLegacy
      ? (jsonOf(settings) as Partial<Record<string, number>>)[key]
      : rows(`SELECT CAST(val AS text) FROM config WHERE key = '${key}'`)[0]?.[0];
    return Number.isFinite(Number(value ?? Number.NaN)) ? Number(value) : otherwise;
  };
  const offset = -setting('creationOffset', -now.offset);
  return {
    firstDay: Math.floor((numberOf(createdAt) * 1000 + offset * 60_000) / DAY_MS),
    rolloverHour: setting('rollover', 4) % 24,
    noteTypes: isLegacy ? legacyNoteTypes(models) : noteTypesIn(rows),
    deckNames: new Map(
      isLegacy
        ? Object.entries(jsonOf(decks) as Record<string, { name: string }>).map(([id, { name }]) => [
            Number(id),
            textOf(name),
          ])
        : rows('SELECT id, name FROM decks').map(([id, name]) => [numberOf(id), textOf(name).replaceAll('\x1f', '::')]),
    ),
    cardCounts: new Map(
      rows(`SELECT ${DECK}, count(*) FROM cards GROUP BY 1`).map(([id, count]) => [numberOf(id), numberOf(count)]),
    ),
    notesIn: (chosen) => notesIn(database, chosen),
    close: () => database.close(),
  };
}

async function openDatabase(bytes: Uint8Array): Promise<Database> {
  const { capi, oo1, wasm } = await loadSqlite();
  // These bytes ask for a write-ahead log, which a database in memory cannot have.
  bytes.fill(1, 18, 20);
  const database = new oo1.DB();
  const flags = capi.SQLITE_DESERIALIZE_FREEONCLOSE | capi.SQLITE_DESERIALIZE_RESIZEABLE;
  capi.sqlite3_deserialize(database, 'main', wasm.allocFromTypedArray(bytes), bytes.length, bytes.length, flags);
  // Only Anki has this collation, and without it SQLite refuses the tables that name it. We sort by none of them.
  database.exec(`PRAGMA writable_schema = ON;
    UPDATE sqlite_schema SET sql = replace(sql, 'COLLATE unicase', '') WHERE sql LIKE '%unicase%';
    PRAGMA writable_schema = RESET`);
  // Anki makes no views, and one in the place of a table could run for ever.
  if (database.selectArrays("SELECT 1 FROM sqlite_schema WHERE sql LIKE 'CREATE VIEW%'").length > 0) {
    throw new PackageReadError('damagedPackage');
  }
  return database;
}

interface LegacyNoteType {
  readonly name: string;
  readonly type: number;
  readonly css?: string;
  readonly flds: readonly { readonly name: string }[];
  readonly tmpls: readonly { readonly name: string; readonly qfmt: string; readonly afmt: string }[];
}

const legacyNoteTypes = (models: SqlValue | undefined): AnkiCollection['noteTypes'] =>
  new Map(
    Object.entries(jsonOf(models) as Record<string, LegacyNoteType>).map(([id, { name, type, css, flds, tmpls }]) => [
      Number(id),
      {
        name: textOf(name),
        isCloze: type === 1,
        css: textOf(css),
        fields: flds.map((field) => textOf(field.name)),
        templates: tmpls.map((each) => ({
          name: textOf(each.name),
          front: textOf(each.qfmt),
          back: textOf(each.afmt),
        })),
      },
    ]),
  );

function noteTypesIn(rows: (sql: string) => readonly SqlValue[][]): AnkiCollection['noteTypes'] {
  const configOf = (value: SqlValue | undefined): ReturnType<typeof parseProtobufFields> =>
    parseProtobufFields(value instanceof Uint8Array ? value : new Uint8Array());
  return new Map(
    rows('SELECT id, name, config FROM notetypes').map(([id, name, config]): [number, NoteType] => {
      const partsIn = (table: string): readonly SqlValue[][] =>
        rows(
          `SELECT name, config FROM ${table} WHERE ntid = ${typeof id === 'bigint' ? id : numberOf(id)} ORDER BY ord`,
        );
      const templates = partsIn('templates').map(([title, formats]) => ({
        name: textOf(title),
        front: getStringField(configOf(formats), 1),
        back: getStringField(configOf(formats), 2),
      }));
      const fields = partsIn('fields').map(([title]) => textOf(title));
      const isCloze = getNumberField(configOf(config), 1) === 1;
      const css = getStringField(configOf(config), 3);
      return [numberOf(id), { name: textOf(name), isCloze, css, fields, templates }];
    }),
  );
}

function* notesIn(database: Database, decks: ReadonlySet<number>): Generator<PackageNote> {
  // Some tools that write packages leave out columns that they do not need.
  const column = (table: string, name: string): string =>
    database.selectValues(`SELECT name FROM pragma_table_info('${table}')`).includes(name) ? name : '0';
  const isCramming = `${column('revlog', 'type')} = 3 AND ${column('revlog', 'factor')} = 0`;
  // A review with the ease 0 is a change by hand, and one of the type 3 without a factor is cramming.
  const lastReviews = new Map(
    database
      .selectArrays(`SELECT cid, max(id) FROM revlog WHERE ease > 0 AND NOT (${isCramming}) GROUP BY cid`)
      .map(([card, at]) => [card, numberOf(at)]),
  );
  // A change by hand without a factor resets the card. A card that came without its log still counts its reviews.
  const lastReset = `max(iif(${column('revlog', 'type')} = 4 AND ${column('revlog', 'factor')} = 0, id, 0))`;
  const movedByHand = new Set(
    database.selectValues(`SELECT cid FROM revlog GROUP BY cid HAVING min(ease) = 0 AND (
      ${lastReset} > max(iif(ease > 0, id, 0))
      OR (max(ease) = 0 AND cid IN (SELECT id FROM cards WHERE ${column('cards', 'reps')} = 0)))`),
  );
  const cardsByNote = new Map<SqlValue | undefined, AnkiCard[]>();
  const sql = `SELECT id, nid, data, ord, ${DECK}, ${DUE}, type, queue, ivl, factor, ${column('cards', 'flags')} FROM cards
    ORDER BY iif(type, 0, ${DUE}), nid, ord`;
  for (const [id, note, data, ...numbers] of database.selectArrays(sql)) {
    const [ord = 0, deck = 0, due = 0, type = 0, queue = 0, intervalDays = 0, factor = 0, flags = 0] =
      numbers.map(numberOf);
    const cards = cardsByNote.get(note) ?? [];
    cardsByNote.set(note, cards);
    const lastReviewAt = lastReviews.get(id) ?? 0;
    cards.push({
      id: numberOf(id),
      flag: flags & 7,
      ord,
      deck,
      due,
      type,
      intervalDays,
      factor,
      lastReviewAt,
      isOnlyMovedByHand: movedByHand.has(id ?? null),
      isSuspended: queue === -1,
      data: textOf(data),
    });
  }
  const statement = database.prepare('SELECT guid, mid, tags, flds FROM notes WHERE id = ?');
  for (const [id, cards] of cardsByNote) {
    if (!cards.some(({ deck }) => decks.has(deck))) continue;
    // A card whose note is missing gets a note without a type, so that the preview names it.
    const isFound = statement
      .reset()
      .bind([id ?? null])
      .step();
    const [guid, type = -1, tags, fields] = isFound ? statement.get([]) : [];
    cards.sort((one, other) => one.ord - other.ord);
    yield { guid: textOf(guid), type: numberOf(type), tags: textOf(tags), fields: textOf(fields).split('\x1f'), cards };
  }
}

// SQLite lets any column hold any kind of value, and the tools that write packages make use of that.
const numberOf = (value: SqlValue | undefined): number => (Number.isFinite(Number(value)) ? Number(value) : 0);
const textOf = (value: SqlValue | undefined): string =>
  (typeof value === 'object' && value !== null ? new TextDecoder().decode(value) : String(value ?? '')).replaceAll(
    '\0',
    '',
  );
const jsonOf = (value: SqlValue | undefined): unknown => JSON.parse(textOf(value) || '{}');
