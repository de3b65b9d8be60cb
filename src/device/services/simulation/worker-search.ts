import type { SearchTasks } from '#device/workers/search-worker.ts';
import type { SearchFailure } from '#device/workers/puzzle-proof.ts';
import { callWorker, type StartWorker } from '../call-worker.ts';
import type { SearchOptions, SearchService, StoppedOutcome } from './search-service.ts';

const startSearchWorker: StartWorker<SearchTasks> = () =>
  new Worker(new URL('../../workers/search-worker.ts', import.meta.url), { type: 'module' });

export const workerSearches: SearchService = {
  run: (request, options) => search('searchProtocol', request, options),
  prove: (request, options) => search('searchRound', request, options),
  findPath: (request, options) => search('searchPathToGoal', request, options),
};

async function search<Name extends keyof SearchTasks>(
  task: Name,
  request: Parameters<SearchTasks[Name]>[0],
  { onProgress, signal }: SearchOptions,
): Promise<Awaited<ReturnType<SearchTasks[Name]>> | StoppedOutcome | SearchFailure> {
  const result = await callWorker(startSearchWorker, task, request, { report: onProgress }, signal);
  if (result !== null) return result;
  if (signal.aborted) return { kind: 'stopped' };
  return { kind: 'failed', why: 'The solver failed: it couldn’t run. Reload the page to try again.' };
}
