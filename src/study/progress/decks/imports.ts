/**
 * Works out the learner's imports and the texts that each of them holds. Several imports may hold one text. Older
 * releases record no imports, so theirs are found by the labels on their cards.
 */
import { computeChecksum } from '#base/checksum.ts';
import type { Instant } from '#study/scheduling/study-day.ts';
import type { EventBody } from '#study/progress/log/event.ts';
import type { ImportsRow } from '#study/progress/projections/rows.ts';
import { splitIntoEventBatches } from '#study/progress/writing/writing-edits.ts';
import { IMPORT_FIELD, hasWritingContent, type TextVersion, type WritingRow } from '#study/progress/writing/writing.ts';

export interface DeckImport {
  readonly id: string;
  /** The name and time of its latest file, as in "team.csv, 2026-03-01 09:30". */
  readonly label: string;
  /** The stored names of its deck, oldest first. It has several if two devices named it before they synced. */
  readonly names: ImportsRow['names'];
  /** The keys of its texts, including the deleted ones. */
  readonly keys: ReadonlySet<string>;
  /** Whether it is made of several unrecorded imports, which only have the name of their file in common. */
  readonly isJoined: boolean;
  /** Lower for an import that was first made earlier. An update doesn't change it. */
  readonly order: number;
}

export const emptyImportsRow: ImportsRow = { changes: [], pairings: [], names: [] };

/** The name of an import that has no file. */
export const PASTED_IMPORT_NAME = 'Pasted rows';

/** The version of the edits that undo an import. */
export const toUndoVersion = (version: string): string => `${version}-undone`;

export const formatImportLabel = (name: string, { at, offset }: Instant): string =>
  // oxlint-disable-next-line no-restricted-globals -- This converts a given time and does not read the clock.
  `${name.slice(0, 60)}, ${new Date(at + offset * 60_000).toISOString().slice(0, 16).replace('T', ' ')}`;

const TIME_IN_LABEL = /, (\d{4}-\d\d-\d\d \d\d:\d\d)$/;
export const parseImportLabelName = (label: string): string => label.replace(TIME_IN_LABEL, '');
export const parseImportLabelTime = (label: string): string => TIME_IN_LABEL.exec(label)?.[1] ?? '';

/** The label that a text got from the import that added it. A text that was written by hand has none. */
export const findImportLabel = ({ versions }: WritingRow): TextVersion | undefined =>
  versions.findLast(({ field, text }) => field === IMPORT_FIELD && text !== '');

interface GrowingImport {
  label: string;
  readonly keys: Set<string>;
  readonly unrecordedVersions: Set<string>;
}

/** The import with the latest file comes first. */
export function buildDeckImports(writings: readonly WritingRow[], row: ImportsRow): readonly DeckImport[] {
  const { changes } = row;
  const found = new Map<string, GrowingImport>();
  const importWith = (id: string, label: string): GrowingImport => {
    const known = found.get(id) ?? { label, keys: new Set(), unrecordedVersions: new Set() };
    found.set(id, known);
    if (label !== known.label && parseImportLabelTime(label) >= parseImportLabelTime(known.label)) known.label = label;
    return known;
  };
  const recorded = new Set(changes.map(({ version }) => version));
  for (const writing of writings) {
    const label = findImportLabel(writing);
    if (label === undefined || recorded.has(label.version)) continue;
    const name = parseImportLabelName(label.text);
    const { keys, unrecordedVersions } = importWith(
      computeChecksum(name === PASTED_IMPORT_NAME ? label.version : name),
      label.text,
    );
    keys.add(writing.key);
    unrecordedVersions.add(label.version);
  }
  for (const change of changes) {
    const { keys } = importWith(change.import, change.label);
    for (const key of change.holds) keys.add(key);
    for (const key of change.releases) keys.delete(key);
  }
  return Array.from(found, ([id, { label, keys, unrecordedVersions }], order) => ({
    id,
    label,
    names: listCurrentDeckNames(id, row),
    keys,
    isJoined: unrecordedVersions.size > 1,
    order,
  }))
    .filter(({ keys }) => keys.size > 0)
    .reverse()
    .sort((one, other) => parseImportLabelTime(other.label).localeCompare(parseImportLabelTime(one.label)));
}

/** The names of an import that no other name has replaced. */
export function listCurrentDeckNames(id: string, { names }: ImportsRow): DeckImport['names'] {
  const own = names.filter((each) => each.import === id);
  const replaced = new Set(own.flatMap(({ replaces }) => replaces));
  return own.filter(({ version }) => !replaced.has(version));
}

/** An import whose cards are all deleted has no deck. */
export function selectImportsWithCards(
  imports: readonly DeckImport[],
  writings: readonly WritingRow[],
): readonly DeckImport[] {
  const present = new Set(writings.filter(hasWritingContent).map(({ key }) => key));
  return imports.filter(({ keys }) => [...keys].some((key) => present.has(key)));
}

/** The keys of the texts that no other import holds. */
export function listExclusiveImportKeys(own: DeckImport, all: readonly DeckImport[]): readonly string[] {
  const others = all.filter(({ id }) => id !== own.id);
  return [...own.keys].filter((key) => !others.some(({ keys }) => keys.has(key)));
}

/** The events by which an import comes to hold these texts, or lets go of them. */
export function buildImportChangedEvents(
  { id, label }: Pick<DeckImport, 'id' | 'label'>,
  version: string,
  how: 'holds' | 'releases',
  keys: readonly string[],
): readonly EventBody[] {
  // An update that brings no new text still gives the import its label.
  const batches = keys.length > 0 ? splitIntoEventBatches(keys) : [[]];
  return batches.map((batch) => ({
    kind: 'importChanged',
    version,
    import: id,
    label,
    holds: how === 'holds' ? batch : [],
    releases: how === 'releases' ? batch : [],
  }));
}
