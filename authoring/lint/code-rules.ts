import { hashText } from '#base/random.ts';
import { asFlaw, issueIf } from '../issue.ts';
import { allBlocks } from '../paragraphs.ts';
import type { Rule } from './lint-index.ts';
import { unresolved } from './check-reference.ts';

/** Code may say that it was run only while its lines are the ones that `npm run field` ran. */
export const codeIsAsChecked: Rule = (course, known) =>
  allBlocks(course).flatMap((block) => {
    if (block.value.kind !== 'code' || block.value.checked === undefined) return [];
    const { checked, lines } = block.value;
    if (checked.how === 'read') return unresolved(block, 'checked.source', checked.source, known.sources, 'source');
    const isAsRun = checked.version !== undefined && checked.digest === digestOfLines(lines);
    const reason = 'these lines have not been run; npm run field -- --blocks --write runs them';
    return asFlaw(issueIf(!isAsRun, block, 'checked', reason));
  });

export const digestOfLines = (lines: readonly string[]): string =>
  hashText(lines.join('\n')).toString(16).padStart(8, '0');
