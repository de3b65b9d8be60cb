/** A fenced code block in a document, such as one that opens with "```ts src/simulation/protocols/catalog.ts". */
export interface CodeBlock {
  readonly language: string;
  /** The repository file that the code belongs in, if the block names one. */
  readonly file: string | undefined;
  readonly text: string;
  /** The 1-based line in the document on which the block starts. */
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
