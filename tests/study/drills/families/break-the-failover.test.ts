import { breakTheFailover } from '#study/drills/families/break-the-failover.ts';
import { faultSolver, postgresHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(breakTheFailover, faultSolver(postgresHarms));
