import { legacyOutage, type LegacyOutage } from '#content/outages/legacy-outage.ts';
import { outage, type Outage } from '#content/outages/outage.ts';

/** The contents of a file in `outages/`, in either the current or the legacy format. */
export type OutageFile = Outage | LegacyOutage;

/** Each file is validated against only one schema, so that its author doesn't get errors about the other format. */
export const selectOutageSchema = (json: unknown): typeof outage | typeof legacyOutage =>
  typeof json === 'object' && json !== null && ('frames' in json || 'symptoms' in json) ? legacyOutage : outage;
