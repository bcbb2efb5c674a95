/** 课程中的标注和选择按钮。 */

import type { Catalogue } from '../catalogue';

export const pointing: Catalogue['pointing'] = {
  term: (term) => `任期 ${term}`,
  voted: (server) => `投给了 S${server}`,
  notVoted: '尚未投票',
  commit: (index) => `提交索引 ${index}`,
  msLeft: (ms) => `还剩 ${ms} ms`,
  timerHeld: '选举定时器：已停住',
  index: (indexes) => `索引 ${indexes}`,
  entry: (server, index) => `S${server}，索引 ${index}`,
  picker: '你的选择',
  server: '服务器',
  how: '可以在这里或图中选择。',
  picked: (name) => `已选择：${name}`,
  removed: (name) => `已取消：${name}`,
};
