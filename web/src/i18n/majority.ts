/** The size of a majority, for texts that name it. */
export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;
