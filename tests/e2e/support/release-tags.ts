/** A submission leaves out every test with the tag `@release`. The second tag names the step of a release that runs it. */
import type { TestDetails } from '@playwright/test';

const inStep = (tag: string): TestDetails => ({ tag: ['@release', tag] });

export const olderReleases = inStep('@older-releases');
export const otherCourses = inStep('@other-courses');
export const otherInstalls = inStep('@other-installs');
export const largestImport = inStep('@largest-import');
export const screenReader = inStep('@screen-reader');
