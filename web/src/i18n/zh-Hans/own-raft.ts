/** 编译和运行用户的 Go 代码。 */

import type { Catalogue } from '../catalogue';
import { timeText } from '../format';
import type { Pattern, Stall } from '../../engine-data';

function stallText(stall: Stall): string {
  switch (stall.kind) {
    case 'no_leader':
      return '选不出领导者。';
    case 'no_commit':
      return '新命令无法提交。';
    case 'behind':
      return `S${stall.server} 一直没有追上：已提交 ${stall.committed} 个条目，它只应用了 ${stall.applied} 个。`;
    case 'no_campaign':
      return `S${stall.server} 收不到任何消息，却${stall.times ? '只请求了一次投票' : '从不请求投票'}。`;
    case 'same_term':
      return `S${stall.server} 请求投票时没有进入新的任期。`;
    case 'unstable':
      return `先后选出了 ${stall.leaders} 个领导者，没有一个能维持下去。`;
    case 'rival':
      return `S${stall.leader} 是领导者，但 S${stall.server} 没有跟随它。`;
    case 'not_replicated':
      return `新命令没有进入 S${stall.server} 的日志。`;
    case 'no_snapshot':
      return `S${stall.server} 被要求生成快照，但它的日志没有变短。`;
  }
}

function patternText(it: Pattern): string {
  switch (it.kind) {
    case 'silence':
      return '服务器都不再发送消息。';
    case 'refusals':
      return `S${it.server} 已拒绝 ${it.count} 个 prevLogIndex 为 ${it.index} 的请求，领导者始终没有越过这个位置。`;
    case 'leaders_replaced':
      return `先后选出了 ${it.leaders} 个领导者，每个都很快被取代。`;
    case 'terms_without_winner':
      return `已有 ${it.terms} 个任期无人当选。`;
    case 'nothing_sent_to':
      return `领导者 S${it.leader} 不再向 S${it.server} 发送消息。`;
    case 'not_applied':
      return `S${it.server} 知道条目 ${it.commit} 已提交，却没有应用它。`;
    case 'copies_not_counted':
      return `多数派已有条目 ${it.index}，但领导者 S${it.leader} 没有提交它。`;
  }
}

export const own: Catalogue['own'] = {
  label: '你的 Raft',
  tab: '代码',
  ask: '把含有 raft.go 的文件夹拖到页面上（MIT 6.5840 或 6.824 实验）。代码在本浏览器中编译和运行，不会上传。',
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
    edited: '你的修改只存在于这个页面中。要保留，请下载文件。',
  },
  lines: {
    cause: '可能的原因',
    failure: '出错',
    server: (server, me) => `S${server}（me = ${me}）`,
    roles: {
      term: 'currentTerm 修改于',
      vote: 'votedFor 设置于',
      cleared: 'votedFor 清除于',
      log: '日志修改于',
      commit: 'commitIndex 修改于',
      snapshot: '快照的索引修改于',
      applied: '命令应用于',
      assigned: '角色修改于',
      saved: '最近一次保存于',
      sent: '请求发送于',
      replied: '回复到达于',
      handler: '请求处理于',
      stopped: '代码停止于',
    },
    within: (name) => `（函数 ${name}）`,
    calledFrom: '，调用自',
    caution: '这些行在那个时刻运行过。缺陷可能在别处，比如少写了一行。',
  },
  search: {
    start: '查找缺陷',
    stop: '停止',
    tried: (count, total) => `正在尝试随机故障：已试 ${count} 个操作序列，共 ${total} 个`,
    shortening: '已发现问题，正在缩短操作序列……',
    seeds: (count, total) => `正在用其他种子尝试保存的操作：已试 ${count} 个，共 ${total} 个`,
    left: (minutes) => `约剩 ${minutes} 分钟`,
    onward: '查找其他类型',
  },
  verdict: {
    untested: '尚未测试',
    untestedAdvice: '这次运行到目前没有出错。请按“查找缺陷”，用随机故障测试你的代码。',
    fixed: '先前失败的运行现在通过了',
    fixedAdvice: '修改也可能改变时序，所以请再按一次“查找缺陷”。',
    stillFails: '先前失败的运行仍然失败',
    stillFailsAdvice: '要查看它，请在“代码”标签页的“运行”中按“重放操作序列”。',
    passed: (count) => `在 ${count} 个随机操作序列中未发现缺陷`,
    noOtherKind: (count) => `在 ${count} 个随机操作序列中未发现其他类型的缺陷`,
    nothingCommitted: (count) => `只测试了选举：${count} 个操作序列中没有任何提交`,
    coverage: (elections, committed, restarts, snapshots) =>
      `选举 ${elections} 次，提交条目 ${committed} 个，重启 ${restarts} 次，快照 ${snapshots} 次。`,
    passedOutside: (count) => `从外部看，${count} 个随机操作序列中没有出错`,
    elections: (count) => `选举 ${count} 次。`,
    noProof: '这不能证明代码正确。',
  },
  stall: {
    what: stallText,
    waited: (us) => `所有故障已在 ${timeText(us)} 前结束，多数派彼此连通。`,
    pattern: patternText,
  },
  notes: {
    seed: (seed) => `种子 ${seed}。修改代码后，再把它拖到这里。`,
    found: (seed, before, after) => `用种子 ${seed} 发现。原有 ${before} 个操作，缩短后保留 ${after} 个。`,
    foundPlain: (seed) => `用种子 ${seed} 发现，不需要任何故障。`,
    migrated: (seed) => `这次运行由较早的版本保存，那时的随机延迟不同。它的操作在这里用种子 ${seed} 会失败。`,
    migratedHolds: (seeds) =>
      `这次运行由较早的版本保存，那时的随机延迟不同。它的操作用 ${seeds} 个种子都没有失败。如果它原本显示了缺陷，请重新查找。`,
    otherCode: '这个操作序列来自不同的代码或编译器，运行结果可能不同。',
    noLeader: '在没有故障的试运行中，你的服务器五秒内没有选出领导者。',
    noCommit: '在没有故障的试运行中，一条命令五秒内没有在所有服务器上应用。',
    rerun: '这是用你修改后的代码运行的同一个操作序列。',
    fromOutside: '页面无法读取你的日志，因此只检查选举和命令的应用顺序，不测试重启、快照和进展。',
    noVote: '没有哪个字段的行为像 votedFor，因此不检查单张选票。',
    lostVote: '在试运行中，选票在重启后丢失了：要么没有保存它，要么读出之后又被重置。',
    testMore: '让页面读取你的状态',
    noSaves: '你的代码还没有保存状态，因此不测试重启和持久性。',
  },
  refusals: {
    notInLab: '实验的 Raft 接口没有对应的调用。',
    notModelled:
      '对于你自己的服务器，只有“查找缺陷”会暂停它们或改变它们的时钟。磁盘故障和时断时续的链路只能在模拟中使用。',
    simulation: '规则、预投票和对比属于模拟；你的服务器只运行你的代码。',
    inTab: '对于你自己的服务器，请使用“查找缺陷”或“代码”标签页中的按钮。',
    unread: '页面无法读取你的服务器的状态，因此不测试这一项。',
    restart: '你的代码还没有保存状态，因此服务器无法重启。',
    snapshot: '不测试快照：页面无法确认 Snapshot() 正确地缩短了日志。',
    leader: (seconds) => `接下来 ${seconds} 秒内没有服务器当选。`,
    commit: (seconds) => `接下来 ${seconds} 秒内没有提交。`,
    branches: (max) => `已达上限：最多 ${max} 个分支。`,
    ended: '运行到此结束。请回到更早的时刻，或重新运行。',
  },
  stageRefusals: {
    restart: '从第 10 关起服务器才有磁盘，才能重启。',
    snapshot: '快照从第 11 关开始。',
    noMethod: '你的类没有对应的方法。',
    onlyTests: '只有测试会暂停你的服务器或改变它们的时钟。',
    rerun: '要再次运行某个测试，请点击它的名称。',
  },
  problems: {
    no_raft: '这些文件中都没有实验的 Make() 函数。',
    several: (folders) => `多个文件夹都有 Make() 函数：${folders}。`,
    package: (file, name) => `${file} 导入了包“${name}”，但这里没有这个包。`,
    compile: '你的代码无法编译。',
    download: (name) => `无法下载 ${name}。`,
    memory: '浏览器内存不足。',
    loop: (server, us) => `S${server} 在 ${timeText(us)} 进入了从不等待的循环。`,
    flood: (server, max) => `S${server} 发送的消息太多：在途消息最多 ${max} 条。`,
    limit: (lines, seconds) => `已达上限：一次运行最多 ${lines} 条事件和输出，最长 ${seconds} 秒。`,
    panic: (server, us) => `S${server} 在 ${timeText(us)} 因错误而停止。`,
    stuck: (server, us) => `S${server} 从 ${timeText(us)} 起没有响应，它的锁一直被占用。`,
    diverged: (server, other, index) => `S${server} 和 S${other} 在索引 ${index} 应用了不同的命令。`,
    skipped: (server, index, before) => `S${server} 在索引 ${before} 之后直接应用了索引 ${index}。`,
    doubt: '页面无法可靠地读取你的服务器的状态，因此不下结论。',
  },
  advice: {
    folder: '请只拖入含有 raft.go 的那个文件夹。',
    package: '如果这是你自己的包，请拖入同时包含两者的文件夹；否则请去掉这个导入。',
    compile: '请改正后重新拖入。如果有名称未定义，请拖入整个文件夹。',
    download: '请检查网络连接，然后重新拖入代码。',
    memory: '请关闭其他标签页或换用内存更大的设备，并检查代码中是否有无限增长的数据。',
    loop: (seconds) => `它已在 ${seconds} 秒后被终止。长期运行的循环必须休眠，或等待通道或条件变量。`,
    diverged: '所有服务器必须在每个索引应用同一条命令。',
    skipped: '每个索引都必须按顺序向 applyCh 发送，且只发送一次。',
    flood: '请检查是否有不等待就不断发送的循环。',
    panic: '它被视为已崩溃。它的输出在“代码”标签页中。',
    stuck: (places) => `它的协程正在这些位置等待：${places}。`,
    method: '请添加下面的方法，换成你自己的字段名，再重新拖入代码。它应列出快照之后的条目，并且不要加锁。',
    ownMethod: '请检查你的 PlaygroundState() 方法。如果它没有问题，这就是你的 Raft 的缺陷。',
  },
  doubts: {
    field: (name) => `当作 ${name} 读到的值与服务器的行为不符。`,
    start: (server, index) => `S${server} 的 Start() 返回索引 ${index}，但它的日志似乎并不在那里结束。`,
    apply: (server, index) => `S${server} 应用了索引 ${index} 的命令，但它的日志在那里似乎没有这条命令。`,
    log_end: (server, index) => `S${server} 请求投票时称最后的索引是 ${index}，但它的日志似乎并不在那里结束。`,
    snapshot: (server, index) => `S${server} 在索引 ${index} 的快照与它先前的日志不符。`,
  },
};
