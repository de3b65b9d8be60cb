import { findTheStaleRead } from '#study/drills/families/find-the-stale-read.ts';
import { serverName } from '#study/drills/server-name.ts';
import { testFamily } from '../family-properties.ts';
import { listCombinations } from '../combinations.ts';

// Tries every group of machines that could have confirmed the write against every group that could answer the read.
testFamily(findTheStaleRead, ({ asksForStale, stores }) =>
  stores.flatMap(({ machines, writeQuorum, readQuorum, standIns }, at) => {
    const reads = listCombinations(readQuorum, machines);
    const mayBeStale = listCombinations(writeQuorum - standIns, machines).some((written) =>
      reads.some((read) => !read.some((machine) => written.includes(machine))),
    );
    return mayBeStale === asksForStale ? [`Store ${serverName(at)}`] : [];
  }),
);
