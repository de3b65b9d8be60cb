/** Values that the build passes to the app. */
interface ImportMetaEnv {
  /** Identifies the version, using a hash of the sources it was built from. */
  readonly BUILD_ID: string;
  /** The version number from package.json. Several builds can share it, so compare `BUILD_ID` instead. */
  readonly VERSION: string;
  /** True if nothing in the course needs the simulator. Use it only to drop an import (docs/architecture.md). */
  readonly WITHOUT_LAB?: boolean;
}
