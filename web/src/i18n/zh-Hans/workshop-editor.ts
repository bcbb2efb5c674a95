/** “自己实现 Raft”的编辑器，以及初始代码中的注释。 */

import type { Catalogue } from '../catalogue';

export const workshopEditor: Catalogue['workshopEditor'] = {
  label: '你的 Raft 代码',
  leave: '先按 Esc 再按 Tab，即可离开编辑器。',
  tooLong: (found, most) => `没有插入任何内容：代码将达到 ${found} 个字符，而上限是 ${most} 个。`,
  noPython: '无法下载 Python 的语法高亮。你仍然可以编辑代码。',
  did: {
    from: (server) => `来自 S${server}`,
    reply: (server) => `回复 ${server}`,
    timer: (name, ms) => `${ms} ms 后触发 ${name}`,
    cleared: (name) => `停止 ${name}`,
    save: '写盘',
    apply: (what) => `应用 ${what}`,
    restore: (index) => `恢复到索引 ${index}`,
  },
  skeleton: {
    head: '五台服务器都运行这个类。每次修改都会重新运行测试。',
    term: (field) => `进入新任期：把 ${field} 加 1`,
    vote: (field, id) => `投票：把 ${field} 设为 ${id}`,
    timer: (call) => `稍后重试：调用 ${call}`,
    send: (call) => `请求投票：调用 ${call}`,
  },
  phrases: {
    Find: '查找',
    Replace: '替换为',
    next: '下一个',
    previous: '上一个',
    all: '全部',
    'match case': '区分大小写',
    regexp: '正则表达式',
    'by word': '全词匹配',
    replace: '替换',
    'replace all': '全部替换',
    close: '关闭',
    'current match': '当前匹配',
    'on line': '所在行',
    'replaced match on line $': '已替换第 $ 行的匹配',
    'replaced $ matches': '已替换 $ 处匹配',
    'Go to line': '跳转到行',
    go: '跳转',
    Completions: '补全',
    'Selection deleted': '已删除所选内容',
  },
};
