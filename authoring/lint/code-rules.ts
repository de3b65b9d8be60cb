import { hashText } from '#base/random.ts';
import { markAsFlaw, issueIf } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import type { LintRule } from './lint-index.ts';
import { checkReference } from './check-reference.ts';

/** Code may say that it was run only while its lines are the ones that `npm run field` ran. */
export const checkCodeBlocks: LintRule = (course, known) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'code' || block.value.checked === undefined) return [];
    const { checked, lines } = block.value;
    if (checked.how === 'read') return checkReference(block, 'checked.source', checked.source, known.sources, 'source');
    const isAsRun = checked.version !== undefined && checked.digest === hashCodeLines(lines);
    const reason = 'these lines have not been run; npm run field -- --blocks --write runs them';
    return markAsFlaw(issueIf(!isAsRun, block, 'checked', reason));
  });

export const hashCodeLines = (lines: readonly string[]): string =>
  hashText(lines.join('\n')).toString(16).padStart(8, '0');
