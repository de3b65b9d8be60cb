import { breakTheFailover } from '#study/drills/families/break-the-failover.ts';
import { createFaultSolver, postgresHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(breakTheFailover, createFaultSolver(postgresHarms));
