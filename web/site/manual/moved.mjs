// Released addresses of the manual that have changed.

/** A page or a section, and its present place. Both are relative to `manual/docs/`. */
const MOVED = {
  'change-raft.html#questions': 'guide/break.html#guess',
  'cluster.html': 'guide/cluster.html',
  'embedding.html#download-sizes': 'measurements.html#download-sizes',
  'exhaustive.html#size-and-speed': 'measurements.html#exhaustive-search',
  'figures-publishing.html': 'notes.html',
  'figures.html#budgets': 'measurements.html#figures',
  'harm.html#in-the-page': 'guide/break.html#disable-a-rule-in-your-own-run',
  'harm.html#with-the-command': 'guide/search.html#find-the-harm',
  'internals/lab-command.html#measurements': 'measurements.html#go-labs-in-virtual-time',
  'internals/own-raft.html#measurements': 'measurements.html#go-servers-in-the-page',
  'internals/own-raft.html#published-solutions': 'measurements.html#published-go-solutions',
  'internals/page.html#frame-budgets': 'measurements.html#frames',
  'internals/workshop.html#measurements': 'measurements.html#build-your-own-raft',
  'lessons.html': 'guide/lessons.html',
  'page.html#the-front-page': 'guide/play.html#write-and-crash',
  'rules-caught.html': 'measurements.html#finding-disabled-rules',
  'rules-explored.html': 'measurements.html#finding-disabled-rules',
  'solve-server.html#evidence': 'measurements.html#the-solver',
  'solve.html#evidence': 'measurements.html#the-solver',
  'testing-your-raft.html': 'guide/write.html',
  'whatif.html#measurements': 'measurements.html#searching-a-changed-raft',
};

/** @type {{ from: string, anchor: string | undefined, to: string }[]} Without an anchor, the whole page has moved. */
export const MOVES = Object.entries(MOVED).map(([old, present]) => {
  const [page, anchor] = old.split('#');
  return { from: `manual/docs/${page}`, anchor, to: `manual/docs/${present}` };
});
