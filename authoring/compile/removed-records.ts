/**
 * Records of runs that followed a design model's advice steps are no longer shown. Their pages say so, and link to the
 * model.
 */
import type { RemovedRecord } from '#content/compiled.ts';
import type { Course } from '../course.ts';

/**
 * Returns the records that the designs list in `removedRecords`, plus any record file from an earlier release that
 * `followed` a design's advice. Such a file is kept if `isReferenced`, because a lesson or concept would otherwise lose
 * its evidence.
 */
export function listRemovedRecords(
  { designs, records }: Course,
  isReferenced: (id: string) => boolean,
): RemovedRecord[] {
  const listedRecords = designs.flatMap(({ value }) =>
    (value.removedRecords ?? []).map((id) => ({ id, model: value.id })),
  );
  const legacyRecords = records.flatMap(({ value: { id, followed } }) => {
    const model = designs.find(({ value }) => value.id === followed?.model)?.value.id;
    return model === undefined || isReferenced(id) ? [] : [{ id, model }];
  });
  return [...listedRecords, ...legacyRecords];
}
