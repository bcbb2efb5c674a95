import { useState } from 'react';
import 'raft-playground';

export default function App() {
  const [leader, setLeader] = useState('none');
  return (
    <main>
      <raft-playground scenario="figure-7" speed={0.05} style={{ height: '40rem' }}
        onleaderchange={(event) => setLeader(`S${event.detail.leader}`)} />
      <p>Last elected: {leader}</p>
      <raft-playground lesson="figure-8" style={{ height: '44rem' }} />
    </main>
  );
}
