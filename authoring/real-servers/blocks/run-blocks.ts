/**
 * Runs the sections' code blocks exactly as they're printed, and records in each block which program versions it ran
 * on.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { getSectionBlocks } from '#content/lessons/blocks.ts';
import type { Section } from '#content/lessons/section.ts';
import { hashCodeLines } from '../../lint/code-rules.ts';
import { createTempFolder } from '#authoring/real-servers/lists/terminal.ts';
import { findPostgresFolder } from '../postgresql.ts';
import { readProgramVersion } from '../systems.ts';
import { allCodeBlockRuns } from './all-block-runs.ts';
import { writeContentFile } from '../../write-content.ts';
import type { CodeBlockRun } from './block-run.ts';

/**
 * Runs the blocks that `names` selects, and returns how many failed. `names` can contain block references, section IDs
 * and module IDs, and selects all blocks if it's empty. If any names are unknown, it runs nothing and returns their
 * count.
 */
export async function runCodeBlocks(root: string, names: readonly string[], shouldWrite: boolean): Promise<number> {
  const blocks = allCodeBlockRuns.map((run) => ({ run, ...loadCodeBlock(root, run.block) }));
  const unknownNames = names.filter((name) => !blocks.some((block) => block.names.includes(name)));
  for (const name of unknownNames) console.error(`There is no code block to run in ${name}.`);
  if (unknownNames.length > 0) return unknownNames.length;
  const selectedBlocks = blocks.filter(
    (block) => names.length === 0 || names.some((name) => block.names.includes(name)),
  );
  let failureCount = 0;
  for (const { run, file, id, lines } of selectedBlocks) {
    const { status, output } = await runScript(root, run, lines);
    const errors = [
      status !== 0 && `it ended with ${status ?? 'a timeout'}`,
      !run.expectedOutput.test(output) && `it does not show ${run.expectedOutput}`,
    ].filter(Boolean);
    console.log(`${run.block.padEnd(56)} ${errors.join(', and ') || 'as it should be'}`);
    if (errors.length > 0 || selectedBlocks.length === 1) console.log(output.replace(/^/gm, '    '));
    if (errors.length > 0) failureCount += 1;
    else if (shouldWrite) {
      const version = run.programs.map((program) => `${program} ${readProgramVersion(program)}`).join(' and ');
      writeContentFile(file, replaceCheckedField(readFileSync(file, 'utf8'), id, version, hashCodeLines(lines)));
    }
  }
  console.log(`\nCode blocks run: ${selectedBlocks.length}. Failed: ${failureCount || 'none'}.`);
  return failureCount;
}

/** Loads the block `section-id#block-id`. The result's `names` are the command-line arguments that select it. */
export function loadCodeBlock(root: string, ref: string) {
  const [sectionId = '', id = ''] = ref.split('#');
  const modulesFolder = join(root, 'content/distributed-systems/modules');
  const [sectionPath] = globSync(`*/sections/${sectionId}.json`, { cwd: modulesFolder });
  if (sectionPath === undefined) throw new Error(`There is no section ${sectionId}.`);
  const file = join(modulesFolder, sectionPath);
  // A section that's written as steps has no `screens` in its file.
  const section = { screens: [], ...JSON.parse(readFileSync(file, 'utf8')) } as Section;
  const block = getSectionBlocks(section).find((candidate) => candidate.id === id);
  if (block?.kind !== 'code' || block.checked?.how !== 'run') {
    throw new Error(`${ref} is not a code block with "checked": { "how": "run" }.`);
  }
  return { file, id, lines: block.lines, names: [ref, section.id, section.module] };
}

/**
 * Runs a block's test script in a temporary folder and its own namespaces. `status` is `null` if it was killed, as on a
 * timeout.
 */
async function runScript(root: string, { script }: CodeBlockRun, lines: readonly string[]) {
  const folder = createTempFolder();
  writeFileSync(join(folder, 'block'), `${lines.join('\n')}\n`);
  const preamble = 'ip link set lo up; exec 2>&1; . "$ROOT/authoring/real-servers/blocks/servers.sh"';
  const namespaceFlags = ['--net', '--pid', '--ipc', '--fork', '--kill-child', '--mount-proc'];
  const PATH = `${process.env['PATH']}:${findPostgresFolder()}`;
  const child = spawn('unshare', [...namespaceFlags, 'bash', '-ec', `${preamble}\n${script}`], {
    cwd: folder,
    env: { PATH, LC_ALL: 'C.UTF-8', HOME: folder, ROOT: root, BLOCK: join(folder, 'block') },
    stdio: ['ignore', 'pipe', 'inherit'],
    timeout: 180_000,
    killSignal: 'SIGKILL',
  });
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const [status] = (await once(child, 'close')) as [number | null];
  rmSync(folder, { recursive: true, maxRetries: 5 });
  return { status, output };
}

/** Replaces only the block's `checked` field in the file's text, which preserves the author's formatting. */
function replaceCheckedField(text: string, id: string, version: string, digest: string): string {
  const checkedFieldPattern = new RegExp(`("id": "${id}",\\s*"checked": )\\{[^}]*\\}`);
  if (!checkedFieldPattern.test(text)) throw new Error(`In the block ${id}, "checked" has to come right after "id".`);
  return text.replace(checkedFieldPattern, `$1{ "how": "run", "version": "${version}", "digest": "${digest}" }`);
}
