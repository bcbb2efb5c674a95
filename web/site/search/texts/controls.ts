/** What the search adds to the page's own texts of its controls and signs. */

/** The things on the stage that have a menu. */
export type Target = 'server' | 'message' | 'link' | 'wall' | 'stage';
export type Subject = Target | 'log' | 'timeline';

/** Where each sign of the help appears, by its English name. The others are on the stage as a whole. */
export const SIGN_SUBJECTS: Readonly<Record<string, Subject>> = {
  Fill: 'server',
  Value: 'server',
  Stripes: 'server',
  Outline: 'server',
  Lines: 'link',
  Members: 'server',
  Ring: 'server',
  Messages: 'message',
  Arrowhead: 'message',
  'Filled drop': 'message',
  Hollow: 'message',
  Cross: 'message',
  Timeline: 'timeline',
  Boxes: 'log',
  Dots: 'log',
};

const inQuotes = (path: readonly string[]): string => path.map((label) => `“${label}”`).join(' › ');

const en = {
  subjects: {
    server: 'Server',
    message: 'Message',
    link: 'Link',
    wall: 'Wall',
    stage: 'Stage',
    log: 'Log',
    timeline: 'Timeline',
  },
  title: (subject: string, name: string): string => `${subject}: ${name}`,
  openMenu: {
    server: 'Right-click or long-press a server',
    message: 'Pause the run, right-click or long-press a message',
    link: 'Right-click or long-press the line between two servers',
    wall: 'Right-click or long-press a wall',
    stage: 'Right-click or long-press an empty part of the stage',
  },
  steps: (openMenu: string, path: readonly string[]): string => `${openMenu}, and choose ${inQuotes(path)}.`,
  cutOneWay: 'Cut one direction',
  logMarks: 'Marks in the table',
  serverCount: {
    title: 'Number of servers',
    steps: (setup: string): string => `Press “${setup}”, and choose a number.`,
  },
  /** Other names, by the id of a control or sign. Actions also have those of `SEARCH_WORDS`. */
  otherNames: {
    'server-count': 'change the number of servers, how many servers, cluster size, more servers, fewer servers',
    timeout: 'force a timeout, force an election',
    transfer: 'transfer leadership',
    pause: 'freeze a server',
    'cut-one-way': 'one-way link',
    clock: 'set a clock drift',
    cut: 'disconnect two servers',
    loss: 'lose messages',
    drop: 'lose a message',
    delay: 'delay a message',
    boxes: 'dashed log entry, solid log entry',
    fill: 'colours',
    value: 'no x, the value of x on a server',
  } as Readonly<Record<string, string>>,
};

const zhHans: typeof en = {
  subjects: {
    server: '服务器',
    message: '消息',
    link: '链路',
    wall: '墙',
    stage: '舞台',
    log: '日志',
    timeline: '时间线',
  },
  title: (subject, name) => `${subject}：${name}`,
  openMenu: {
    server: '右键点击或长按一台服务器',
    message: '先暂停，右键点击或长按一条消息',
    link: '右键点击或长按两台服务器之间的连线',
    wall: '右键点击或长按一道墙',
    stage: '右键点击或长按舞台的空白处',
  },
  steps: (openMenu, path) => `${openMenu}，再选择${inQuotes(path)}。`,
  cutOneWay: '切断一个方向',
  logMarks: '表格中的标记',
  serverCount: {
    title: '服务器数量',
    steps: (setup) => `点击“${setup}”，再选择数量。`,
  },
  otherNames: {
    'server-count': '修改服务器数量，集群规模',
    timeout: '强制超时，触发选举',
    transfer: '移交领导权',
    pause: '冻结服务器',
    'cut-one-way': '单向链路',
    cut: '断开两台服务器',
    loss: '丢包',
    boxes: '虚线框，虚线条目',
    value: '没有 x',
  },
};

export const CONTROL_TEXTS = { en, 'zh-Hans': zhHans };
