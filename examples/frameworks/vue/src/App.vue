<script setup lang="ts">
import { ref } from 'vue';
import 'raft-playground';

const leader = ref('none');
</script>

<template>
  <raft-playground scenario="figure-7" :speed="0.05" style="height: 40rem"
    @leaderchange="leader = `S${$event.detail.leader}`" />
  <p>Last elected: {{ leader }}</p>
  <raft-playground lesson="figure-8" style="height: 44rem" />
</template>
