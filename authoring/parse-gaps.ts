/**
 * A file with parse errors is still linted, with gaps where its values couldn't be read. This module decides which lint
 * issues might only be side effects of those gaps. Those issues are suppressed until the parse errors are fixed, so
 * that each reported issue is a separate mistake.
 */
import type { ContentIssue } from './issue.ts';
import { isWithinPath } from './json-path.ts';
import { MISSING_TEXT_PLACEHOLDER, type ParseGap } from './parse/salvage.ts';

export interface FileParseGap extends ParseGap {
  readonly file: string;
}

/**
 * How much a rule has to read to produce one issue: a single `value`, a `picture`, an `entry` such as a step or a card,
 * a `file`, or the whole `course`. `and names` means that it also looks up IDs in other entries and files.
 */
export type RuleScope = 'value' | 'value and names' | 'picture' | 'entry' | 'entry and names' | 'file' | 'course';

/**
 * Runs `findIssues`, and drops any issue that a gap might have caused. If the gaps could affect all of a rule's issues,
 * or make it throw, the result is empty.
 */
export function findReliableIssues(
  findIssues: () => readonly ContentIssue[],
  scope: RuleScope,
  gaps: readonly FileParseGap[],
): readonly ContentIssue[] {
  if (gaps.length === 0) return findIssues();
  if (scope === 'course' && !gaps.every(isInPicture)) return [];
  if (scope.endsWith('names') && gaps.some(couldHideIds)) return [];
  const isUnreliable = ({ file, path, reason }: ContentIssue): boolean =>
    reason.includes(MISSING_TEXT_PLACEHOLDER) || gaps.some((gap) => gap.file === file && couldAffect(gap, path, scope));
  return (tryDespiteParseGaps(findIssues) ?? []).filter((issue) => !isUnreliable(issue));
}

/**
 * Returns `undefined` if `compute` throws. Rules assume that the content matches its schema, so a gap can make one
 * throw. That rule gets to run once the parse error is fixed.
 */
export function tryDespiteParseGaps<Value>(compute: () => Value): Value | undefined {
  try {
    return compute();
  } catch {
    return undefined;
  }
}

/** Whether the gap could have caused an issue at `issuePath` in the same file, for a rule with this scope. */
function couldAffect(gap: ParseGap, issuePath: string, scope: RuleScope): boolean {
  if (isWithinPath(issuePath, gap.path)) return true;
  if (scope === 'picture') return preventsPictureLayout(gap) && isWithinPath(issuePath, getEntryPath(gap));
  if (scope === 'file') return !isInPicture(gap) && !isProse(gap);
  // A gap elsewhere in the entry only affects rules that read the whole entry, and only if it isn't in a picture or
  // prose.
  if (!scope.startsWith('entry') || isInPicture(gap) || isProse(gap)) return false;
  return isWithinPath(issuePath, getEntryPath(gap)) || isWithinPath(gap.path, issuePath);
}

/** Returns the path of the entry that contains the gap, such as `steps[3]` or a top-level key. */
const getEntryPath = ({ path }: ParseGap): string => /^\w*(\[\d+\])?/.exec(path)?.[0] ?? '';

/** A step's `after` counts too, because it's a change to the picture. */
const isInPicture = ({ path }: ParseGap): boolean => /(^|\.)(picture|after)\b/.test(path);

/**
 * Matches the paths of text that's only displayed. Rules do depend on IDs, option text, and the prompts of cards and
 * twins.
 */
const PROSE_KEY_PATTERN =
  /\b(why|title|caption|meaning|label|name|note|missed|ask\.prompt|(steps|blocks)\[\d+\]\.text)$/;

const isProse = ({ path, lost }: ParseGap): boolean => lost === 'text' && PROSE_KEY_PATTERN.test(path);

/**
 * Whether the gap loses something that a picture's layout needs: its parts, an ID or `basedOn`, or the step's action
 * (`ask`), which can change the picture. A lost label or state doesn't matter.
 */
export const preventsPictureLayout = (gap: ParseGap): boolean =>
  isInPicture(gap)
    ? gap.lost === 'parts' || /\.(id|basedOn)$/.test(gap.path)
    : gap.lost === 'parts' && /^steps\[\d+\](\.ask(\.\w+(\[\d+\])?)?)?$/.test(gap.path);

/** Matches the keys that give something an ID or a position in the course, or that contain parts with IDs. */
const ID_KEY_PATTERN =
  /\b(id|module|concept|paragraph|teaches|isKey|replaces|steps|blocks|atWork|screens|cards|items|concepts|explanation|questions|sources|facts|objectives|covers|sections|deeper|modules|hues|tombstones|diagram(\.\w+)?)(\[\d+\])?$/;

/**
 * Whether the gap might hide an ID that other content refers to. That includes losing a whole file or top-level list.
 */
const couldHideIds = ({ path, lost }: ParseGap): boolean =>
  (lost === 'parts' && /^[\w-]*$/.test(path)) ||
  (ID_KEY_PATTERN.test(path) && !/\.(picture|after|ask|options)\b/.test(path));
