import 'raft-playground';

document.querySelector('#app')!.innerHTML = `
  <raft-playground scenario="figure-7" speed="0.05" style="height: 40rem"></raft-playground>
  <p>Last elected: <output>none</output></p>
  <raft-playground lesson="figure-8" style="height: 44rem"></raft-playground>`;

document.querySelector('raft-playground')!.addEventListener('leaderchange', (event) => {
  document.querySelector('output')!.value = `S${event.detail.leader}`;
});
