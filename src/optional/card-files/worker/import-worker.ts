/** The worker that previews a table, JSON or Markdown files. */
import { createLogReader } from '#device/storage/log/log-reader.ts';
import { serveTasks } from '#device/workers/serve-tasks.ts';
import { createTextTasks } from './import/text-requests.ts';

serveTasks(createTextTasks(createLogReader));
