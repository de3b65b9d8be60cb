import { replayMs } from '../replay.bench.ts';

addEventListener('message', ({ data }: MessageEvent<number>) => postMessage(replayMs(data)));
