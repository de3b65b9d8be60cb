import { breakTheRetry } from '#study/drills/families/break-the-retry.ts';
import { createFaultSolver, retryHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(breakTheRetry, createFaultSolver(retryHarms));
