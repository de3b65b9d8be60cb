import { legacyOutage, type LegacyOutage } from '#content/outages/legacy-outage.ts';
import { outage, type Outage } from '#content/outages/outage.ts';

/** What a file in `outages/` may hold. */
export type OutageFile = Outage | LegacyOutage;

/** Each file is checked against one schema only, so that its author is not told what the other form lacks. */
export const selectOutageSchema = (json: unknown): typeof outage | typeof legacyOutage =>
  typeof json === 'object' && json !== null && ('frames' in json || 'symptoms' in json) ? legacyOutage : outage;
