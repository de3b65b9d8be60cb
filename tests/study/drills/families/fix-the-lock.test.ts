import { fixTheLock } from '#study/drills/families/fix-the-lock.ts';
import { createChangeSolver, lockHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(fixTheLock, createChangeSolver(lockHarms));
