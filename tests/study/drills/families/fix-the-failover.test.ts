import { fixTheFailover } from '#study/drills/families/fix-the-failover.ts';
import { createChangeSolver, postgresHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(fixTheFailover, createChangeSolver(postgresHarms));
