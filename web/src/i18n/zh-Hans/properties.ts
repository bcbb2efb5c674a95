/** Raft 所保证的性质：叫什么，说的是什么。 */

import type { Catalogue } from '../catalogue';

export const properties: Catalogue['properties'] = {
  list: {
    election_safety: ['选举安全性', '在一个任期内，至多选出一个领导者。'],
    leader_append_only: ['领导者只追加', '领导者从不覆盖或删除自己日志中的条目；它只追加。'],
    log_matching: ['日志匹配', '如果两份日志含有索引和任期都相同的条目，那么到该条目为止，两份日志完全相同。'],
    leader_completeness: ['领导者完整性', '在某个任期提交的内容，存在于之后所有任期的领导者的日志中。'],
    state_machine_safety: ['状态机安全性', '所有服务器以同样的顺序应用同样的条目，并得到同样的状态。'],
    one_vote_per_term: ['每任期一票', '一台服务器在一个任期内只投票给一个候选人，即使其间重启也是如此。'],
    terms_never_fall: ['任期从不下降', '一台服务器的任期，以及其日志中的任期，只升不降，即使重启也是如此。'],
    indexes_never_fall: ['索引从不下降', '已知提交的内容，或已知跟随者持有的内容，此后始终已知。只有跟随者的磁盘丢失条目时，matchIndex 才会下降。'],
    one_author_per_term: ['每任期一个作者', '一个任期的条目都来自该任期的领导者。'],
    own_term_commit: ['只靠本任期提交', '领导者只对自己任期的条目计数；更早的条目随之一同提交。'],
    durable_before_sent: ['先持久化再发送', '服务器承诺的内容，在消息发出之前就已写到磁盘上。'],
    committed_is_durable: ['已提交即持久', '已提交的内容在多数派的磁盘上，并且每个多数派中始终有一块磁盘保存着它。'],
    acknowledged_writes_survive: ['已确认的写入不会丢失', '客户端被告知已写入的内容已经提交，并会一直保留。'],
    membership_safety: ['成员变更安全性', '新旧成员绝不可能各自决定：成员变更一次接着一次地进行。'],
    linearizable_reads: ['线性一致读', '读取能看到在它被请求之前已响应的一切。'],
    linearizability: ['线性一致性', '客户端得到的响应符合某一个顺序，其中每项操作恰好执行一次，且介于它的请求与响应之间。'],
  },
};
