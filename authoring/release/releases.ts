/**
 * Learners' progress is stored under the IDs of sections, cards and other content. The ledger (`released.json`) records
 * which IDs have been released, so that a later edit can't silently change what one of them means.
 */
import { allCaseDesigns } from '../cases.ts';
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt } from '../issue.ts';
import type { Ledger, ReleasedKind } from '#content/ledger.ts';
import { compareRevisions, getMajorRevision, getRevision } from '#content/revision.ts';
import { getValueAtPath } from '../json-path.ts';
import { computeReleaseDigest } from './digests.ts';

export interface VersionedContent {
  readonly id: string;
  /** The revision, as `<major>.<minor>`. */
  readonly rev?: string | undefined;
  /** Why the major revision was raised. It's required from revision 2.0 onwards. */
  readonly revReason?: string | undefined;
}

interface ReleasableEntry extends Located<VersionedContent> {
  readonly kind: ReleasedKind;
  readonly digest: string;
}

interface ItemJson extends VersionedContent {
  readonly $schema?: string;
  readonly twin?: object;
}

/**
 * Builds the ledger for the current course. Previously released IDs stay in it, so that they can't be reused for
 * something else.
 */
export function buildNextLedger(course: Course): Ledger {
  const currentEntries = listReleasableEntries(course).map(
    ({ kind, value, digest }) => [value.id, { kind, rev: getRevision(value), digest }] as const,
  );
  const allEntries = [
    ...Object.entries(course.ledger.value).filter(([id]) => !currentEntries.some(([currentId]) => currentId === id)),
    ...currentEntries,
  ];
  return Object.fromEntries(allEntries.toSorted(([a], [b]) => (a < b ? -1 : 1)));
}

/**
 * Checks each entry against the ledger: an edit must raise its revision, a new major revision needs a reason, and its
 * ID mustn't have a tombstone (the record of a removed ID) or have been released as another kind.
 */
export function checkRevisions(course: Course): readonly ContentIssue[] {
  const tombstoneIds = getTombstoneIds(course);
  return listReleasableEntries(course).flatMap((entry) => checkEntryRevision(entry, course.ledger.value, tombstoneIds));
}

/** Checks that every released ID that has been removed has a tombstone. */
export function checkRemovedIds(course: Course): readonly ContentIssue[] {
  const existingIds = new Set([
    ...getTombstoneIds(course),
    ...listReleasableEntries(course).map((entry) => entry.value.id),
  ]);
  return Object.entries(course.ledger.value)
    .filter(([id]) => !existingIds.has(id))
    .map(([id, { kind }]) =>
      issueAt(course.ledger, '', `the ${kind} ${id} was released and is gone; it needs a tombstone`),
    );
}

export function checkTombstoneConcepts({ tombstones, concepts }: Course): readonly ContentIssue[] {
  const keyConceptIds = concepts.flatMap(({ value }) => (value.isKey ? value.id : []));
  return tombstones
    .filter(({ value: { keyConcept } }) => keyConcept !== undefined && !keyConceptIds.includes(keyConcept))
    .map((tombstone) => issueAt(tombstone, 'keyConcept', `there is no key concept ${tombstone.value.keyConcept}`));
}

const getTombstoneIds = (course: Course): ReadonlySet<string> =>
  new Set(course.tombstones.map((tombstone) => tombstone.value.id));

function checkEntryRevision(
  entry: ReleasableEntry,
  ledger: Ledger,
  tombstoneIds: ReadonlySet<string>,
): readonly ContentIssue[] {
  const { value, kind } = entry;
  const revision = getRevision(value);
  const reasons: string[] = [];
  if (tombstoneIds.has(value.id)) reasons.push(`the id ${value.id} has a tombstone and must not be used again`);
  if (getMajorRevision(value) > 1 && value.revReason === undefined) {
    reasons.push(`revision ${revision} starts the ${kind} again, so revReason must say why`);
  }
  const ledgerEntry = ledger[value.id];
  if (ledgerEntry !== undefined) {
    const revisionOrder = compareRevisions(revision, ledgerEntry.rev);
    if (ledgerEntry.kind !== kind) reasons.push(`the id ${value.id} was released as a ${ledgerEntry.kind}`);
    if (revisionOrder < 0) reasons.push(`revision ${revision} is below ${ledgerEntry.rev}, which was released`);
    if (isEditedWithoutNewRevision(entry, ledger)) {
      reasons.push(`it was edited since revision ${ledgerEntry.rev} was released; ${getEditAdvice(entry)}`);
    }
  }
  return reasons.map((reason) => issueAt(entry, 'rev', reason));
}

/** A digest can't tell a rewording from a different answer, so the author has to decide which it is. */
function getEditAdvice({ kind }: ReleasableEntry): string {
  const minorEditAdvice = 'raise rev, or let npm run content:release do it';
  if (kind === 'item') {
    return `if its facts or its answer have changed, give it a new id and the old id a tombstone, and otherwise ${minorEditAdvice}`;
  }
  if (kind === 'card') {
    return `if the old answer is no longer right, give it a new id and the old id a tombstone, and otherwise ${minorEditAdvice}`;
  }
  return minorEditAdvice;
}

/** Returns the entries that have been edited since the last release without a change to their revision. */
export const findUnversionedEdits = (course: Course): readonly Located<VersionedContent>[] =>
  listReleasableEntries(course).filter((entry) => isEditedWithoutNewRevision(entry, course.ledger.value));

function isEditedWithoutNewRevision(entry: ReleasableEntry, ledger: Ledger): boolean {
  const releasedDigest = findReleasedDigest(entry, ledger);
  return releasedDigest !== undefined && releasedDigest !== entry.digest;
}

/** Returns the digest in the ledger, as long as the entry still has its released kind and revision. */
function findReleasedDigest({ value, kind }: ReleasableEntry, ledger: Ledger): string | undefined {
  const ledgerEntry = ledger[value.id];
  return ledgerEntry?.kind === kind && compareRevisions(getRevision(value), ledgerEntry.rev) === 0
    ? ledgerEntry.digest
    : undefined;
}

/** An entry is the same object for as long as its file is unchanged, so its digest only has to be computed once. */
const digestCache = new WeakMap<Located<VersionedContent>, string>();

function listReleasableEntries(course: Course): readonly ReleasableEntry[] {
  const getSource = ({ file, path }: Located<VersionedContent>) =>
    getValueAtPath(course.writtenFiles.get(file), path) as object;
  const toEntries = (kind: ReleasedKind, entries: readonly Located<VersionedContent>[], readSource = getSource) =>
    entries.map((entry): ReleasableEntry => {
      const digest = digestCache.get(entry) ?? computeReleaseDigest(kind, readSource(entry));
      digestCache.set(entry, digest);
      return { ...entry, kind, digest };
    });
  // A twin has its own revision, but it inherits the fields that it doesn't set from the original question. So the
  // twin's digest covers both, while the original's digest excludes the twin.
  const getItemSource = (item: Located<VersionedContent>): object => {
    const path = item.path.replace(/(^|\.)twin$/, '');
    const source = getSource({ ...item, path }) as ItemJson;
    const { $schema: _schema, twin, rev: _rev, revReason: _reason, ...question } = source;
    return path === item.path ? question : { ...twin, question };
  };
  return [
    ...toEntries('section', allSections(course)),
    ...toEntries('card', allCards(course)),
    ...toEntries('item', allItems(course), getItemSource),
    // A case is stored in attempts like any other item, so the same rules protect its ID.
    ...toEntries('item', allCaseDesigns(course), getItemSource),
    ...toEntries('concept', course.concepts),
    ...toEntries('question', course.questions),
    ...toEntries('puzzle', course.puzzles),
  ];
}
