import { failed, ok } from '#base/result.ts';
import type { Bytes } from '#device/storage/encoding/base64.ts';
import type { Remote } from '#optional/sync/worker/remote.ts';

export interface MemoryRemote extends Remote {
  readonly files: Map<string, { readonly content: Bytes; readonly version: string }>;
  /** Writes a file directly, without any device knowing. Returns its new version. */
  readonly put: (name: string, content: Bytes) => string;
  /** Every call so far, such as `read 1f0c9a7e-token1-1.bin`. */
  readonly calls: string[];
}

/**
 * Creates an in-memory remote. A repository rejects a write that's based on an outdated version, whereas in a bucket
 * the last write wins.
 */
export function createMemoryRemote(kind: 'repository' | 'bucket' = 'repository'): MemoryRemote {
  const files: MemoryRemote['files'] = new Map();
  const calls: string[] = [];
  let versionCount = 0;
  const put = (name: string, content: Bytes): string => {
    files.set(name, { content, version: `v${++versionCount}` });
    return `v${versionCount}`;
  };
  return {
    files,
    calls,
    put,
    list: async () => {
      calls.push('list');
      return ok(Array.from(files, ([name, { content, version }]) => ({ name, version, bytes: content.length })));
    },
    read: async ({ name }) => {
      calls.push(`read ${name}`);
      const file = files.get(name);
      return file ? ok(file) : failed({ kind: 'busy', status: 404 });
    },
    write: async (name, content, expectedVersion) => {
      calls.push(`write ${name}`);
      const isOutdated = kind === 'repository' && (files.get(name)?.version ?? null) !== expectedVersion;
      return isOutdated ? failed({ kind: 'busy', status: 409 }) : ok(put(name, content));
    },
  };
}
