/** 搜索框用到的日常说法。 */

import type { Catalogue } from '../catalogue';

export const searchWords: Catalogue['searchWords'] = {
  fillers:
    '为什么 怎么办 怎么样 怎么 怎样 什么 如何 如果 可以 是否 一个 一直 的 了 吗 呢 会 是 有 被 把 在 我 它 要 能 还 就 和 或 后',
  synonyms: '崩溃 杀死 杀掉 死掉 死机 挂了 死了/服务器 结点/奇数 偶数 单数/接替 接管/丢失 丢了/当选 获胜 赢',
  keywords: {
    'lesson:figure-8': '图 8',
    'lesson:asked-twice': '会话，去重，幂等',
    'lesson:reads': '线性一致读',
    'lesson:pre-vote': '预投票',
    'lesson:joint-consensus': '联合共识，成员变更',
    'lesson:joining-and-leaving': '学习者',
    'scene:introduction': '什么是 Raft，原理，入门，教程，课程',
    'scene:leader-dies': '崩溃，故障转移，选举要多久',
    'scene:two-leaders': '网络分区，脑裂，双主，多个领导者',
    'scene:split-vote': '选票瓜分，平票，分裂，相同的超时，两个候选人',
    'scene:majority-dies': '失去多数派，多数派丢失，不可用',
    'scene:cut-off-leader': '旧领导者收到的写入，写入丢失，网络分区，少数派',
    'scene:ask-follower': '重定向，转发请求',
    'scene:figure-6': '日志复制，追赶',
    'scene:figure-7': '日志冲突，修复，截断',
    'scene:figure-10': '成员变更',
    'action:laboratory': '直方图，图 16，测量选举耗时，实验',
    'action:part': '网络分区，分裂，切断网络',
    'action:add-server': '节点，新增节点，扩容',
    'action:heal': '重新连接，结束分区',
    'action:crash': '停止服务器，关机',
    'action:restart': '复活，开机',
    'action:propose': '写入',
    'action:slower': '慢动作，慢放，减速',
    'action:faster': '快进，加速',
    'action:present': '全屏，幻灯片，投影，讲课',
    'action:hunt': '破坏，找缺陷',
    'action:first-screen': '欢迎，指南，首页',
    'action:open-trace': '导入，记录，自己的实现',
  },
  minutes: (minutes) => `${minutes} 分钟`,
};
