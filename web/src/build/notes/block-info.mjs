/**
 * Whether a fence with this info string is a `raft` block (docs/formats.md#raft-block).
 * This file is JavaScript, because Node.js loads it for the manual without a bundler.
 * @param {string} info
 * @returns {boolean}
 */
export function isBlockInfo(info) {
  const words = info.toLowerCase().match(/[^\s{}]+/g) ?? [''];
  return words[0] === 'raft' || words.includes('.raft');
}
