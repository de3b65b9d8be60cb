/**
 * Records of runs that followed a design model's advice steps are no longer shown. Their pages say so, and link to the
 * model.
 */
import type { RemovedRecord } from '#content/compiled.ts';
import type { Course } from '../course.ts';

/**
 * Returns the records that the design models list as removed, plus those that a course written for an earlier release
 * still has as files. A record that a lesson or concept refers to isn't removed, because that text would lose its
 * evidence.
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
