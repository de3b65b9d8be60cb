import { type PackageReadOptions, readPackage } from '#optional/card-files/worker/package/read-package.ts';

/** Noon in Berlin on 22 November 2026, which is also when the clock in `fakeServices` starts. */
export const packageImportTime = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };

/** Reads an Anki package from its bytes, with default options. */
export const readPackageBytes = (bytes: Uint8Array, options: Partial<PackageReadOptions> = {}) =>
  readPackage(
    { file: new Blob([new Uint8Array(bytes)]), leftOutDecks: [], knownImages: [], now: packageImportTime, ...options },
    () => {},
  );
