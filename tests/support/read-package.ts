import { type PackageReading, readPackage } from '#device/workers/package/read-package.ts';

/** Noon in Berlin on 22 November 2026, where the clock of `fakeServices` starts too. */
export const packageNow = { at: Date.UTC(2026, 10, 22, 11), offset: 60 };

export const readBytes = (bytes: Uint8Array, reading: Partial<PackageReading> = {}) =>
  readPackage(
    { file: new Blob([new Uint8Array(bytes)]), leftOutDecks: [], knownImages: [], now: packageNow, ...reading },
    () => {},
  );
