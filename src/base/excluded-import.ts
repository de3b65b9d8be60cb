/** Stands in for a dynamic import that the build of this course leaves out, because nothing in the course needs it. */
export const rejectExcludedImport = (): Promise<never> =>
  Promise.reject(new Error('This course was built without the lab.'));
