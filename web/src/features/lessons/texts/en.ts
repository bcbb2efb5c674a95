export * from './en/advice';
export * from './en/laboratory';
export * from './en/lessons';
export * from './en/moves';
export * from './en/teaching';
