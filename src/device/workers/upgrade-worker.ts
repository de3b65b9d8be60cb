/** The worker that upgrades the database and rebuilds its rows, so that the page never has to read the log for it. */
import { browserDependencies } from '#device/storage/browser-dependencies.ts';
import type { UpgradeReply, UpgradeRequest } from '#device/storage/database/database.ts';
import { upgradeAndRebuild } from '#device/storage/database/upgrade-and-rebuild.ts';
import { createProgressReporter } from './progress-reporter.ts';
import { type Reporter, serveTasks } from './serve-tasks.ts';

const upgradeDatabase = (request: UpgradeRequest, { report }: Reporter<number>): Promise<UpgradeReply> =>
  upgradeAndRebuild(request, browserDependencies, createProgressReporter(report));

const tasks = { upgradeDatabase };
export type UpgradeTasks = typeof tasks;
serveTasks(tasks);
