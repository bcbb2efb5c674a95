export const SOLUTIONS: readonly string[];
export function solution(name: string): string;
export function atStage(source: string, stage: number): string;
