/** 编译和运行用户的 Go 代码。 */

import { timeText } from '../../../i18n/format';
import type { StallFact } from '../engine/stall/record';
import type * as en from './en';

function timeoutText(server: number, { leader, gapUs, hasHeard, intervalUs }: StallFact & { kind: 'timeout' }): string {
  const since = hasHeard ? `在收到 S${leader} 的心跳之后` : `没有收到 S${leader} 的心跳，在对方当选之后`;
  const heartbeats = intervalUs ? `心跳间隔最长为 ${timeText(intervalUs)}。` : '没有领导者发送过周期性的心跳。';
  return `S${server} ${since} ${timeText(gapUs)} 发起了选举。${heartbeats}请检查最短的选举超时内能否收到多次心跳，以及每次心跳是否都重置选举定时器。`;
}

function stallFact(server: number, fact: StallFact): string {
  switch (fact.kind) {
    case 'unanswered':
      return `S${server} 在好几个选举超时之内都没有回复最近收到的请求。`;
    case 'unfinished':
      return `S${server} 没有回复部分请求：运行结束时，处理函数仍在等待。`;
    case 'hasty':
      return `S${server} 在上一次选举之后仅 ${timeText(fact.gapUs)} 就再次发起选举。请检查候选人是否重置选举定时器，以及选举超时是否足够长。`;
    case 'timeout':
      return timeoutText(server, fact);
    case 'stays':
      return `S${server} 收到了任期 ${fact.seen} 的心跳，却仍停留在任期 ${fact.term}。`;
    case 'restless':
      return `S${server} 是任期 ${fact.term} 的领导者，却自己发起了下一次选举。领导者必须忽略选举定时器。`;
    case 'resigns':
      return `S${server} 没有进入更高的任期，却在任期 ${fact.term} 中不再担任领导者。`;
    case 'uncounted':
      return `S${server} 在任期 ${fact.term} 得到 ${fact.votes} 票（含自己的一票），却没有成为领导者。`;
    case 'ungranted':
      return '没有任何回复同意投票。';
  }
}

export const OWN: typeof en.OWN = {
  label: '你的 Raft',
  tab: '代码',
  ask: (courses) => `把含有 raft.go 的文件夹拖到页面上。代码在本浏览器中编译和运行，不会上传。支持的课程：${courses}。`,
  otherWays: '测试任何语言的 Raft',
  askForRun: '这次运行需要当时所用的代码。请把含有该 raft.go 的文件夹拖到页面上。',
  pickFolder: '选择文件夹',
  pickFiles: '选择文件',
  watchFolder: '监视文件夹',
  notInPackage: 'npm 包不含 Go 编译器。请使用 Playground 的完整站点，或按源码仓库的 README 在本机启动。',
  noToolchain: '本站构建时未包含 Go 编译器。请站点维护者安装 Go 后重新构建。',
  beingBuilt: '正在构建 Go 编译器，仅首次需要几分钟。完成后你的代码会自动运行。',
  notOpened: '无法打开。',
  loading: (megabytes) => `正在加载 Go 编译器（${megabytes} MB，只需下载一次）……`,
  compiling: '正在编译你的代码……',
  starting: '正在启动五台服务器……',
  copyMethod: '复制这个方法',
  copied: '方法已复制。',
  notCopied: '浏览器不允许复制。请选中文字后手动复制。',
  copyLink: '复制链接',
  linkCopied: '链接已复制。其中有种子和操作序列，不含你的代码。',
  aboutLink: '链接包含这次运行，但不包含你的代码。打开它需要同一份 raft.go。',
  linkInAddress: '链接已在地址栏中，请从那里复制。',
  linkTooLong: '这次运行太长，无法放入链接。请保存为文件。',
  saveRun: '保存运行',
  saveTrace: '保存轨迹',
  newRun: '重新运行',
  replay: '重放操作序列',
  otherCode: '载入其他文件夹',
  filter: '按文字或服务器筛选输出',
  output: (max) => `你的服务器的输出，最新的在前（最多 ${max} 行）。`,
  noOutput: '此刻没有可显示的输出。你的调试输出会显示在这里。',
  views: { source: '源码', output: '输出', run: '运行' },
  source: {
    file: '源文件',
    rerun: '再次运行',
    download: '下载文件',
    edited: '你的修改只存在于这个标签页中。要保留，请下载文件。',
    wouldBeLost: (files) => `新代码会替换你在这里对 ${files} 的修改。要保留这些修改，请先下载。`,
    downloadEdits: '下载我的修改',
    replace: '载入新代码',
  },
  lines: {
    cause: '可能的原因',
    failure: '出错',
    upTo: (time) => `截至 ${time}`,
    server: (server, id) => `S${server}（${id}）`,
    open: (place, name) => `转到 ${place}（函数 ${name}）`,
    more: '更多',
    roles: {
      term: '任期修改于',
      vote: '选票设置于',
      cleared: '选票清除于',
      log: '日志修改于',
      commit: '提交索引修改于',
      snapshot: '快照的索引修改于',
      applied: '命令应用于',
      assigned: '角色设置于',
      restored: '重启后的值设置于',
      saved: '最近一次保存于',
      erased: '未带上对应快照的写盘位于',
      sent: '请求发送于',
      replied: '回复到达于',
      handler: '消息处理于',
      unstored: '对日志中没有的条目回复了成功，位于',
      stopped: '代码停止于',
      unreached: '代码没有执行到',
      underLock: '此处仍持有锁：',
      keptLock: '此处之前没有解锁：',
    },
    waiting: (isAlone, reason) => `${isAlone ? '一' : '多'}个协程正在${reason}，位于`,
    waits: {
      reply: '等待回复',
      send: '等待向通道发送',
      lock: '等待锁',
      group: '等待 WaitGroup',
      receive: '等待从通道接收',
      select: '等待多个通道之一',
      condition: '等待条件变量',
      sleep: '休眠或轮询',
    },
    within: (name) => `（函数 ${name}）`,
    calledFrom: '，调用自',
    caution: '缺陷可能在别处，比如少写了一行，或者出在消息的发送方。你可以直接修改下面的代码。',
    outdated: '以上代码行及其行号来自修改之前。',
  },
  search: {
    start: '查找缺陷',
    stop: '停止',
    tried: (count, total) => `正在尝试随机故障：已试 ${count} 个操作序列，共 ${total} 个`,
    shortening: '已发现问题，正在缩短操作序列……',
    seeds: (count, total) => `正在用其他种子和时间尝试保存的操作：已试 ${count} 个，共 ${total} 个`,
    left: (minutes) => `约剩 ${minutes} 分钟`,
    onward: '查找其他类型',
  },
  verdict: {
    edited: '你的修改尚未测试',
    editedAdvice: '画面中的服务器运行的是修改之前的代码。请按“查找缺陷”测试新代码。',
    untested: '尚未测试',
    untestedAdvice: '请按“查找缺陷”，用随机故障测试你的代码。',
    fixed: '先前失败的运行现在通过了',
    fixedAdvice: '修改也可能改变时序，所以请再按一次“查找缺陷”。',
    found: '搜索发现了一个错误',
    stillFails: '先前失败的运行仍然失败',
    failsLater: '这次运行稍后会失败',
    failsLaterAdvice: '运行到那一刻时，这里会显示失败详情。',
    stillFailsAdvice: '要查看它，请在“代码”标签页的“运行”中按“重放操作序列”。',
    passed: (count) => `在 ${count} 个随机操作序列中未发现缺陷`,
    noOtherKind: (count) => `在 ${count} 个随机操作序列中未发现其他类型的缺陷`,
    nothingCommitted: (count) => `只测试了选举：${count} 个操作序列中没有任何提交`,
    coverage: (elections, committed, restarts, snapshots) =>
      `选举 ${elections} 次，提交条目 ${committed} 个，重启 ${restarts} 次，快照 ${snapshots} 次。`,
    passedElections: (count) => `在 ${count} 个随机操作序列的选举中未发现缺陷`,
    cutShort: (count) => `有 ${count} 次运行消息太多，没有检查到最后。`,
    passedOutside: (count) => `从外部看，${count} 个随机操作序列中没有出错`,
    elections: (count) => `选举 ${count} 次。`,
    noProof: '这不能证明代码正确。',
  },
  notes: {
    seed: (seed) => `种子 ${seed}。修改代码后，再把它拖到这里。`,
    found: (seed, before, after) => `用种子 ${seed} 发现。原有 ${before} 个操作，缩短后保留 ${after} 个。`,
    foundPlain: (seed) => `用种子 ${seed} 发现，不需要任何故障。`,
    foundByNetwork: (seed) => `用种子 ${seed} 发现，只需要该种子的网络故障。`,
    migrated: (seed) => `这次运行由较早的版本保存，那时的随机延迟不同。它的操作在这里用种子 ${seed} 会失败。`,
    migratedHolds: (seeds) =>
      `这次运行由较早的版本保存，那时的随机延迟不同。如果它原本显示了失败，那么换用其他种子和时间尝试 ${seeds} 次后仍未能重现。请重新查找缺陷。`,
    otherCode: '这个操作序列来自不同的代码或编译器，运行结果可能不同。',
    noLeader: '在没有故障的试运行中，你的服务器五秒内没有选出领导者。',
    onlyElections: (start) => `${start}() 还不接受命令，因此只测试选举和心跳，不测试日志、提交、重启和快照。`,
    noCommit: '在没有故障的试运行中，一条命令五秒内没有在所有服务器上应用。',
    harm: '这次运行在发现的问题之后继续注入故障，直到造成危害。按“重放操作序列”可回到原来的问题。',
    standIn: (name) => `这里没有包“${name}”，已用一个什么都不做的包代替。`,
    rerun: '这是用你修改后的代码运行的同一个操作序列。',
    fromOutside: '页面无法读取你的日志，因此只检查选举和已应用的命令，不测试重启和快照。',
    noVote: '没有哪个字段的行为像 votedFor，因此不检查单张选票，画面中的票数也可能偏少。',
    testMore: '让页面读取你的状态',
    shiftedIndexes: (shift) => `你的日志与 raftstore 中一样从 ${shift} 开始。页面显示的每个索引都要加上 ${shift}。`,
    noSaves: '你的代码还没有保存状态，因此不测试重启和持久性。',
    restoresLess: '试运行中，一次重启丢失了状态。请同时检查代码保存了什么、恢复了什么。',
  },
  blocked: '已阻塞',
  refusals: {
    write: (start) => `你的 ${start}() 还不接受命令。`,
    notInLab: '实验的 Raft 接口没有对应的调用。',
    notModelled:
      '对于你自己的服务器，只有“查找缺陷”会暂停它们或改变它们的时钟。磁盘故障和时断时续的链路只能在模拟中使用。',
    inTab: '对于你自己的服务器，请使用“查找缺陷”或“代码”标签页中的按钮。',
    unread: '页面无法读取你的服务器的状态，因此不测试这一项。',
    restart: '你的代码还没有保存状态，因此服务器无法重启。',
    noDisk: '这门课程不保存状态，也没有快照，因此服务器不会重启。',
    snapshot: '不测试快照：你的代码还没有快照，或者页面无法确认快照正确地缩短了日志。',
    lostIndex: '不测试快照：在试运行中，一台服务器重启后丢失了快照的索引。请把该索引与日志一起保存，并在启动时恢复。',
    ownFormat:
      '不测试快照：你的 Raft 似乎按自定义格式读写快照的字节。请原样传递这些字节，并把快照的索引和任期与日志一起保存。',
    hiddenNoops: '不测试快照：你的日志中似乎有 Start() 不计入的条目，因此页面无法判断快照覆盖了哪些条目。',
  },
  stalls: {
    waited: (seconds) => `在快速且不丢消息的网络中，这种情况持续了 ${seconds} 秒；时间线只显示开头一段。`,
    notApplied: (start) => `交给领导者 ${start}() 的命令始终没有被应用。`,
    fact: stallFact,
  },
  problems: {
    vote_reset: '选票在重启后丢失。',
    no_raft: '这些文件中没有本页面所支持课程的 Raft。',
    partial: (course) => `这些文件只是 ${course} 的 Raft 的一部分。`,
    several: (folders) => `多个文件夹都有 Raft：${folders}。`,
    package: (file, name, through) =>
      through
        ? `${file} 导入了“${through}”，它需要包“${name}”，但这里没有这个包。`
        : `${file} 导入了包“${name}”，但这里没有这个包。`,
    shared: (name) => `你的每台服务器都向包级变量“${name}”添加内容。`,
    interface: '本页面无法调用这份代码：有名称或类型与它所知的初始代码不同。',
    compile: '本页面无法编译这份代码。',
    memory: '浏览器内存不足。',
    loop: (server, us) => `S${server} 在 ${timeText(us)} 进入了从不等待的循环。`,
    flood: (server, max) => `S${server} 发送的消息太多：在途消息最多 ${max} 条。`,
    limit: (lines, seconds) => `已达上限：一次运行最多 ${lines} 条事件和输出，最长 ${seconds} 秒。`,
    panic: (server, us) => `S${server} 在 ${timeText(us)} 因错误而停止。`,
    stuck: (server, us) => `S${server} 已阻塞：从 ${timeText(us)} 起没有响应。`,
    diverged: (server, other, index) => `S${server} 和 S${other} 在索引 ${index} 应用了不同的命令。`,
    skipped: (server, index, before) => `S${server} 在索引 ${before} 之后直接应用了索引 ${index}。`,
    lost_snapshot: (server, index, held) =>
      held > 0
        ? `S${server} 从索引 ${index} 重启，却只有索引 ${held} 的旧快照。`
        : `S${server} 从索引 ${index} 重启，却没有对应的快照。`,
    wrong_snapshot: (server, index, held) =>
      held > 0
        ? `S${server} 把索引 ${held} 的快照当作索引 ${index} 的快照交给了上层服务。`
        : `S${server} 把空快照当作索引 ${index} 的快照交给了上层服务。`,
    resumed_elsewhere: (server, index, held) =>
      `S${server} 重启后应用了索引 ${index + 1}，但上层服务接下来需要的是索引 ${held + 1}。`,
    doubt: '页面无法可靠地读取你的服务器的状态，因此不下结论。',
  },
  advice: {
    courses: (courses) => `支持的课程：${courses}。其他 Raft 可以写一个小适配器，用命令“raft-sim test”测试。`,
    vote_reset: (server, make) =>
      `在试运行中，一台服务器重启后丢失了选票，因此 S${server} 可能在本任期投两次票。请检查选票是否已保存，${make} 是否读取了它，之后是否又覆盖了它。`,
    partial: '请拖入包含它们的整个文件夹。',
    folder: '请只拖入含有 raft.go 的那个文件夹。',
    package:
      '如果这是你自己的包，请拖入同时包含两者的文件夹；否则请运行“go mod vendor”后拖入含有 go.mod 的文件夹，或者去掉这个导入。',
    shared: '这里的每台服务器都是独立的程序，无法共享它。请把它移入你的结构体。',
    interface: '请按初始代码的方式声明它，再重新拖入整个文件夹。',
    compile:
      '如果“go build”也报告这些错误，请改正它们；否则请拖入包含 go.mod 的整个文件夹。本页面会替换课程的包，因此缺少你在其中添加的内容，以及其中一些少用的名称。',
    memory: '请关闭其他标签页或换用内存更大的设备，并检查代码中是否有无限增长的数据。',
    edits: '请在“代码”标签页中改正，再按“再次运行”。',
    loop: (seconds) => `它运行超过 ${seconds} 秒，已被终止。长期运行的循环必须休眠，或等待通道或条件变量。`,
    diverged: '所有服务器必须在每个索引应用同一条命令。',
    lost_snapshot: '上层服务丢失了命令，而日志中也已没有这些命令。每次写盘都必须保留最新的快照，重启之后也一样。',
    wrong_snapshot: '快照的字节和索引必须一起更新：请检查 Snapshot()、InstallSnapshot、每次写盘和 Make()。',
    unreadSnapshot: '它刚刚重启，而 Persister 中存有正确的快照。请在 Make() 中用 ReadSnapshot() 读取。',
    resumed_elsewhere: '上层服务重启后只有已落盘的快照。请把 lastApplied 初始化为该快照的索引；没有快照时为 0。',
    skipped: '每个索引都必须按顺序应用，且只应用一次。',
    flood: '请检查是否有不等待就不断发送的循环、过短的定时器，或每次收到回复都发出更多请求。',
    panic: '它被视为已崩溃。它的输出在“代码”标签页中。',
    stuck: '这可能是死锁，也可能是某个处理函数一直不返回。“代码”标签页列出了它的每个协程在哪里等待。',
    method: '请添加下面的方法，换成你自己的字段名。它应列出快照之后的条目，并且不要加锁。',
    ownMethod: '请检查你的 PlaygroundState() 方法。如果它没有问题，这就是你的 Raft 的缺陷。',
  },
  doubts: {
    field: (name) => `当作 ${name} 读到的值与服务器的行为不符。`,
    start: (server, index, start) => `S${server} 的 ${start}() 返回索引 ${index}，但它的日志似乎并不在那里结束。`,
    apply: (server, index) => `S${server} 应用了索引 ${index} 的命令，但它的日志在那里似乎没有这条命令。`,
    committing: (server, index) => `S${server} 在上层服务生成快照时 commitIndex 是 ${index}，这可能还不是最终的值。`,
    log_end: (server, index) => `S${server} 请求投票时称最后的索引是 ${index}，但它的日志似乎并不在那里结束。`,
    snapshot: (server, index) => `S${server} 在索引 ${index} 的快照与它先前的日志不符。`,
  },
};
