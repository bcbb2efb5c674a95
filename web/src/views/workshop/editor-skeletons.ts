/** The code with which a learner starts. It loads, and fails stage 1 until its three gaps are filled. */

import type { Language } from '../../engine/workshop/types';
import { EDITOR } from '../../i18n/en/workshop-editor';

const javascript = (): string => `// ${EDITOR.skeleton.head}
class Raft extends Server {
  onStart() {
    this.resetElectionTimer();
  }

  resetElectionTimer() {
    this.setTimer('election', 150 + Math.random() * 150);
  }

  onTimer(name) {
    if (name === 'election') this.startElection();
  }

  startElection() {
    this.role = 'candidate';
    // 1. ${EDITOR.skeleton.term('this.currentTerm', 'this.votedFor = this.id')}

    // 2. ${EDITOR.skeleton.timer('this.resetElectionTimer()')}

    const request = { type: 'RequestVote', term: this.currentTerm };
    for (const peer of this.peers) {
      // 3. ${EDITOR.skeleton.send('this.send(peer, request)')}

    }
  }
}
`;

const python = (): string => `# ${EDITOR.skeleton.head}
class Raft(Server):
    def onStart(self):
        self.resetElectionTimer()

    def resetElectionTimer(self):
        self.setTimer('election', 150 + random() * 150)

    def onTimer(self, name):
        if name == 'election':
            self.startElection()

    def startElection(self):
        self.role = 'candidate'
        # 1. ${EDITOR.skeleton.term('self.currentTerm', 'self.votedFor = self.id')}

        # 2. ${EDITOR.skeleton.timer('self.resetElectionTimer()')}

        request = {'type': 'RequestVote', 'term': self.currentTerm}
        for peer in self.peers:
            # 3. ${EDITOR.skeleton.send('self.send(peer, request)')}
            pass
`;

/** Its comments are in the page's language. */
export const skeleton = (language: Language): string => (language === 'python' ? python() : javascript());
