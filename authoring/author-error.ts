import { inspect } from 'node:util';

/** A mistake that the course's author can fix. Vite prints it without a stack trace, which wouldn't help them. */
export class AuthorError extends Error {
  [inspect.custom](): string {
    return this.message;
  }
}
