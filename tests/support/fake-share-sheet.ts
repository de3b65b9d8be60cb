import { act, waitFor } from '@testing-library/preact';
import { expect, onTestFinished, vi } from 'vitest';

interface PendingShare {
  readonly file: File;
  readonly resolve: () => void;
  readonly reject: (error: DOMException) => void;
}

/** `accept` and `reject` wait for the app's next call to `navigator.share`, settle it, and return the shared file. */
export interface FakeShareSheet {
  readonly pending: readonly PendingShare[];
  readonly accept: () => Promise<File>;
  readonly reject: (errorName: string) => Promise<File>;
}

/** The `navigator` properties of an iPhone that has the app on its Home Screen. */
export const INSTALLED_IPHONE = { standalone: true, userAgent: 'iPhone', maxTouchPoints: 5 };

/**
 * Stubs `navigator` with these properties and a `share` method whose promises the test settles. The stub is removed
 * when the test ends.
 */
export function fakeShareSheet(properties: object = {}): FakeShareSheet {
  const pending: PendingShare[] = [];
  const share = ({ files: [file] }: { readonly files: readonly [File] }): Promise<void> =>
    new Promise((resolve, reject) => void pending.push({ file, resolve, reject }));
  const descriptors = Object.getOwnPropertyDescriptors({ canShare: () => true, share, ...properties });
  vi.stubGlobal('navigator', Object.create(navigator, descriptors));
  onTestFinished(() => void vi.unstubAllGlobals());
  const settle = async (settleShare: (pendingShare: PendingShare) => void): Promise<File> => {
    await waitFor(() => expect(pending).not.toHaveLength(0));
    const nextShare = pending.shift()!;
    await act(async () => {
      settleShare(nextShare);
      // Wait one task, so that all the app's promise callbacks have run. A test can then check that the app didn't
      // report success.
      await new Promise((resolve) => setImmediate(resolve));
    });
    return nextShare.file;
  };
  return {
    pending,
    accept: () => settle(({ resolve }) => resolve()),
    reject: (errorName) => settle(({ reject }) => reject(new DOMException('', errorName))),
  };
}
