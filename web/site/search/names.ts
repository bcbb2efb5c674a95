/** The distinct names in lists that are written with commas. */
export const namesIn = (lists: readonly (string | undefined)[]): string[] => [
  ...new Set(lists.flatMap((list) => list?.split(/, |，/) ?? [])),
];
