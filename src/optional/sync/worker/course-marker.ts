/**
 * Ties a remote to one course, with a marker file that the first sync writes. The file's name is derived from the
 * course's ID, so the listing alone tells a sync that the remote is its own.
 */
import { computeChecksum } from '#base/checksum.ts';
import { parseJsonOrNull } from '#base/parse-json.ts';
import { failed, ok, type Result } from '#base/result.ts';
import { listContentIds, splitContentIds, type CourseName } from '#study/progress/log/course-identity.ts';
import { downloadAndUnseal } from './download-and-unseal.ts';
import { downloadFile } from './download.ts';
import { MARKER_EXTENSION, parseSyncFileName } from './file-names.ts';
import type { RemoteFile, RemoteResult } from './remote.ts';
import { seal, unseal } from './sealing.ts';
import type { SyncDependencies, SyncError } from './sync-types.ts';

/** Fails with `other-course` if another course has marked this key's files. */
export async function checkCourseMarker(
  dependencies: SyncDependencies,
  remoteFiles: readonly RemoteFile[],
): Promise<Result<void, SyncError>> {
  const marker = remoteFiles.find(
    ({ name }) => name.startsWith(`${dependencies.key.id}-`) && name.endsWith(MARKER_EXTENSION),
  );
  if (marker === undefined || hasOwnMarker(dependencies, remoteFiles)) return ok(undefined);
  const otherCourse = await readMarker(dependencies, marker);
  return otherCourse.ok ? refuse(dependencies, otherCourse.value) : otherCourse;
}

/**
 * Like `checkCourseMarker`, but a remote without a marker is refused too if all of its content is another course's.
 * For the right course, the first file usually settles that.
 */
export async function checkCourseBeforeJoining(
  dependencies: SyncDependencies,
  device: string,
  remoteFiles: readonly RemoteFile[],
): Promise<Result<void, SyncError>> {
  const markerCheck = await checkCourseMarker(dependencies, remoteFiles);
  if (!markerCheck.ok || hasOwnMarker(dependencies, remoteFiles)) return markerCheck;
  let hasForeignContent = false;
  for (const file of remoteFiles.filter(({ name }) => parseSyncFileName(name)?.keyId === dependencies.key.id)) {
    const download = await downloadFile(dependencies, device, file);
    if (!download.ok) return download;
    const { own, foreign } = splitContentIds(listContentIds(download.value.events), dependencies.course);
    if (own.length > 0) return ok(undefined);
    hasForeignContent ||= foreign.length > 0;
  }
  return hasForeignContent ? refuse(dependencies, null) : ok(undefined);
}

/** Writes this course's marker, unless the remote has it. Only call this once `checkCourseMarker` has passed. */
export async function markRemoteCourse(
  dependencies: SyncDependencies,
  remoteFiles: readonly RemoteFile[],
): Promise<RemoteResult<unknown>> {
  if (hasOwnMarker(dependencies, remoteFiles)) return ok(undefined);
  const { remote, key, course } = dependencies;
  // A repository may have been made public since sync was set up.
  const checkResult = await remote.check?.();
  if (checkResult?.ok === false) return checkResult;
  const name = formatMarkerName(dependencies);
  return remote.write(name, await seal(key, name, JSON.stringify({ id: course.id, title: course.title })), null);
}

const refuse = ({ course }: SyncDependencies, otherCourse: CourseName | null): Result<never, SyncError> =>
  failed({ kind: 'other-course', otherCourse, course: { id: course.id, title: course.title } });

const formatMarkerName = ({ key, course }: SyncDependencies): string =>
  `${key.id}-${computeChecksum(course.id)}${MARKER_EXTENSION}`;

const hasOwnMarker = (dependencies: SyncDependencies, remoteFiles: readonly RemoteFile[]): boolean => {
  const markerName = formatMarkerName(dependencies);
  return remoteFiles.some(({ name }) => name === markerName);
};

/** Resolves with `null` if the marker is damaged. */
async function readMarker(
  { remote, key }: SyncDependencies,
  file: RemoteFile,
): Promise<RemoteResult<CourseName | null>> {
  const download = await downloadAndUnseal(remote, file, (content) => unseal(key, file.name, content));
  if (!download.ok) return download;
  const { unsealResult } = download.value;
  const { id, title } = ((unsealResult.ok && parseJsonOrNull(unsealResult.value)) || {}) as Record<string, unknown>;
  return ok(typeof id === 'string' && typeof title === 'string' ? { id, title } : null);
}
