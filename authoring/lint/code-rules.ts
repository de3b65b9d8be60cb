import { hashText } from '#base/random.ts';
import { markAsFlaw, issueIf } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { checkReference } from './check-reference.ts';

/**
 * Checks each code block's `checked` key. A block that was checked by reading must name a source that exists. One
 * that's marked as run must still have the lines that `npm run field` ran.
 */
export const checkCodeBlocks: LintRule = (course, lintIndex) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'code' || block.value.checked === undefined) return [];
    const { checked, lines } = block.value;
    if (checked.how === 'read') {
      return checkReference(block, 'checked.source', checked.source, lintIndex.sources, 'source');
    }
    const isUnchangedSinceRun = checked.version !== undefined && checked.digest === hashCodeLines(lines);
    const reason = 'these lines have not been run; npm run field -- --blocks --write runs them';
    return markAsFlaw(issueIf(!isUnchangedSinceRun, block, 'checked', reason));
  });

export const hashCodeLines = (lines: readonly string[]): string =>
  hashText(lines.join('\n')).toString(16).padStart(8, '0');
