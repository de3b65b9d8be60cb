import { act, waitFor } from '@testing-library/preact';
import { expect, onTestFinished, vi } from 'vitest';

interface PendingShare {
  readonly file: File;
  readonly resolve: () => void;
  readonly reject: (error: DOMException) => void;
}

/** `accept` and `reject` wait for the app's next share, settle it, and return its file. */
export interface FakeShareSheet {
  readonly pending: readonly PendingShare[];
  readonly accept: () => Promise<File>;
  readonly reject: (errorName: string) => Promise<File>;
}

export const INSTALLED_IPHONE = { standalone: true, userAgent: 'iPhone', maxTouchPoints: 5 };

/** Gives `navigator` these properties and a `share` that the test settles, until the test ends. */
export function fakeShareSheet(properties: object = {}): FakeShareSheet {
  const pending: PendingShare[] = [];
  const share = ({ files: [file] }: { readonly files: readonly [File] }): Promise<void> =>
    new Promise((resolve, reject) => void pending.push({ file, resolve, reject }));
  const added = Object.getOwnPropertyDescriptors({ canShare: () => true, share, ...properties });
  vi.stubGlobal('navigator', Object.create(navigator, added));
  onTestFinished(() => void vi.unstubAllGlobals());
  const settle = async (finish: (next: PendingShare) => void): Promise<File> => {
    await waitFor(() => expect(pending).not.toHaveLength(0));
    const next = pending.shift()!;
    await act(async () => {
      finish(next);
      // The app's promise callbacks all run before the next task, so a test can then check that nothing was claimed.
      await new Promise((resolve) => setImmediate(resolve));
    });
    return next.file;
  };
  return {
    pending,
    accept: () => settle(({ resolve }) => resolve()),
    reject: (errorName) => settle(({ reject }) => reject(new DOMException('', errorName))),
  };
}
