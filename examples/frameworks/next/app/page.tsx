'use client';

import { useEffect, useRef, useState } from 'react';
import 'raft-playground';
import type { RaftPlayground } from 'raft-playground';

export default function Page() {
  const playground = useRef<RaftPlayground>(null);
  const [leader, setLeader] = useState('none');
  useEffect(() => {
    const listening = new AbortController();
    playground.current?.addEventListener('leaderchange', (event) => setLeader(`S${event.detail.leader}`), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return (
    <main>
      <raft-playground ref={playground} scenario="figure-7" speed={0.05} style={{ height: '40rem' }} suppressHydrationWarning />
      <p>Last elected: {leader}</p>
      <raft-playground lesson="figure-8" style={{ height: '44rem' }} suppressHydrationWarning />
    </main>
  );
}
