/**
 * A file with a fault is checked all the same, with gaps where it could not be read. This decides which issues may only
 * follow from those gaps. They are held back until the gaps are mended, so that each issue names a fault of its own.
 */
import type { ContentIssue } from './issue.ts';
import { isWithinPath } from './json-path.ts';
import { MISSING_TEXT_PLACEHOLDER, type ParseGap } from './parse/salvage.ts';

export interface FileParseGap extends ParseGap {
  readonly file: string;
}

/**
 * What a rule has to read for one of its issues: a single `value`, a `picture`, an `entry` such as a step or a card, or
 * the whole `course`. With `names`, it also looks up ids in other entries and files.
 */
export type RuleScope = 'value' | 'value and names' | 'picture' | 'entry' | 'entry and names' | 'course';

/** The issues that `find` would also have found if the gaps were mended. */
export function findReliableIssues(
  find: () => readonly ContentIssue[],
  reach: RuleScope,
  gaps: readonly FileParseGap[],
): readonly ContentIssue[] {
  if (gaps.length === 0) return find();
  if (reach === 'course' && !gaps.every(isInPicture)) return [];
  if (reach.endsWith('names') && gaps.some(losesNames)) return [];
  const isInDoubt = ({ file, path, reason }: ContentIssue): boolean =>
    reason.includes(MISSING_TEXT_PLACEHOLDER) || gaps.some((gap) => gap.file === file && touches(gap, path, reach));
  return (tryDespiteParseGaps(find) ?? []).filter((issue) => !isInDoubt(issue));
}

/** The rules rely on the schemas, so one may throw at a gap. It has its turn when the fault behind the gap is mended. */
export function tryDespiteParseGaps<Value>(compute: () => Value): Value | undefined {
  try {
    return compute();
  } catch {
    return undefined;
  }
}

function touches(gap: ParseGap, path: string, reach: RuleScope): boolean {
  if (isWithinPath(path, gap.path)) return true;
  if (reach === 'picture') return preventsPictureLayout(gap) && isWithinPath(path, entryOf(gap));
  if (!reach.startsWith('entry') || isInPicture(gap) || isProse(gap)) return false;
  return isWithinPath(path, entryOf(gap)) || isWithinPath(gap.path, path);
}

/** Such as `steps[3]`, or a key at the top of the file. */
const entryOf = ({ path }: ParseGap): string => /^\w*(\[\d+\])?/.exec(path)?.[0] ?? '';

const isInPicture = ({ path }: ParseGap): boolean => /\.(picture|after)\b/.test(path);

/** The texts from which no rule draws conclusions, unlike ids, the texts of options or the prompts of cards and twins. */
const PROSE_KEY = /\b(why|title|caption|meaning|label|name|note|missed|ask\.prompt|(steps|blocks)\[\d+\]\.text)$/;

const isProse = ({ path, lost }: ParseGap): boolean => lost === 'text' && PROSE_KEY.test(path);

/** A picture can still be laid out without a label or a state, but not without its parts or the changes of its action. */
export const preventsPictureLayout = (gap: ParseGap): boolean =>
  isInPicture(gap)
    ? gap.lost === 'parts' || /\.(id|basedOn)$/.test(gap.path)
    : gap.lost === 'parts' && /^steps\[\d+\](\.ask(\.\w+(\[\d+\])?)?)?$/.test(gap.path);

/** The keys that give something an id, a place in the course, or parts that have ids. */
const NAMING_KEY =
  /\b(id|module|concept|paragraph|teaches|isKey|replaces|steps|blocks|atWork|screens|cards|items|concepts|explanation|questions|sources|facts|objectives|covers|sections|deeper|modules|hues|tombstones|diagram(\.\w+)?)(\[\d+\])?$/;

const losesNames = ({ path, lost }: ParseGap): boolean =>
  (lost === 'parts' && /^[\w-]*$/.test(path)) ||
  (NAMING_KEY.test(path) && !/\.(picture|after|ask|options)\b/.test(path));
