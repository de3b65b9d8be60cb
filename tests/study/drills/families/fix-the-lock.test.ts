import { fixTheLock } from '#study/drills/families/fix-the-lock.ts';
import { changeSolver, lockHarms } from '../design-solvers.ts';
import { testFamily } from '../family-properties.ts';

testFamily(fixTheLock, changeSolver(lockHarms));
