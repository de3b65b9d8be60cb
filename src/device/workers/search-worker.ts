/** The worker that runs protocol searches and puzzle proofs. See `protocol-search.ts`. */
import { createSearcher, type SearchWorkerRequest } from './protocol-search.ts';

const handleRequest = createSearcher((reply) => postMessage(reply));
// A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
addEventListener(
  'message',
  (event: MessageEvent<SearchWorkerRequest>) => void handleRequest(event.data).catch(reportError),
);
