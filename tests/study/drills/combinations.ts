/** Every way to pick `count` of the machines that are numbered from 0 to `size - 1`. */
export function listCombinations(count: number, size: number): readonly (readonly number[])[] {
  if (count === 0) return [[]];
  if (count > size) return [];
  return [
    ...listCombinations(count, size - 1),
    ...listCombinations(count - 1, size - 1).map((group) => group.concat(size - 1)),
  ];
}
