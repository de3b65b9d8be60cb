import type { CodeBlockRun } from './block-run.ts';
import { fundamentalsBlocks } from './module-5-1.ts';
import { clientBlocks } from './module-5-2-clients.ts';
import { operatorBlocks } from './module-5-2-operators.ts';
import { conflictBlocks } from './module-5-3-conflicts.ts';
import { replicaBlocks } from './module-5-3-replicas.ts';

/** Makes each run's script start by sourcing a file of shell functions from this folder. */
const withShellHelpers = (file: string, runs: readonly CodeBlockRun[]): readonly CodeBlockRun[] =>
  runs.map((run) => ({ ...run, script: `. "$ROOT/authoring/real-servers/blocks/${file}"\n${run.script}` }));

export const allCodeBlockRuns: readonly CodeBlockRun[] = [
  ...fundamentalsBlocks,
  ...withShellHelpers('consensus.sh', [...clientBlocks, ...operatorBlocks]),
  ...withShellHelpers('replication.sh', [...replicaBlocks, ...conflictBlocks]),
];
