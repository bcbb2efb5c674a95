/** 搜索框用到的日常说法。 */

import type { Catalogue } from '../catalogue';

export const searchWords: Catalogue['searchWords'] = {
  keywords: {
    'action:laboratory': '直方图，图 16，测量选举耗时，实验',
    'action:part': '网络分区，分裂，切断网络',
    'action:add-server': '节点，新增节点，扩容',
    'action:heal': '重新连接，结束分区',
    'action:crash': '停止服务器，关机',
    'action:restart': '复活，开机',
    'action:propose': '提议',
    'action:step-back': '回到过去，倒带',
    'action:slower': '慢动作，慢放，减速',
    'action:faster': '快进，加速',
    'action:present': '全屏，幻灯片，投影，讲课',
    'action:help': '快捷键',
    'action:hunt': '找缺陷',
    'action:worksheet': '练习纸，练习题，习题，讲义',
    'action:open-trace': '导入，记录，自己的实现',
  },
  worksheet: { name: '打印练习纸', about: '这一课的练习', needsLesson: '请先打开一课。' },
  view: '显示它',
  server: '选择它',
};
