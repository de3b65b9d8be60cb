import { hashText } from '#base/random.ts';
import { markAsFlaw, issueIf } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { checkReference } from './check-reference.ts';

/** A code block can only be marked as run if its lines haven't changed since `npm run field` ran them. */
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
