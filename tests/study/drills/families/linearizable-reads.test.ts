import { linearizableReads } from '#study/drills/families/linearizable-reads.ts';
import { linearizable } from '#simulation/simulator/checkers/linearizable.ts';
import { register } from '#simulation/simulator/checkers/specs.ts';
import { testFamily } from '../family-properties.ts';

// A read is to blame if the history is linearizable without it.
testFamily(linearizableReads, ({ first, writes, reads }) =>
  ['Ann’s read', 'Ben’s read', 'Eva’s read'].filter((_, reader) => {
    const events = [...writes, ...reads.toSpliced(reader, 1)]
      .flatMap(({ at, until, value }, process) => {
        const op = { kind: process < writes.length ? 'write' : 'read', value } as const;
        return [
          { process, op, kind: 'invoke', time: at },
          { process, op, kind: 'ok', time: until },
        ] as const;
      })
      .toSorted((one, other) => one.time - other.time);
    return linearizable({ ...register, init: first }, events).kind === 'linearizable';
  }),
);
