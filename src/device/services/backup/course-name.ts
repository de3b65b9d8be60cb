/** A backup identifies its course with a single string that combines a key and the title, as in `moon: The Moon`. */
import type { TrackIndex } from '#content/compiled.ts';

type Course = Pick<TrackIndex, 'id' | 'title'>;

/** Returns the course's ID. Courses that don't set one all get `course`, so they use a slug of their title instead. */
export function getCourseKey({ id, title }: Course): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu);
  return id === 'course' && words ? words.join('-').slice(0, 40) : id;
}

export const formatCourseName = (course: Course): string => `${getCourseKey(course)}: ${course.title}`;

export const parseCourseTitle = (name: string): string => name.replace(/^\S+: /, '');

/** Matches on either the key or the title, because an author may change one of them and it's still the same course. */
export const matchesCourseName = (course: Course, name: string): boolean =>
  name.startsWith(`${getCourseKey(course)}: `) || parseCourseTitle(name) === course.title;
