/**
 * The worker's half of `callWorker`. A worker serves one or more _tasks_, which are async functions that take a request
 * and the page's callbacks. Each call gets a new worker.
 */
import { assert } from '#base/assert.ts';

export type WorkerTasks = Readonly<Record<string, (request: never, page: never) => Promise<unknown>>>;

/** The callback of a task that sends progress reports or partial results before its answer. */
export interface Reporter<Report> {
  readonly report: (report: Report) => void;
}

/** The callback of a task that needs more from the page than its request. */
export interface Asker<Question, Response> {
  readonly ask: (question: Question) => Promise<Response>;
}

/** The page sends one call, and then a response to each question, in the order of the questions. */
export type PageMessage =
  | { readonly kind: 'call'; readonly task: string; readonly request: unknown }
  | { readonly kind: 'response'; readonly response: unknown };

export type WorkerMessage =
  | { readonly kind: 'report'; readonly report: unknown }
  | { readonly kind: 'question'; readonly question: unknown }
  | { readonly kind: 'answer'; readonly answer: unknown };

/** The parts of a worker's global scope that we use. */
interface WorkerScope {
  addEventListener(type: 'message', listener: (event: { readonly data: PageMessage }) => void): void;
  postMessage(message: WorkerMessage): void;
  reportError(error: unknown): void;
}

export function serveTasks(tasks: WorkerTasks, scope: WorkerScope = self): void {
  const pendingQuestions: ((response: unknown) => void)[] = [];
  const page: Reporter<unknown> & Asker<unknown, unknown> = {
    report: (report) => scope.postMessage({ kind: 'report', report }),
    ask: (question) =>
      new Promise((resolve) => {
        pendingQuestions.push(resolve);
        scope.postMessage({ kind: 'question', question });
      }),
  };
  scope.addEventListener('message', ({ data }) => {
    if (data.kind === 'response') return pendingQuestions.shift()?.(data.response);
    const task = tasks[data.task];
    assert(task !== undefined, `the worker serves ${data.task}`);
    // The types of the arguments were checked where the page called `callWorker`.
    task(data.request as never, page as never)
      .then((answer) => scope.postMessage({ kind: 'answer', answer }))
      // A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
      .catch((error: unknown) => scope.reportError(error));
  });
}

/** Collects a list that's too long for one message, by asking for the batch at each index until one is empty. */
export async function askForBatches<Item>(page: Asker<number, readonly Item[]>): Promise<readonly Item[]> {
  const items: Item[] = [];
  for (let batch = await page.ask(0); batch.length > 0; batch = await page.ask(items.length)) items.push(...batch);
  return items;
}

/** Runs a computation that yields its progress, reports each yield, and returns the result. */
export function runWithReports<Report, Value>(steps: Generator<Report, Value>, { report }: Reporter<Report>): Value {
  let step = steps.next();
  for (; !step.done; step = steps.next()) report(step.value);
  return step.value;
}
