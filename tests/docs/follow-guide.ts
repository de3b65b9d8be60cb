/**
 * Follows the guides as a newcomer would, by making their changes and running their commands in a copy of the
 * repository, one guide at a time. A `text` code block shows the expected output of the commands above it.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { Course } from '#authoring/course.ts';
import { writeContentFile } from '#authoring/write-content.ts';
import { loadParsedCourse } from '#build/content/compiled-content.ts';
import { isPinned, filterPinnedJson } from '#tests/support/pinned-course.ts';
import { applySample } from './apply-sample.ts';
import { type CodeBlock, findCodeBlocks } from './code-blocks.ts';
import { findCommandError, isLongRunningCommand, findMentionedPaths } from './commands.ts';

/** Each guide builds on the previous ones, so a later guide's content check also covers the earlier samples. */
export const guideDocuments = [
  'writing-content',
  'how-to/add-a-protocol',
  'how-to/add-a-puzzle',
  'how-to/add-a-drill',
  'how-to/add-a-kind-of-question',
  'how-to/add-a-step-action',
  'how-to/add-a-kind-of-practice',
].map((name) => `docs/${name}.md`);

const root = resolve(import.meta.dirname, '../..');

/** Copies the sources to a temporary folder that shares the installed packages, and returns its path. */
export function copyRepository(): string {
  const repoCopy = mkdtempSync(join(tmpdir(), 'how-to-'));
  const isSource = (path: string) =>
    !/^(node_modules|dist|dist-package|\.git|\.cache)$/.test(path.slice(root.length + 1));
  cpSync(root, repoCopy, { recursive: true, filter: isSource });
  // Unlike a symlink, a junction needs no special privileges on Windows. Other systems ignore the link type.
  symlinkSync(join(root, 'node_modules'), join(repoCopy, 'node_modules'), 'junction');
  removeAdditions(repoCopy);
  return repoCopy;
}

/**
 * Removes content that isn't pinned, because the course's owner may already have added the samples or used their IDs.
 */
function removeAdditions(repoCopy: string): void {
  const course = loadParsedCourse(root);
  for (const [file, json] of course.writtenFiles) {
    const pinnedJson = file === course.ledger.file ? getLedgerWithoutAdditions(course) : filterPinnedJson(json);
    if (pinnedJson === null) rmSync(join(repoCopy, file));
    else if (!isDeepStrictEqual(pinnedJson, json)) {
      writeContentFile(join(repoCopy, file), JSON.stringify(pinnedJson, null, 2));
    }
  }
}

function getLedgerWithoutAdditions({ ledger, tombstones }: Course): object {
  const shouldKeep = (id: string) => isPinned(id) || tombstones.some(({ value }) => value.id === id);
  return Object.fromEntries(Object.entries(ledger.value).filter(([id]) => shouldKeep(id)));
}

/** Follows every instruction in a document, apart from long-running commands. Throws at the first block that fails. */
export async function followGuide(repoCopy: string, document: string): Promise<void> {
  const markdown = readFileSync(join(root, document), 'utf8');
  let output = '';
  for (const block of findCodeBlocks(markdown)) {
    try {
      output = await followBlock(repoCopy, block, output);
    } catch (error) {
      throw new Error(`${document}:${block.line} no longer works. ${String(error)}`, { cause: error });
    }
  }
  const missingPaths = findMentionedPaths(markdown, dirname(document)).filter(
    (path) => !existsSync(join(repoCopy, path)),
  );
  expect(missingPaths, `files that ${document} names or links to`).toEqual([]);
}

/**
 * Applies, checks or runs one code block. Returns its commands' output, which the next block gets as `previousOutput`.
 */
async function followBlock(repoCopy: string, block: CodeBlock, previousOutput: string): Promise<string> {
  applySample(repoCopy, block);
  const lines = block.text.trimEnd().split('\n');
  if (block.language === 'text') {
    for (const line of lines) {
      if (line.trim() !== '…') expect(previousOutput, 'what the commands print').toContain(line);
    }
  }
  if (block.language !== 'sh') return '';
  const outputs = [];
  for (const command of lines) {
    expect(findCommandError(repoCopy, command), command).toBeNull();
    if (command.startsWith('cp ')) copyExample(repoCopy, command);
    else if (!isLongRunningCommand(command)) outputs.push(await runGuideCommand(repoCopy, command));
  }
  return outputs.join('');
}

/**
 * Carries out `cp <file> <folder>` or `cp -R <folder> <folder>`. A reader on Windows can run these in PowerShell, but
 * Node starts `cmd.exe` there, which has no `cp`.
 */
function copyExample(repoCopy: string, command: string): void {
  const [, recursiveFlag, source, folder] = /^cp (-R )?(\S+) (\S+)$/.exec(command) ?? [];
  if (source === undefined || folder === undefined) throw new Error(`${command} must name one source and one folder.`);
  cpSync(join(repoCopy, source), join(repoCopy, folder, basename(source)), { recursive: recursiveFlag !== undefined });
}

/** Runs a command as a reader would, and returns its output. Throws if the command fails. */
export async function runGuideCommand(repoCopy: string, command: string): Promise<string> {
  // Remove the variables that Vitest sets, which would tell the child process that it's running in a test.
  const environment = Object.entries(process.env).filter(
    ([name]) => !/^(VITEST|WHOLE_SWEEPS|TEST|NODE_ENV|VITE_)/.test(name),
  );
  // The Windows shell doesn't support variables before a command or a comment after it, so split those off.
  const [, assignments = '', bareCommand = ''] = /^((?:[A-Z_]+=\S+ )*)(.*?)(?: +#.*)?$/.exec(command) ?? [];
  for (const [, name = '', value] of assignments.matchAll(/([A-Z_]+)=(\S+)/g)) environment.push([name, value]);
  const shell = spawn(bareCommand, { shell: true, cwd: repoCopy, env: Object.fromEntries(environment) });
  let output = '';
  for (const stream of [shell.stdout, shell.stderr]) stream.on('data', (text) => (output += String(text)));
  const [exitCode] = (await once(shell, 'close')) as [number | null];
  if (exitCode !== 0) throw new Error(`${command} failed:\n${output}`);
  return output;
}
