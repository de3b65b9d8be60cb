/** The worker that rebuilds the rows by replaying the log. See `log-replay.ts`. */
import { createRebuilder, type RebuildRequest } from './log-replay.ts';

const handleRequest = createRebuilder((reply) => postMessage(reply));
addEventListener('message', (event: MessageEvent<RebuildRequest>) => handleRequest(event.data));
