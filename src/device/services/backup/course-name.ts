/** How a backup names its course, which it does in one string: `moon: The Moon`. */
import type { TrackIndex } from '#content/compiled.ts';

type Course = Pick<TrackIndex, 'id' | 'title'>;

/** Every course that has chosen no id has `course`, so its title has to tell it from the others. */
export function getCourseKey({ id, title }: Course): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu);
  return id === 'course' && words ? words.join('-').slice(0, 40) : id;
}

export const formatCourseName = (course: Course): string => `${getCourseKey(course)}: ${course.title}`;

export const parseCourseTitle = (name: string): string => name.replace(/^\S+: /, '');

/** An author may change either the id or the title, and it stays the same course. */
export const matchesCourseName = (course: Course, name: string): boolean =>
  name.startsWith(`${getCourseKey(course)}: `) || parseCourseTitle(name) === course.title;
