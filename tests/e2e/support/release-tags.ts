/** A submission leaves out every test with the tag `@release`. The second tag names the step of a release that runs it. */
import type { TestDetails } from '@playwright/test';

const inStep = (tag: string): TestDetails => ({ tag: ['@release', tag] });

export const olderReleasesTag = inStep('@older-releases');
export const otherCoursesTag = inStep('@other-courses');
export const otherInstallsTag = inStep('@other-installs');
export const largestImportTag = inStep('@largest-import');
export const screenReaderTag = inStep('@screen-reader');
