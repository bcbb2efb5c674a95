/** 客户端的泳道。 */

import { timeText } from '../format';
import type { Catalogue } from '../catalogue';

const nothing = '空';

export const clients: Catalogue['clients'] = {
  name: '客户端的操作',
  kind: '按时间排列的泳道',
  about: '方向键在时间中前后移动，并在操作之间移动；+ 和 − 缩放，Enter 转到所标的操作，End 回到现在。',
  who: (client, slot, isRecorded) => (isRecorded || client > 1 ? [`客户端 ${client}`, `客户端 ${client}`] : client === 1 ? ['你的客户端', '你的'] : [slot > 0 ? `你，直接（${slot + 1}）` : '你，直接', '直接']),
  legend: { write: '写入', read: '读取', unknown: '没有响应', open: '等待中', stale: '错误' },
  none: '还没有客户端发出请求。请写入一个值，或者读取。',
  gone: '更早的操作没有保留。',
  text: ({ kind, key, value, outcome }) => (kind !== 'read' ? `${key}${value}` : outcome === 'answered' ? `${key} → ${value ?? nothing}` : `${key}?`),
  did: ({ kind, key, value, outcome }) =>
    kind === 'write' ? `写入 ${key}${value ?? ''}` : kind === 'append' ? `追加 ${key}${value ?? ''}` : outcome === 'answered' ? `读取 ${key} → ${value ?? nothing}` : `读取 ${key}`,
  outcomes: { open: '正在等待响应', answered: '已响应', unknown: '没有响应就结束了：可能已完成，可能没有，也可能之后才完成', unseen: '经过得太快，没有看到结果' },
  stale: '错误：没有任何操作顺序能解释它',
  named: (who, did) => `${who}：${did}`,
  story: (us, ended, tries, what, time = timeText) => `请求于 ${time(us)}${ended ? `，${ended}` : ''}${tries > 1 ? `，共请求 ${tries} 次` : ''}${what ? `；${what}` : ''}。`,
  answered: (us, by, time = timeText) => `${by > 0 ? `由 S${by} ` : ''}响应于 ${time(us)}`,
  ended: (us, time = timeText) => `结束于 ${time(us)}`,
  table: { head: '各项操作，最新的在前；时间以 ms 计', who: '客户端', what: '操作', when: '请求于', until: '响应于', outcome: '结果' },
  goTo: (what, us, time = timeText) => `转到“${what}”，请求于 ${time(us)}`,
  latest: (count) => `最新的 ${count} 项。`,
};
