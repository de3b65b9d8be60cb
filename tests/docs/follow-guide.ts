/**
 * Follows the guides as a newcomer would: makes their changes in a copy of the repository, one document
 * after the other, and runs their commands there. A block of the language `text` shows what the commands above it print.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { expect } from 'vitest';
import type { Course } from '#authoring/course.ts';
import { writeContentFile } from '#authoring/write-content.ts';
import { loadParsedCourse } from '#build/compiled-content.ts';
import { isPinned, filterPinnedJson } from '#tests/support/pinned-course.ts';
import { applySample } from './apply-sample.ts';
import { type CodeBlock, findCodeBlocks } from './code-blocks.ts';
import { findCommandError, isLongRunningCommand, findMentionedPaths } from './commands.ts';

/** Each builds on the ones before it, so the content check of a later guide also covers the samples of the first. */
export const guideDocuments = [
  'writing-content',
  'how-to/add-a-protocol',
  'how-to/add-a-puzzle',
  'how-to/add-a-drill',
  'how-to/add-a-kind-of-question',
  'how-to/add-a-step-action',
  'how-to/add-a-setting',
].map((name) => `docs/${name}.md`);

const root = resolve(import.meta.dirname, '../..');

/** Copies the sources into a temporary folder, which shares the installed packages. */
export function copyRepository(): string {
  const copy = mkdtempSync(join(tmpdir(), 'how-to-'));
  const isSource = (path: string) =>
    !/^(node_modules|dist|dist-package|\.git|\.cache)$/.test(path.slice(root.length + 1));
  cpSync(root, copy, { recursive: true, filter: isSource });
  // Windows lets everybody make a junction, unlike a symbolic link. Other systems ignore the kind.
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  removeAdditions(copy);
  return copy;
}

/** The course's owner may have added the same samples already, or used their ids. */
function removeAdditions(copy: string): void {
  const course = loadParsedCourse(root);
  for (const [file, json] of course.writtenFiles) {
    const pinned = file === course.ledger.file ? withoutAddedIds(course) : filterPinnedJson(json);
    if (pinned === null) rmSync(join(copy, file));
    else if (!isDeepStrictEqual(pinned, json)) writeContentFile(join(copy, file), JSON.stringify(pinned, null, 2));
  }
}

function withoutAddedIds({ ledger, tombstones }: Course): object {
  const isKept = (id: string) => isPinned(id) || tombstones.some(({ value }) => value.id === id);
  return Object.fromEntries(Object.entries(ledger.value).filter(([id]) => isKept(id)));
}

/** Does everything that a document says, except for the commands that never end. Throws at the first line that is wrong. */
export async function followGuide(copy: string, document: string): Promise<void> {
  const markdown = readFileSync(join(root, document), 'utf8');
  let printed = '';
  for (const block of findCodeBlocks(markdown)) {
    try {
      printed = await followBlock(copy, block, printed);
    } catch (error) {
      throw new Error(`${document}:${block.line} no longer works. ${String(error)}`, { cause: error });
    }
  }
  const missing = findMentionedPaths(markdown, dirname(document)).filter((path) => !existsSync(join(copy, path)));
  expect(missing, `files that ${document} names or links to`).toEqual([]);
}

/** `printed` is what the commands of the block before have printed. Returns what those of this block print. */
async function followBlock(copy: string, block: CodeBlock, printed: string): Promise<string> {
  applySample(copy, block);
  const lines = block.text.trimEnd().split('\n');
  if (block.language === 'text') {
    for (const line of lines) if (line.trim() !== '…') expect(printed, 'what the commands print').toContain(line);
  }
  if (block.language !== 'sh') return '';
  const outputs = [];
  for (const command of lines) {
    expect(findCommandError(copy, command), command).toBeNull();
    if (!isLongRunningCommand(command)) outputs.push(await runGuideCommand(copy, command));
  }
  return outputs.join('');
}

/** Runs a command as a reader does, and returns what it prints. Throws if the command fails. */
export async function runGuideCommand(copy: string, command: string): Promise<string> {
  // Vitest tells the processes that it starts that they are tests.
  const environment = Object.entries(process.env).filter(
    ([name]) => !/^(VITEST|WHOLE_SWEEPS|TEST|NODE_ENV|VITE_)/.test(name),
  );
  // The shell of Windows knows neither variables before a command nor comments after it.
  const [, variables = '', rest = ''] = /^((?:[A-Z_]+=\S+ )*)(.*?)(?: +#.*)?$/.exec(command) ?? [];
  for (const [, name = '', value] of variables.matchAll(/([A-Z_]+)=(\S+)/g)) environment.push([name, value]);
  const shell = spawn(rest, { shell: true, cwd: copy, env: Object.fromEntries(environment) });
  let printed = '';
  for (const stream of [shell.stdout, shell.stderr]) stream.on('data', (text) => (printed += String(text)));
  const [code] = (await once(shell, 'close')) as [number | null];
  if (code !== 0) throw new Error(`${command} failed:\n${printed}`);
  return printed;
}
