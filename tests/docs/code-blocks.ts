/** A block of code in a document, such as "```ts src/simulation/protocols/catalog.ts". */
export interface CodeBlock {
  readonly language: string;
  /** The file of the repository that the code belongs to, if the block names one. */
  readonly file: string | undefined;
  readonly text: string;
  /** The line of the document on which the block begins, counted from 1. */
  readonly line: number;
}

export function findCodeBlocks(markdown: string): readonly CodeBlock[] {
  return Array.from(markdown.matchAll(/^```(\S*)(?: (\S+))?\n(.*?)^```$/gms), (match) => ({
    language: match[1] ?? '',
    file: match[2],
    text: match[3] ?? '',
    line: markdown.slice(0, match.index).split('\n').length,
  }));
}
