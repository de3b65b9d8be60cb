import { createLogReader } from '#device/storage/log-reader.ts';
import { createTextRequestHandler, type TextRequest } from './import/text-requests.ts';

const handleRequest = createTextRequestHandler((message) => postMessage(message), createLogReader);

// A rejected promise in a worker doesn't reach the page, but an error passed to `reportError` does.
addEventListener('message', ({ data }: MessageEvent<TextRequest>) => void handleRequest(data).catch(reportError));
