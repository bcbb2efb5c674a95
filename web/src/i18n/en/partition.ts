/** The texts of strokes on the stage, and of the labels of a partition's groups. */

import { spoken } from '../registry';

export const PARTITION = spoken('partition', {
  servers: (count: number) => `${count} servers`,
  count: (have: number, of: number) => `${have} of ${of}`,
  joint: (oldHave: number, oldOf: number, have: number, of: number) =>
    `${oldHave} of ${oldOf} old, ${have} of ${of} new`,
  noVoters: 'No running voter here',
  outlooks: {
    commits: (count: string) => `${count}: commits`,
    can_elect: (count: string) => `${count}: can elect`,
    waits: (count: string) => `${count}: waits`,
    majority: (count: string) => `${count}: majority`,
    no_majority: (count: string) => `${count}: no majority`,
  },
  details: {
    stopped: (count: number) => `${count} not running`,
    withoutVote: (count: number) => `${count} without a vote`,
    noLeader: 'no leader',
    noLeaderYet: 'no leader yet',
    leads: (server: number) => `S${server} leads`,
    stillLeads: (server: number) => `S${server} still leads`,
  },
  write: (value: string) => `Write ${value} here`,
  writeShort: 'Write',
  preview: {
    cutOff: (count: number, all: number) => `Cut off ${count} of ${all}`,
    link: (one: number, other: number) => `Cut the link S${one}–S${other}`,
    crossed: 'Cut the links under this wall',
    edge: (server: number) => `Release to cut off S${server}`,
    join: (server: number, names: string) => `S${server} joins ${names}`,
    joinAll: 'Join all servers',
  },
  hints: {
    nothing: 'Nothing was cut. Circle the servers to cut off.',
    everyServer: 'That is the whole cluster. Circle only the servers to cut off.',
    already: (names: string) => `Already cut off: ${names}.`,
    moved: (server: number) => `You moved S${server}. To cut it off, start beside it and circle it.`,
    noLeader: 'Only a leader accepts writes, and this side has too few votes to elect one.',
    noLeaderYet: 'Only a leader accepts writes. Wait until this side has elected one.',
  },
});
