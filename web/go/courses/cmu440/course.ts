/** CMU 15-440 and 15-640, project 2. */

import type { Course } from '../course';

const withNames = (make: string, start: string): Course => ({
  folder: 'cmu440',
  title: 'CMU 15-440 (15-640)',
  entry: new RegExp(String.raw`^func ${make}\(\s*\w+ \[\]\*rpc\.ClientEnd,\s*\w+ int,\s*\w+ chan\b`, 'm'),
  standIns: { rpc: /(^|\/)rpc$/ },
  hasDisk: false,
  names: { make, start, id: 'me', firstId: 0 },
  declarations: () => `var playgroundMake = ${make}\nconst playgroundStart = "${start}"\n`,
});

export const cmu440 = withNames('NewPeer', 'PutCommand');
/** An earlier version of the project has MIT's names. */
export const cmu440WithMake = withNames('Make', 'Start');
