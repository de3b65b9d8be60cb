import { quorumFailures } from '#study/drills/families/quorum-failures.ts';
import { isQuorum } from '#simulation/protocols/raft/server.ts';
import { testFamily } from '../family-properties.ts';

testFamily(quorumFailures, ({ clusters, losesZone, asksForSurvivor }) =>
  clusters.flatMap(({ zones, crashes }, at) => {
    const members = zones.flatMap((count, zone) => Array.from({ length: count }, () => zone));
    const survives = (losesZone ? [...zones.keys()] : [null]).every((lost) =>
      isQuorum({ servers: members.length }, members.filter((zone) => zone !== lost).slice(crashes).length),
    );
    return survives === asksForSurvivor ? ['ABC'.charAt(at)] : [];
  }),
);
