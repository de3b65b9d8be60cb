import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { formatCount } from '#base/plural.ts';
import type { RecordedRun } from '#content/figures/record.ts';
import { allRealServerRuns } from './all-runs.ts';
import { runCodeBlocks } from './blocks/run-blocks.ts';
import { writeContentFile } from '../write-content.ts';
import { parseFieldArguments } from './field-arguments.ts';
import { describeFactChanges, mergeRecording } from './merge-recording.ts';
import { readRunnableCommandLists, runCommandLists } from './lists/run-command-lists.ts';
import { MissingServerError } from './newer-servers.ts';
import { normaliseTranscript } from './normalise-transcript.ts';
import { Recorder, type Recording } from './recorder.ts';
import { readProgramVersion } from './systems.ts';

/** The part of `npm run field` that runs inside the namespaces. See `commands/field.ts` for its stages and options. */
async function main(root: string): Promise<number> {
  const { values, positionals } = parseFieldArguments();
  if (values.blocks) return (await runCodeBlocks(root, positionals, values.write)) === 0 ? 0 : 1;
  const lists = readRunnableCommandLists(root);
  const unknownIds = positionals.filter((id) => ![...allRealServerRuns, ...lists].some((entry) => entry.id === id));
  for (const id of unknownIds) console.error(`There is no run ${id}.`);
  if (unknownIds.length > 0) return 1;
  const isSelected = ({ id }: { readonly id: string }) => positionals.length === 0 || positionals.includes(id);
  const selectedRuns = values.lists ? [] : allRealServerRuns.filter(isSelected);
  const recordsFolder = join(root, 'content/distributed-systems/records');
  mkdirSync(recordsFolder, { recursive: true });
  let mismatchCount = 0;
  for (const run of selectedRuns) {
    const isMatch = await recordRun(run, join(recordsFolder, `${run.id}.json`), {
      shouldWrite: values.write,
      shouldPrint: positionals.length > 0,
    });
    if (!isMatch) mismatchCount += 1;
  }
  const runCountText = formatCount(selectedRuns.length, 'run');
  if (selectedRuns.length > 0) {
    console.log(
      `\n${runCountText} in ${Math.round(performance.now() / 1000)} s, ${mismatchCount || 'none'} with other facts`,
    );
  }
  const failedListCount = await runCommandLists(root, lists.filter(isSelected), values.zsh ? 'zsh' : 'bash');
  const failedBlockCount = positionals.length > 0 || values.lists ? 0 : await runCodeBlocks(root, [], values.write);
  return mismatchCount + failedListCount + failedBlockCount === 0 ? 0 : 1;
}

/**
 * Plays a run, prints how its facts compare with the saved record, and saves the new record if `shouldWrite` is set.
 * Returns false if the run failed, if a fact changed, or if saving would lose an author's comment. A skipped run only
 * counts as a failure in CI.
 */
async function recordRun(
  { id, system, play }: (typeof allRealServerRuns)[number],
  file: string,
  { shouldWrite, shouldPrint }: { readonly shouldWrite: boolean; readonly shouldPrint: boolean },
): Promise<boolean> {
  const savedRecord = existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as RecordedRun) : null;
  const recorder = new Recorder();
  const runError = await play(recorder).then(
    () => null,
    (error: unknown) => error,
  );
  const durationText = `${(recorder.elapsedMs / 1000).toFixed(1)} s`;
  const recording = await recorder.finish();
  const steps = normaliseTranscript(recording.steps, recorder.folder);
  if (shouldPrint) printTranscript({ ...recording, steps });
  if (runError instanceof MissingServerError) {
    console.log(`${id.padEnd(28)} skipped, because ${runError.message}`);
    return !process.env['CI'];
  }
  if (runError !== null) {
    console.log(`${id.padEnd(28)} FAILED after ${durationText}:`, runError);
    return false;
  }
  const newRecording = {
    ...recording,
    steps,
    id,
    system,
    version: readProgramVersion(system, recorder.programFolder),
    recorded: formatToday(),
  };
  const differences = savedRecord ? describeFactChanges(savedRecord, newRecording) : [];
  console.log(
    `${id.padEnd(28)} ${savedRecord ? (differences.length > 0 ? 'OTHER FACTS' : 'same facts') : 'new'}, ${durationText}`,
  );
  for (const difference of differences) console.log(`    ${difference}`);
  if (!shouldWrite) return differences.length === 0;

  const { record, orphanedComments } = mergeRecording(savedRecord, newRecording);
  for (const text of orphanedComments) {
    console.log(`    This explains a step that no longer exists, so nothing is written: ${text}`);
  }
  if (orphanedComments.length > 0) return false;
  writeContentFile(file, JSON.stringify(record));
  return differences.length === 0;
}

const formatToday = (): string => new Date().toISOString().slice(0, 10);

function printTranscript({ steps, facts, times }: Recording): void {
  for (const { atMs, who, at, command, event, output = [] } of steps) {
    const serverSuffix = at === undefined ? '' : ` (at ${at})`;
    console.log(`${(atMs / 1000).toFixed(2).padStart(6)}  ${who}${serverSuffix}: ${command ?? event ?? 'prints'}`);
    for (const line of output) console.log(`            ${line}`);
  }
  for (const { text } of facts) console.log(`  = ${text}`);
  for (const { text, leastMs } of times) console.log(`  = ${text}: ${leastMs} ms`);
}

process.exitCode = await main(process.cwd());
