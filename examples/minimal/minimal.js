// The idea of the Raft Playground in one script: simulate a cluster, draw it, and let the user partition it.
// The build puts this file beside raft-engine.js, and raft-wasm/README.md describes that module.
import init, { Playground } from './raft-engine.js';

const SPEED = 0.08; // Virtual seconds per real second. At full speed, a message would arrive within two frames.
const STAGE = 10_000; // The engine's coordinates go from 0 to 10,000.
const WALLS_MAX = 64; // The engine's limit.
const ROLE_COLOURS = { follower: '#dbeafe', candidate: '#e9d5ff', leader: '#fcd34d' };
const [INK, LINK_COLOUR, WALL_COLOUR, MESSAGE_COLOUR] = ['#1f2937', '#cbd5e1', '#dc2626', '#0d9488'];

const canvas = document.querySelector('canvas');
const pen = canvas.getContext('2d');
const writeButton = document.querySelector('#write');
const healButton = document.querySelector('#heal');

// 1. Start five servers. The same seed and inputs always give the same run.
await init();
const cluster = new Playground({ servers: 5, seed: 1 });
const leaders = () => cluster.state_without_logs().servers.filter(({ role }) => role === 'leader');

// 2. Turn the user's actions into inputs. A wall blocks all messages that would cross it.
let draggedWall = null;
let wallCount = 0;
let writeCount = 0;

function stagePoint(event) {
  const toStage = (pixels) => Math.round(STAGE * Math.min(Math.max(pixels / canvas.clientWidth, 0), 1));
  return [toStage(event.offsetX), toStage(event.offsetY)];
}

canvas.onpointerdown = (event) => {
  const [x, y] = stagePoint(event);
  draggedWall = { ax: x, ay: y, bx: x, by: y };
  canvas.setPointerCapture(event.pointerId);
};
canvas.onpointermove = (event) => {
  if (draggedWall) [draggedWall.bx, draggedWall.by] = stagePoint(event);
};
// Unlike pointerup, this also fires when the browser cancels the drag.
canvas.onlostpointercapture = () => {
  const wall = draggedWall;
  draggedWall = null;
  const isLine = wall && Math.hypot(wall.bx - wall.ax, wall.by - wall.ay) > 300; // A tap draws no wall.
  const hasRoom = cluster.state_without_logs().walls.length < WALLS_MAX;
  if (isLine && hasRoom) cluster.apply({ kind: 'wall', wall: ++wallCount, ...wall });
};
writeButton.onclick = () => {
  for (const { id } of leaders()) cluster.apply({ kind: 'propose', server: id, value: `x=${++writeCount}` });
};
healButton.onclick = () => cluster.apply({ kind: 'heal' });

// 3. Draw the links, the messages, the servers and the walls.
function drawDisc(x, y, radius, colour) {
  pen.fillStyle = colour;
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
  pen.fill();
}

function drawText(text, x, y) {
  pen.fillStyle = INK;
  pen.fillText(text, x, y);
}

function drawLine({ ax, ay, bx, by }, colour, width) {
  Object.assign(pen, { strokeStyle: colour, lineWidth: width });
  pen.setLineDash([]);
  pen.stroke(new Path2D(`M ${ax} ${ay} L ${bx} ${by}`));
}

function drawWorkingLinks(a, { servers, links_cut }) {
  for (const b of servers) {
    const isCut = links_cut.some(({ from, to }) => from === a.id && to === b.id);
    if (!isCut) drawLine({ ax: a.x, ay: a.y, bx: b.x, by: b.y }, LINK_COLOUR, 30);
  }
}

function drawMessage({ from, to, sent_ms, arrives_ms }, { servers, time_ms }) {
  const [sender, receiver] = [servers[from - 1], servers[to - 1]];
  const progress = (time_ms - sent_ms) / (arrives_ms - sent_ms);
  const between = (start, end) => start + (end - start) * progress;
  drawDisc(between(sender.x, receiver.x), between(sender.y, receiver.y), 110, MESSAGE_COLOUR);
}

function drawServer({ id, x, y, role, current_term, commit_index, durable_index }) {
  drawDisc(x, y, 1200, ROLE_COLOURS[role]);
  drawText(`S${id} ${role}`, x, y - 380);
  drawText(`term ${current_term}`, x, y + 30);
  const [lastEntry] = cluster.entries(id, durable_index, 1); // The last entry on its disk.
  if (!lastEntry) return;
  Object.assign(pen, { strokeStyle: INK, lineWidth: 30 });
  pen.setLineDash(lastEntry.index <= commit_index ? [] : [90, 70]);
  pen.strokeRect(x - 600, y + 320, 1200, 480);
  drawText(lastEntry.command ?? 'no-op', x, y + 560);
}

function draw(state) {
  pen.reset();
  pen.scale(canvas.width / STAGE, canvas.height / STAGE);
  Object.assign(pen, { font: '310px system-ui', textAlign: 'center', textBaseline: 'middle' });
  for (const server of state.servers) drawWorkingLinks(server, state);
  for (const message of state.messages_in_flight) drawMessage(message, state);
  for (const server of state.servers) drawServer(server);
  for (const wall of state.walls) drawLine(wall, WALL_COLOUR, 60);
  if (draggedWall) drawLine(draggedWall, WALL_COLOUR, 60);
  writeButton.disabled = leaders().length === 0;
  healButton.disabled = state.walls.length === 0;
}

// 4. In each animation frame, let some virtual time pass, and draw the result.
let previousMs = null;
requestAnimationFrame(function animate(nowMs) {
  // A hidden tab gets no frames. The limit keeps it from catching up when it returns.
  const elapsedMs = Math.min(nowMs - (previousMs ?? nowMs), 100);
  previousMs = nowMs;
  cluster.advance(elapsedMs * 1000 * SPEED);
  draw(cluster.state_without_logs());
  requestAnimationFrame(animate);
});
