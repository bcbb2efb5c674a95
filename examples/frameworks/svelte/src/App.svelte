<script lang="ts">
  import 'raft-playground';
  import type { RaftPlaygroundEventMap as Events } from 'raft-playground';

  let leader = $state('none');
  const onleaderchange = (event: Events['leaderchange']) => (leader = `S${event.detail.leader}`);
</script>

<raft-playground scenario="figure-7" speed={0.05} style="height: 40rem" {onleaderchange}></raft-playground>
<p>Last elected: {leader}</p>
<raft-playground lesson="figure-8" style="height: 44rem"></raft-playground>
