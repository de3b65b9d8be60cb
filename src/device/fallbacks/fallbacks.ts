/**
 * Polyfills the built-ins that the oldest supported browsers lack. In those browsers only, `public/boot.js` loads this
 * script before the app. `build/browsers/oldest-browsers.ts` lists every feature that's polyfilled here.
 */
import 'core-js/modules/es.array.to-reversed.js';
import 'core-js/modules/es.array.to-sorted.js';
import 'core-js/modules/es.array.to-spliced.js';
import 'core-js/modules/es.array.with.js';
import { Deflate, Gunzip, Gzip, Inflate, Unzlib, Zlib } from 'fflate';
import { runWorkerScript, routeWorkersThroughScript } from './workers.ts';

/** The interface of the streaming compressors and decompressors below. Input goes to `push`, and output to `onData`. */
type Codec = new (onData: (chunk: Uint8Array) => void) => { push: (chunk: Uint8Array, isLast?: boolean) => void };

/** The app doesn't use Brotli. */
type Format = Exclude<CompressionFormat, 'brotli'>;

/** Builds a `CompressionStream` or `DecompressionStream` class from one codec per format. */
const createStreamClass = (codecs: Readonly<Record<Format, Codec>>) =>
  class extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: Format) {
      let codec: InstanceType<Codec>;
      super({
        start: (controller) => void (codec = new codecs[format]((chunk) => controller.enqueue(chunk))),
        transform: (chunk) => codec.push(chunk),
        flush: () => codec.push(new Uint8Array(), true),
      });
    }
  };

/**
 * Polyfills for two built-ins that Safari only added in 16.4. Unlike the native streams, they don't verify checksums.
 */
const compressionStreams = {
  CompressionStream: createStreamClass({ gzip: Gzip, deflate: Zlib, 'deflate-raw': Deflate }),
  DecompressionStream: createStreamClass({ gzip: Gunzip, deflate: Unzlib, 'deflate-raw': Inflate }),
};

if (typeof CompressionStream === 'undefined') Object.assign(self, compressionStreams);

// In a worker, `self.name` is the URL of the worker's real script (see `workers.ts`).
if (typeof document === 'undefined') void runWorkerScript(self.name);
else routeWorkersThroughScript(import.meta.url);
