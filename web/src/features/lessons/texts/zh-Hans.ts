export * from './zh-Hans/advice';
export * from './zh-Hans/laboratory';
export * from './zh-Hans/lessons';
export * from './zh-Hans/moves';
export * from './zh-Hans/teaching';
