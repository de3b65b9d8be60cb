import { findTheStaleRead } from '#study/drills/families/find-the-stale-read.ts';
import { serverName } from '#study/drills/server-name.ts';
import { testFamily } from '../family-properties.ts';
import { listCombinations } from '../combinations.ts';

// Tries every set of replicas that could have acknowledged the write against every set that could serve the read.
testFamily(findTheStaleRead, ({ asksForStale, stores }) =>
  stores.flatMap(({ machines, writeQuorum, readQuorum, standIns }, index) => {
    const readSets = listCombinations(readQuorum, machines);
    const mayBeStale = listCombinations(writeQuorum - standIns, machines).some((writeSet) =>
      readSets.some((readSet) => !readSet.some((machine) => writeSet.includes(machine))),
    );
    return mayBeStale === asksForStale ? [`Store ${serverName(index)}`] : [];
  }),
);
