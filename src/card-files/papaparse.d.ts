/** The part of Papa Parse that we use. Its published types would bring the types of Node into a pure folder. */
declare module 'papaparse' {
  interface Options {
    readonly delimiter: string;
    readonly newline: '\n';
    /** The number of records to read. */
    readonly preview: number;
  }
  interface Parsed {
    readonly data: string[][];
    readonly errors: readonly { readonly code: string }[];
  }
  const papa: { readonly parse: (text: string, options: Options) => Parsed };
  // oxlint-disable-next-line no-default-export -- Node finds no named exports in this CommonJS package
  export default papa;
}
