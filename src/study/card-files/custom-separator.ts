/** Finds a separator that the file's author made up, such as `---` or ` => `, and weighs it against the standard ones. */
import { hasBothSideNames } from './column-names.ts';
import { dropBlankCells, fractionWhere, containsCloze } from './source-rows.ts';
import { isCustomSeparator, sampleLines } from './separator.ts';

interface Candidate {
  readonly separator: string;
  /** The fraction of the lines that it splits. */
  readonly coverage: number;
  /** Where it usually stands, in characters from the start of the line. */
  readonly position: number;
}

const PUNCTUATION = /[-–—=<>:;|~#@*/\\+_%^&$→⇒⟶↔•·]+/g;
const MARKUP = /<\/?[a-z][^<>]*>|&#?\w+;|`[^`]*`|:\/\/\S*|\*\*(?=\w)[^*]*\*\*/gi;
const MOST_CANDIDATES = 8;
const NEARLY_ALL = 0.8;

/** The separators that fit the lines, the best first, so more than one means that the file is ambiguous. */
export function rankSeparators(lines: readonly string[], from: number, standard: string): readonly string[] {
  const sample = dropBlankCells(sampleLines(lines, from));
  const names = sample[0]?.split(standard) ?? [];
  if (fractionWhere(sample, containsCloze) > 0.5) return [standard];
  const [best, ...others] = candidatesIn(sample);
  if (!best) return [standard];
  if (best.separator.trim().replaceAll(standard, '') === '') {
    return [hasEmptyColumn(sample, best.separator, standard) ? standard : best.separator];
  }
  const usual = measure(sample, standard);
  const isExport =
    standard === '\t' || hasBothSideNames(names) || sample.some((line) => line.includes(`"${standard}"`));
  if (isExport && usual.coverage >= best.coverage / 2) return [standard];
  const rivals = others.filter(
    (other) => other.coverage >= NEARLY_ALL && isDistinctive(other) === isDistinctive(best) && !overlap(other, best),
  );
  const custom = [best, ...rivals].map(({ separator }) => separator);
  if (usual.coverage < NEARLY_ALL * best.coverage) return custom;
  const isProse =
    ',;'.includes(standard) && fractionWhere(sample, (line) => line.includes(`${standard} `)) > usual.coverage / 2;
  if (best.coverage < NEARLY_ALL * usual.coverage) return isProse && usual.coverage < NEARLY_ALL ? custom : [standard];
  // Sentences contain commas, dashes and colons, so the separator that comes first in a line is the likelier one.
  const comesFirst = best.position <= usual.position;
  const isLikelier = isProse
    ? (isDistinctive(best) && !/[–—]/.test(best.separator)) || comesFirst
    : [' - ', ':'].includes(standard) && comesFirst;
  if (isLikelier && !isInWords(best)) return [...custom, standard];
  return isProse || isLikelier || isDistinctive(best) ? [standard, ...custom] : [standard];
}

/** A single ASCII character, such as `=`, is often just part of the text. */
const isDistinctive = ({ separator }: Candidate): boolean => !/^[!-~]$/.test(separator.trim());

/** As in "read-only" and "TCP/IP". */
const isInWords = ({ separator }: Candidate): boolean => separator === '-' || separator === '/';

const overlap = (one: Candidate, other: Candidate): boolean =>
  one.separator.includes(other.separator.trim()) || other.separator.includes(one.separator.trim());

/** The runs of punctuation that split most lines, the best first. */
function candidatesIn(sample: readonly string[]): readonly Candidate[] {
  const lines = sample.map((line) => line.replaceAll(MARKUP, ({ length }) => 'x'.repeat(length)));
  const counts = new Map<string, number>();
  for (const line of lines) {
    for (const run of new Set(line.match(PUNCTUATION))) counts.set(run, (counts.get(run) ?? 0) + 1);
  }
  const hasGaps = lines.some(containsCloze);
  const rankOf = (candidate: Candidate): number =>
    candidate.coverage + Number(isDistinctive(candidate)) + Number(candidate.separator.includes(' ')) / 10;
  return [...counts]
    .sort((one, other) => other[1] - one[1])
    .slice(0, MOST_CANDIDATES)
    .filter(([run]) => !/^(?:[_$<]{1,2}|[:;|])$/.test(run) && !(hasGaps && run === '::'))
    .map(([run]) => {
      const spaced = measure(lines, ` ${run} `);
      const bare = measure(lines, run);
      // Without its spaces, a dash would also split "1–3", so they're kept if every line has them.
      return spaced.coverage >= bare.coverage ? spaced : bare;
    })
    .filter((candidate) => isCustomSeparator(candidate.separator) && isRegular(candidate, lines))
    .sort((one, other) => rankOf(other) - rankOf(one) || one.position - other.position);
}

/** An answer can run over several lines, so a distinctive separator may be missing from many of them. */
function isRegular(candidate: Candidate, lines: readonly string[]): boolean {
  const { separator, coverage } = candidate;
  if (!isDistinctive(candidate)) {
    const splitsOnce = fractionWhere(lines, (line) => line.split(separator).length === 2);
    return lines.length > (isInWords(candidate) ? 2 : 1) && coverage >= NEARLY_ALL && splitsOnce > 0.5;
  }
  const startsFile = measure(lines.slice(0, 2), separator).coverage > 0;
  return coverage >= NEARLY_ALL || (startsFile && coverage >= 0.3 && coverage * lines.length > 1.5);
}

function measure(lines: readonly string[], separator: string): Candidate {
  const positions = lines.flatMap((line) => {
    const at = line.indexOf(separator);
    const before = line.slice(0, Math.max(0, at));
    const after = line.slice(at + separator.length);
    const isOption = separator === '--' && before.endsWith(' ') && /^\S/.test(after);
    return before.trim() === '' || after.trim() === '' || isOption ? [] : at;
  });
  const position = positions.toSorted((one, other) => one - other)[Math.floor(positions.length / 2)] ?? Infinity;
  return { separator, coverage: positions.length / Math.max(1, lines.length), position };
}

/** In `a;;b`, the semicolons are either one separator or the two around an empty cell, which the other cells reveal. */
const hasEmptyColumn = (lines: readonly string[], run: string, standard: string): boolean =>
  lines.some((line) => line.includes(standard) && !line.includes(run)) ||
  fractionWhere(lines, (line) => line.replaceAll(run, ' ').replaceAll(`${standard} `, '').includes(standard)) > 0.5;
