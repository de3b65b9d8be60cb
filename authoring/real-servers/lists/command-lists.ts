/**
 * Reads the command lists that the course prints for learners to paste: those in records, and the sections' exercises.
 */
import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RecordedRun } from '#content/figures/record.ts';

/** Shell commands for a learner to paste into a terminal. */
export interface CommandList {
  /** The ID of the record or code block. */
  readonly id: string;
  readonly lines: readonly string[];
}

interface CodeBlock extends CommandList {
  readonly language: string;
}

/**
 * The first line of a list that starts its own servers. It runs the rest in bash with a clean environment, whichever
 * shell the list is pasted into.
 */
export const ISOLATED_SHELL_LINE = `env -i PATH="$PATH" LC_ALL=C bash <<'END'`;

export const usesIsolatedShell = ({ lines }: CommandList): boolean => lines[0] === ISOLATED_SHELL_LINE;

export const readRecordCommandLists = (root: string): readonly CommandList[] =>
  readContentFiles(root, 'records/*.json').map((text) => {
    const { id, tryIt } = JSON.parse(text) as RecordedRun;
    return { id, lines: tryIt };
  });

/** Returns every code block in the course's sections and concepts. */
export const readCodeBlocks = (root: string): readonly CodeBlock[] =>
  readContentFiles(root, '{modules/*/sections,concepts}/*.json').flatMap((text) => findCodeBlocks(JSON.parse(text)));

function findCodeBlocks(value: unknown): readonly CodeBlock[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'kind' in value && value.kind === 'code'
    ? [value as unknown as CodeBlock]
    : Object.values(value).flatMap(findCodeBlocks);
}

function readContentFiles(root: string, pattern: string): readonly string[] {
  const folder = join(root, 'content/distributed-systems');
  return globSync(pattern, { cwd: folder })
    .toSorted()
    .map((file) => readFileSync(join(folder, file), 'utf8'));
}
