import type { ImportEdge } from '#build/bundle/import-graph.ts';

/** Finds import cycles. Each one is a shortest chain from a file back to itself, formatted as `a.ts → b.ts → a.ts`. */
export function findImportCycles(imports: readonly ImportEdge[]): readonly string[] {
  const importsByFile = new Map<string, string[]>();
  for (const { from, to } of imports) importsByFile.set(from, [...(importsByFile.get(from) ?? []), to]);

  // A breadth-first search, which extends every chain by one import per round.
  const findShortestCycle = (start: string): readonly string[] | undefined => {
    const visitedFiles = new Set<string>();
    let chains: readonly (readonly string[])[] = [[start]];
    while (chains.length > 0) {
      const longerChains: (readonly string[])[] = [];
      for (const chain of chains) {
        for (const importedFile of importsByFile.get(chain.at(-1)!) ?? []) {
          if (importedFile === start) return chain;
          if (visitedFiles.has(importedFile)) continue;
          visitedFiles.add(importedFile);
          longerChains.push([...chain, importedFile]);
        }
      }
      chains = longerChains;
    }
    return undefined;
  };

  const cycles = new Set<string>();
  for (const start of importsByFile.keys()) {
    const chain = findShortestCycle(start);
    if (!chain) continue;
    // Each file in a cycle finds the same cycle, so rotate it to start at the alphabetically first file.
    const startIndex = chain.indexOf(chain.toSorted()[0]!);
    const files = [...chain.slice(startIndex), ...chain.slice(0, startIndex)];
    cycles.add([...files, files[0]].join(' → '));
  }
  return [...cycles];
}
