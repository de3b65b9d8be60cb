/** The worker that runs the design tool's searches. */
import { serveTasks } from '#device/workers/serve-tasks.ts';
import { analyseDesign } from '#optional/design/rules/replies.ts';

const tasks = { analyseDesign };
export type DesignTasks = typeof tasks;
serveTasks(tasks);
