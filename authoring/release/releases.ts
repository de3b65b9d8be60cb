/**
 * Learners' progress is stored under the ids of sections, cards and the like. The ledger records which ids were released,
 * so that a later edit cannot silently give one of them another meaning.
 */
import { hashText } from '#base/random.ts';
import { allCards, allItems, allSections, type Course } from '../course.ts';
import { type ContentIssue, type Located, issueAt } from '../issue.ts';
import type { Ledger, ReleasedKind } from '#content/ledger.ts';
import { compareRevisions, majorOf, revisionOf } from '#content/revision.ts';
import { canonicalJson } from '#simulator/digest.ts';

export interface Revised {
  readonly id: string;
  readonly rev?: string | undefined;
  readonly revReason?: string | undefined;
}

interface Released extends Located<Revised> {
  readonly kind: ReleasedKind;
}

/**
 * The ledger for the current course. Ids that were released earlier stay in it, so that nobody can use them for
 * something else.
 */
export function nextLedger(course: Course): Ledger {
  const now = releasable(course).map(
    ({ kind, value }) => [value.id, { kind, rev: revisionOf(value), digest: digestOf(value) }] as const,
  );
  const all = [...Object.entries(course.ledger.value).filter(([id]) => !now.some(([other]) => other === id)), ...now];
  return Object.fromEntries(all.toSorted(([one], [other]) => (one < other ? -1 : 1)));
}

/**
 * Learners' progress is stored under these ids. So an edit must raise the revision, a removed id needs a tombstone, and
 * an id with a tombstone must not be used again.
 */
export function releaseIssues(course: Course): readonly ContentIssue[] {
  const things = releasable(course);
  const tombstones = new Set(course.tombstones.map((each) => each.value.id));
  const alive = new Set(things.map((each) => each.value.id));
  const deleted = Object.entries(course.ledger.value).filter(([id]) => !alive.has(id) && !tombstones.has(id));
  return [
    ...things.flatMap((thing) => thingIssues(thing, course.ledger.value, tombstones)),
    ...deleted.map(([id, { kind }]) =>
      issueAt(course.ledger, '', `the ${kind} ${id} was released and is gone; it needs a tombstone`),
    ),
  ];
}

function thingIssues(thing: Released, ledger: Ledger, tombstones: ReadonlySet<string>): readonly ContentIssue[] {
  const { value, kind } = thing;
  const revision = revisionOf(value);
  const reasons: string[] = [];
  if (tombstones.has(value.id)) reasons.push(`the id ${value.id} has a tombstone and must not be used again`);
  if (majorOf(value) > 1 && value.revReason === undefined)
    reasons.push(`revision ${revision} starts the ${kind} again, so revReason must say why`);
  const before = ledger[value.id];
  if (before !== undefined) {
    const order = compareRevisions(revision, before.rev);
    if (before.kind !== kind) reasons.push(`the id ${value.id} was released as a ${before.kind}`);
    if (order < 0) reasons.push(`revision ${revision} is below ${before.rev}, which was released`);
    if (isEditedUnmarked(thing, ledger))
      reasons.push(
        `it was edited since revision ${before.rev} was released; raise rev, or let npm run content:release do it`,
      );
  }
  return reasons.map((reason) => issueAt(thing, 'rev', reason));
}

/** What was edited since the last release and still has the released revision. */
export const unmarkedEdits = (course: Course): readonly Located<Revised>[] =>
  releasable(course).filter((thing) => isEditedUnmarked(thing, course.ledger.value));

function isEditedUnmarked({ value, kind }: Released, ledger: Ledger): boolean {
  const before = ledger[value.id];
  return (
    before?.kind === kind && compareRevisions(revisionOf(value), before.rev) === 0 && before.digest !== digestOf(value)
  );
}

function releasable(course: Course): readonly Released[] {
  const as = (kind: ReleasedKind, things: readonly Located<Revised>[]) =>
    things.map((thing): Released => ({ ...thing, kind }));
  return [
    ...as('section', allSections(course)),
    ...as('card', allCards(course)),
    ...as('item', allItems(course)),
    ...as('concept', course.concepts),
    ...as('question', course.questions),
    ...as('puzzle', course.puzzles),
  ];
}

/**
 * A digest of everything except the revision and the results of searches. The order of the keys makes no difference.
 */
export function digestOf(thing: Revised): string {
  const { rev: _rev, revReason: _reason, ...rest } = thing;
  const text = canonicalJson(JSON.parse(JSON.stringify(rest, withoutGenerated)));
  return [text, `${text}${text.length}`].map((each) => hashText(each).toString(16).padStart(8, '0')).join('');
}

const withoutGenerated = (key: string, value: unknown) => (key === '$schema' || key === 'truth' ? undefined : value);
