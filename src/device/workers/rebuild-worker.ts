/** The worker that rebuilds the rows by replaying the log. */
import { replayPageLog } from './log-replay.ts';
import { serveTasks } from './serve-tasks.ts';

const tasks = { replayPageLog };
export type RebuildTasks = typeof tasks;
serveTasks(tasks);
