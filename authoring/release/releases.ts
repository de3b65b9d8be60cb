/**
 * Learners' progress is stored under the ids of sections, cards and the like. The ledger records which ids were released,
 * so that a later edit cannot silently give one of them another meaning.
 */
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt, issueIf } from '../issue.ts';
import type { Ledger, ReleasedKind } from '#content/ledger.ts';
import { compareRevisions, getMajorRevision, getRevision } from '#content/revision.ts';
import { getValueAtPath } from '../json-path.ts';
import { computeReleaseDigest, isLegacyDigest, computeLegacyDigest } from './digests.ts';

export interface VersionedContent {
  readonly id: string;
  readonly rev?: string | undefined;
  readonly revReason?: string | undefined;
}

interface Released extends Located<VersionedContent> {
  readonly kind: ReleasedKind;
  /** What the author wrote, before the build added anything to it. */
  readonly written: object;
  readonly digest: string;
}

interface WrittenQuestion extends VersionedContent {
  readonly twin?: object;
}

/**
 * The ledger for the current course. Ids that were released earlier stay in it, so that nobody can use them for
 * something else.
 */
export function buildNextLedger(course: Course): Ledger {
  const now = releasable(course).map(
    ({ kind, value, digest }) => [value.id, { kind, rev: getRevision(value), digest }] as const,
  );
  const all = [...Object.entries(course.ledger.value).filter(([id]) => !now.some(([other]) => other === id)), ...now];
  return Object.fromEntries(all.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

/** Learners' progress is stored under these ids. So an edit must raise the revision, and an id with a tombstone must not be used again. */
export function checkRevisions(course: Course): readonly ContentIssue[] {
  const tombstones = tombstonesOf(course);
  return releasable(course).flatMap((thing) => thingIssues(thing, course.ledger.value, tombstones));
}

/** A released id that is removed needs a tombstone. */
export function checkRemovedIds(course: Course): readonly ContentIssue[] {
  const known = new Set([...tombstonesOf(course), ...releasable(course).map((each) => each.value.id)]);
  return Object.entries(course.ledger.value)
    .filter(([id]) => !known.has(id))
    .map(([id, { kind }]) =>
      issueAt(course.ledger, '', `the ${kind} ${id} was released and is gone; it needs a tombstone`),
    );
}

const tombstonesOf = (course: Course): ReadonlySet<string> => new Set(course.tombstones.map((each) => each.value.id));

function thingIssues(thing: Released, ledger: Ledger, tombstones: ReadonlySet<string>): readonly ContentIssue[] {
  const { value, kind } = thing;
  const revision = getRevision(value);
  const reasons: string[] = [];
  if (tombstones.has(value.id)) reasons.push(`the id ${value.id} has a tombstone and must not be used again`);
  if (getMajorRevision(value) > 1 && value.revReason === undefined) {
    reasons.push(`revision ${revision} starts the ${kind} again, so revReason must say why`);
  }
  const before = ledger[value.id];
  if (before !== undefined) {
    const order = compareRevisions(revision, before.rev);
    if (before.kind !== kind) reasons.push(`the id ${value.id} was released as a ${before.kind}`);
    if (order < 0) reasons.push(`revision ${revision} is below ${before.rev}, which was released`);
    if (isEditedUnmarked(thing, ledger)) {
      reasons.push(`it was edited since revision ${before.rev} was released; ${adviceOnEdit(thing)}`);
    }
  }
  return reasons.map((reason) => issueAt(thing, 'rev', reason));
}

/** The digest cannot tell a new wording from a new answer, so the author has to. */
function adviceOnEdit({ kind, value }: Released): string {
  const minor = 'raise rev, or let npm run content:release do it';
  if (kind === 'item') {
    return `if its facts or its answer have changed, give it a new id and the old id a tombstone, and otherwise ${minor}`;
  }
  if (kind === 'card') {
    return `if its fact has changed, set rev to ${getMajorRevision(value) + 1}.0 with a revReason, so that it is learnt again, and otherwise ${minor}`;
  }
  return minor;
}

/** What was edited since the last release and still has the released revision. */
export const findUnversionedEdits = (course: Course): readonly Located<VersionedContent>[] =>
  releasable(course).filter((thing) => isEditedUnmarked(thing, course.ledger.value));

function isEditedUnmarked(thing: Released, ledger: Ledger): boolean {
  const released = releasedDigest(thing, ledger);
  return released !== undefined && !isLegacyDigest(released) && released !== thing.digest;
}

/** A digest of the old kind also changes with the simulator, so a mismatch does not prove that anybody edited the thing. */
export const findLegacyDigestWarnings = (course: Course): readonly ContentIssue[] =>
  releasable(course).flatMap((thing) => {
    const released = releasedDigest(thing, course.ledger.value);
    if (released === undefined || !isLegacyDigest(released)) return [];
    // The release that wrote the digest did not convert what is an earlier format today.
    const isSame = [thing.value, thing.written].some((form) => computeLegacyDigest(form) === released);
    const reason =
      'it differs from its digest of an earlier release, perhaps only because Quorum has changed; raise rev if you have edited it, and npm run content:release renews the digest';
    return issueIf(!isSame, thing, 'rev', reason);
  });

/** The digest in the ledger, if the thing still has the revision that was released. */
function releasedDigest({ value, kind }: Released, ledger: Ledger): string | undefined {
  const before = ledger[value.id];
  return before?.kind === kind && compareRevisions(getRevision(value), before.rev) === 0 ? before.digest : undefined;
}

/** A thing stays the same object for as long as its file is unchanged, so its digest is computed only once. */
const digests = new WeakMap<Located<VersionedContent>, string>();

function releasable(course: Course): readonly Released[] {
  const writtenAt = ({ file, path }: Located<VersionedContent>) =>
    getValueAtPath(course.writtenFiles.get(file), path) as object;
  const as = (kind: ReleasedKind, things: readonly Located<VersionedContent>[], writtenOf = writtenAt) =>
    things.map((thing): Released => {
      const written = writtenOf(thing);
      const digest = digests.get(thing) ?? computeReleaseDigest(kind, written);
      digests.set(thing, digest);
      return { ...thing, kind, written, digest };
    });
  // A twin has a revision of its own, and takes whatever it does not say itself from the question in which it stands.
  const writtenItem = (item: Located<VersionedContent>): object => {
    const path = item.path.replace(/\.twin$/, '');
    const { twin, rev: _rev, revReason: _reason, ...question } = writtenAt({ ...item, path }) as WrittenQuestion;
    return path === item.path ? question : { ...twin, question };
  };
  return [
    ...as('section', allSections(course)),
    ...as('card', allCards(course)),
    ...as('item', allItems(course), writtenItem),
    ...as('concept', course.concepts),
    ...as('question', course.questions),
    ...as('puzzle', course.puzzles),
  ];
}
