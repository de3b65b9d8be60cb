import type { CodeBlockRun } from './block-run.ts';
import { fundamentalsBlocks } from './module-5-1.ts';
import { clientBlocks } from './module-5-2-clients.ts';
import { operatorBlocks } from './module-5-2-operators.ts';
import { conflictBlocks } from './module-5-3-conflicts.ts';
import { replicaBlocks } from './module-5-3-replicas.ts';

/** Lets each script begin with the shell functions of a file in this folder. */
const using = (file: string, runs: readonly CodeBlockRun[]): readonly CodeBlockRun[] =>
  runs.map((run) => ({ ...run, script: `. "$ROOT/authoring/field/blocks/${file}"\n${run.script}` }));

export const allCodeBlockRuns: readonly CodeBlockRun[] = [
  ...fundamentalsBlocks,
  ...using('consensus.sh', [...clientBlocks, ...operatorBlocks]),
  ...using('replication.sh', [...replicaBlocks, ...conflictBlocks]),
];
