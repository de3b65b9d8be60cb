/** The worker that runs protocol searches and puzzle proofs. */
import { searchProtocol } from './protocol-search.ts';
import { searchPathToGoal, searchRound } from './puzzle-proof.ts';
import { serveTasks } from './serve-tasks.ts';

const tasks = { searchProtocol, searchRound, searchPathToGoal };
export type SearchTasks = typeof tasks;
serveTasks(tasks);
