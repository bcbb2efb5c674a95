/** One sample for each value in the engine's refusals and sentences. All numbers differ, so a swapped value changes the text. */
export const ENGINE_VALUES: Readonly<Record<string, unknown>> = {
  ...{ server: 11, from: 12, to: 13, leader: 14, voters: [15, 16, 17], learners: [18] },
  ...{ term: 21, index: 22, entries: { first: 23, last: 24 }, replicas: 25, upto: 26, snapshot: 27, applied: 28 },
  ...{ message: 31, wall: 32, at_most: 33, us_ago: 34, claimed: 35, issued: 36, ms: 37, percent: '38.5', limit: 39 },
  ...{
    field: 'f41',
    found: 42,
    expected: '43',
    key: 'k44',
    value: '45',
    name: 'RequestVote',
    why: '46',
    because: 'twice',
  },
};
