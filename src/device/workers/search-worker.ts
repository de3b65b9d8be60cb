import { createSearcher, type SearchWorkerRequest } from './protocol-search.ts';

const answerQuestion = createSearcher((reply) => postMessage(reply));
// A rejected promise in a worker does not reach the page, but an error that is reported like this does.
addEventListener(
  'message',
  (event: MessageEvent<SearchWorkerRequest>) => void answerQuestion(event.data).catch(reportError),
);
