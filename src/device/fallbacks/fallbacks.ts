/**
 * Adds the built-ins that the oldest supported browsers lack. `public/boot.js` loads this before the app, and only in
 * such a browser. The list in `build/browsers/oldest-browsers.ts` names everything that is added here.
 */
import 'core-js/modules/es.array.to-reversed.js';
import 'core-js/modules/es.array.to-sorted.js';
import 'core-js/modules/es.array.to-spliced.js';
import 'core-js/modules/es.array.with.js';
import { Deflate, Gunzip, Gzip, Inflate, Unzlib, Zlib } from 'fflate';
import { runWorkerScript, routeWorkersThroughScript } from './workers.ts';

type Codec = new (onData: (chunk: Uint8Array) => void) => { push: (chunk: Uint8Array, isLast?: boolean) => void };

const streamOf = (codecs: Readonly<Record<CompressionFormat, Codec>>) =>
  class extends TransformStream<Uint8Array, Uint8Array> {
    constructor(format: CompressionFormat) {
      let codec: InstanceType<Codec>;
      super({
        start: (output) => void (codec = new codecs[format]((chunk) => output.enqueue(chunk))),
        transform: (chunk) => codec.push(chunk),
        flush: () => codec.push(new Uint8Array(), true),
      });
    }
  };

/** Stand-ins for the two built-ins, which Safari has had since 16.4. Unlike those, they verify no checksum. */
const compressionStreams = {
  CompressionStream: streamOf({ gzip: Gzip, deflate: Zlib, 'deflate-raw': Deflate }),
  DecompressionStream: streamOf({ gzip: Gunzip, deflate: Unzlib, 'deflate-raw': Inflate }),
};

if (typeof CompressionStream === 'undefined') Object.assign(self, compressionStreams);

if (typeof document === 'undefined') void runWorkerScript(self.name);
else routeWorkersThroughScript(import.meta.url);
