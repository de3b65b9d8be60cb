import { quorumFailures } from '#study/drills/families/quorum-failures.ts';
import { isQuorum } from '#simulation/protocols/raft/server.ts';
import { testFamily } from '../family-properties.ts';

// A cluster survives if it still has a quorum after its crashes. With `losesZone`, that has to hold whichever zone it
// also loses.
testFamily(quorumFailures, ({ clusters, losesZone, asksForSurvivor }) =>
  clusters.flatMap(({ zones, crashes }, index) => {
    const memberZones = zones.flatMap((count, zone) => Array.from({ length: count }, () => zone));
    const survives = (losesZone ? [...zones.keys()] : [null]).every((lostZone) =>
      isQuorum({ servers: memberZones.length }, memberZones.filter((zone) => zone !== lostZone).slice(crashes).length),
    );
    return survives === asksForSurvivor ? ['ABC'.charAt(index)] : [];
  }),
);
