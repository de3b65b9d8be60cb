import { type PackageReadOptions, readPackage } from '#device/workers/package/read-package.ts';

/** Noon in Berlin on 22 November 2026, where the clock of `fakeServices` starts too. */
export const packageImportTime = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };

export const readPackageBytes = (bytes: Uint8Array, reading: Partial<PackageReadOptions> = {}) =>
  readPackage(
    { file: new Blob([new Uint8Array(bytes)]), leftOutDecks: [], knownImages: [], now: packageImportTime, ...reading },
    () => {},
  );
