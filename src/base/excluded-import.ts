/** Replaces a dynamic import that the build leaves out because nothing in this course needs it. */
export const rejectExcludedImport = (): Promise<never> =>
  Promise.reject(new Error('This course was built without the lab.'));
