import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { formatCount } from '#base/plural.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import { allFieldRuns } from './all-runs.ts';
import { runCodeBlocks } from './blocks/run-blocks.ts';
import { writeContentFile } from '../write-content.ts';
import { describeFactChanges, mergeRecording } from './merge-recording.ts';
import { readRunnableCommandLists, runCommandLists } from './lists/run-command-lists.ts';
import { MissingServerError } from './newer-servers.ts';
import { normaliseTranscript } from './normalise-transcript.ts';
import { Recorder, type Recording } from './recorder.ts';
import { readProgramVersion } from './systems.ts';

/** The part of `npm run field` that runs inside the namespaces. */
export async function main(root: string): Promise<number> {
  const { values, positionals } = parseArgs({
    args: process.argv.slice(3),
    options: {
      write: { type: 'boolean', default: false },
      lists: { type: 'boolean', default: false },
      blocks: { type: 'boolean', default: false },
      zsh: { type: 'boolean', default: false },
    },
    allowPositionals: true,
  });
  if (values.blocks) return (await runCodeBlocks(root, positionals, values.write)) === 0 ? 0 : 1;
  const lists = readRunnableCommandLists(root);
  const unknown = positionals.filter((id) => ![...allFieldRuns, ...lists].some((each) => each.id === id));
  for (const id of unknown) console.error(`There is no run ${id}.`);
  if (unknown.length > 0) return 1;
  const isChosen = ({ id }: { readonly id: string }) => positionals.length === 0 || positionals.includes(id);
  const chosen = values.lists ? [] : allFieldRuns.filter(isChosen);
  const folder = join(root, 'content/distributed-systems/records');
  mkdirSync(folder, { recursive: true });
  let unequal = 0;
  for (const run of chosen) {
    const isEqual = await recordRun(run, join(folder, `${run.id}.json`), {
      isWritten: values.write,
      isPrinted: positionals.length > 0,
    });
    if (!isEqual) unequal += 1;
  }
  const all = formatCount(chosen.length, 'run');
  if (chosen.length > 0) {
    console.log(`\n${all} in ${Math.round(performance.now() / 1000)} s, ${unequal || 'none'} with other facts`);
  }
  const failed = await runCommandLists(root, lists.filter(isChosen), values.zsh ? 'zsh' : 'bash');
  const failedBlocks = positionals.length > 0 || values.lists ? 0 : await runCodeBlocks(root, [], values.write);
  return unequal + failed + failedBlocks === 0 ? 0 : 1;
}

/** Returns whether the run could be played, and its facts are those of the record that is kept. */
async function recordRun(
  { id, system, play }: (typeof allFieldRuns)[number],
  file: string,
  { isWritten, isPrinted }: { readonly isWritten: boolean; readonly isPrinted: boolean },
): Promise<boolean> {
  const kept = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as RecordedRun) : null;
  const recorder = new Recorder();
  const problem = await play(recorder).then(
    () => null,
    (error: unknown) => error,
  );
  const seconds = `${(recorder.atMs / 1000).toFixed(1)} s`;
  const recording = await recorder.finish();
  const steps = normaliseTranscript(recording.steps, recorder.folder);
  if (isPrinted) printTranscript({ ...recording, steps });
  if (problem instanceof MissingServerError) {
    console.log(`${id.padEnd(28)} skipped, because ${problem.message}`);
    return !process.env['CI'];
  }
  if (problem !== null) {
    console.log(`${id.padEnd(28)} FAILED after ${seconds}:`, problem);
    return false;
  }
  const recorded = {
    ...recording,
    steps,
    id,
    system,
    version: readProgramVersion(system, recorder.programFolder),
    recorded: today(),
  };
  const differences = kept ? describeFactChanges(kept, recorded) : [];
  console.log(`${id.padEnd(28)} ${kept ? (differences.length > 0 ? 'OTHER FACTS' : 'same facts') : 'new'}, ${seconds}`);
  for (const difference of differences) console.log(`    ${difference}`);
  if (!isWritten) return differences.length === 0;

  const { record, homeless } = mergeRecording(kept, recorded);
  for (const text of homeless) {
    console.log(`    This explains a step that no longer exists, so nothing is written: ${text}`);
  }
  if (homeless.length > 0) return false;
  writeContentFile(file, JSON.stringify(record));
  return differences.length === 0;
}

const today = (): string => new Date().toISOString().slice(0, 10);

function printTranscript({ steps, facts, times }: Recording): void {
  for (const { atMs, who, at, command, event, output = [] } of steps) {
    const place = at === undefined ? '' : ` (at ${at})`;
    console.log(`${(atMs / 1000).toFixed(2).padStart(6)}  ${who}${place}: ${command ?? event ?? 'prints'}`);
    for (const line of output) console.log(`            ${line}`);
  }
  for (const { text } of facts) console.log(`  = ${text}`);
  for (const { text, leastMs } of times) console.log(`  = ${text}: ${leastMs} ms`);
}
