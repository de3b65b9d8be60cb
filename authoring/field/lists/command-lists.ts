/** The command lists that the course prints for readers to paste: those of the records, and the exercises in sections. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { RecordedRun } from '#content/figures/record.ts';

export interface CommandList {
  /** The id of the record or of the block. */
  readonly id: string;
  readonly lines: readonly string[];
}

interface CodeBlock extends CommandList {
  readonly language: string;
}

/** The first line of a list that brings its own servers. Whatever shell it is pasted into, bash runs the rest. */
export const ISOLATED_SHELL_LINE = `env -i PATH="$PATH" LC_ALL=C bash <<'END'`;

export const usesIsolatedShell = ({ lines }: CommandList): boolean => lines[0] === ISOLATED_SHELL_LINE;

export const readRecordCommandLists = (root: string): readonly CommandList[] =>
  filesIn(root, /^records\/.*\.json$/).map((text) => {
    const { id, tryIt } = JSON.parse(text) as RecordedRun;
    return { id, lines: tryIt };
  });

export const readCodeBlocks = (root: string): readonly CodeBlock[] =>
  filesIn(root, /^(modules\/.*\/sections|concepts)\/.*\.json$/).flatMap((text) => codeIn(JSON.parse(text)));

function codeIn(value: unknown): readonly CodeBlock[] {
  if (typeof value !== 'object' || value === null) return [];
  return 'kind' in value && value.kind === 'code'
    ? [value as unknown as CodeBlock]
    : Object.values(value).flatMap(codeIn);
}

function filesIn(root: string, pattern: RegExp): readonly string[] {
  const folder = join(root, 'content/distributed-systems');
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((file) => pattern.test(file.replaceAll('\\', '/')))
    .toSorted()
    .map((file) => readFileSync(join(folder, file), 'utf8'));
}
