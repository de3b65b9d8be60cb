/** The part of Papa Parse that we use. Its published types would bring the types of Node into a pure folder. */
declare module 'papaparse' {
  interface Options {
    readonly delimiter: string;
    readonly newline: '\n';
    /** The number of records to read. */
    readonly preview: number;
  }
  export function parse(
    text: string,
    options: Options,
  ): { readonly data: string[][]; readonly errors: readonly { readonly code: string }[] };
}
