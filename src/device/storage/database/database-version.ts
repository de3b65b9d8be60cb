import { projectionVersion } from '#study/progress/projections/projection-version.ts';

/** Increment this whenever the object stores change, and add a step to `migrations.ts`. */
export const SCHEMA_VERSION = 2;
/** How many projection versions fit between two schema versions in `databaseVersion`. */
export const PROJECTIONS_PER_SCHEMA = 1000;

/**
 * The IndexedDB version, such as 2007 for schema 2 and projection version 7. It includes the projection version,
 * because older reducers would update newer rows incorrectly. So when a newer app opens the database, any tab running
 * older code has to close its connection. If that tab reopens the database, it gets a `newer` error.
 */
export const databaseVersion = SCHEMA_VERSION * PROJECTIONS_PER_SCHEMA + projectionVersion;
