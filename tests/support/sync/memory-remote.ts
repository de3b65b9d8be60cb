import { failed, ok } from '#base/result.ts';
import type { Bytes } from '#device/sync/base64.ts';
import type { Remote } from '#device/sync/remote.ts';

export interface MemoryRemote extends Remote {
  readonly files: Map<string, { readonly content: Bytes; readonly version: string }>;
  /** Changes a file behind the back of every device. */
  readonly put: (name: string, content: Bytes) => string;
  /** Every call so far, as in `read 1f0c9a7e-token1-1.bin`. */
  readonly calls: string[];
}

/** A repository refuses to replace a version that it no longer has, whereas in a bucket the last write wins. */
export function createMemoryRemote(like: 'repository' | 'bucket' = 'repository'): MemoryRemote {
  const files: MemoryRemote['files'] = new Map();
  const calls: string[] = [];
  let versions = 0;
  const put = (name: string, content: Bytes): string => {
    files.set(name, { content, version: `v${++versions}` });
    return `v${versions}`;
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
    write: async (name, content, replaced) => {
      calls.push(`write ${name}`);
      const isOutdated = like === 'repository' && (files.get(name)?.version ?? null) !== replaced;
      return isOutdated ? failed({ kind: 'busy', status: 409 }) : ok(put(name, content));
    },
  };
}
