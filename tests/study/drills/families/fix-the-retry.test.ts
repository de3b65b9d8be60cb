import { fixTheRetry } from '#study/drills/families/fix-the-retry.ts';
import { createChangeSolver, retryHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(fixTheRetry, createChangeSolver(retryHarms));
