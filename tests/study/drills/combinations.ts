/** Lists every way to choose `count` of the machines numbered 0 to `size - 1`. */
export function listCombinations(count: number, size: number): readonly (readonly number[])[] {
  if (count === 0) return [[]];
  if (count > size) return [];
  return [
    ...listCombinations(count, size - 1),
    ...listCombinations(count - 1, size - 1).map((group) => group.concat(size - 1)),
  ];
}
