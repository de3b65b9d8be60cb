/** Records that followed the steps of an advice are no longer shown, and their pages say so and link to the design model. */
import type { RemovedRecord } from '#content/compiled.ts';
import type { Course } from '../course.ts';

/**
 * Those that the models list, and those that a course for an earlier release still has as files. A record that a lesson
 * or a concept refers to stays, because that text would otherwise lose its evidence.
 */
export function listRemovedRecords(
  { designs, records }: Course,
  isReferredTo: (id: string) => boolean,
): RemovedRecord[] {
  const listed = designs.flatMap(({ value }) => (value.removedRecords ?? []).map((id) => ({ id, model: value.id })));
  const inFiles = records.flatMap(({ value: { id, followed } }) => {
    const model = designs.find(({ value }) => value.id === followed?.model)?.value.id;
    return model === undefined || isReferredTo(id) ? [] : [{ id, model }];
  });
  return [...listed, ...inFiles];
}
