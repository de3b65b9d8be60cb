import { linearizableReads } from '#study/drills/families/linearizable-reads.ts';
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import { register } from '#simulation/simulator/checkers/specs.ts';
import { testFamily } from '../family-properties.ts';

// A read is the one that breaks linearizability if the history is linearizable without it.
testFamily(linearizableReads, ({ first, writes, reads }) =>
  ['Ann’s read', 'Ben’s read', 'Eva’s read'].filter((_, readIndex) => {
    const events = [...writes, ...reads.toSpliced(readIndex, 1)]
      .flatMap(({ at, until, value }, process) => {
        const op = { kind: process < writes.length ? 'write' : 'read', value } as const;
        return [
          { process, op, kind: 'invoke', time: at },
          { process, op, kind: 'ok', time: until },
        ] as const;
      })
      .toSorted((a, b) => a.time - b.time);
    return linearizable({ ...register, init: first }, events).kind === 'linearizable';
  }),
);
