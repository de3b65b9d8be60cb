/** A backup identifies its course with a single string that combines a key and the title, as in `moon: The Moon`. */
import type { TrackIndex } from '#content/compiled.ts';

type Course = Pick<TrackIndex, 'id' | 'title'>;

/** Returns the course's ID. If that's the default, `course`, returns a slug of the title instead. */
export function getCourseKey({ id, title }: Course): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu);
  return id === 'course' && words ? words.join('-').slice(0, 40) : id;
}

export const formatCourseName = (course: Course): string => `${getCourseKey(course)}: ${course.title}`;

/** Strips the key, so `moon: The Moon` becomes `The Moon`. */
export const parseCourseTitle = (name: string): string => name.replace(/^\S+: /, '');

/** Matches on either the key or the title, because an author may change one of them and it's still the same course. */
export const matchesCourseName = (course: Course, name: string): boolean =>
  name.startsWith(`${getCourseKey(course)}: `) || parseCourseTitle(name) === course.title;
