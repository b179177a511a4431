// Holds the state of the page, and draws it after each change.
//
//     feed ─► History (tables, by time) ─► Model ─► views ─► the document
/** @import {Choices, ProcessRow, Quorum, Scene} from './types.js' */
import { follow } from './api.js';
import { clusterView } from './cluster.js';
import { h, render } from './dom.js';
import { experimentsView, guideProgress } from './experiments.js';
import { count } from './format.js';
import { countSeen } from './guides.js';
import { History } from './history.js';
import { IncidentLog } from './incidents.js';
import { buildModel } from './model.js';
import { problemsView } from './problems.js';
import { findElections, raftView } from './raft.js';
import { requestView } from './request.js';
import { foot } from './strip.js';
import { loadLog, workloadsView } from './workloads.js';

const DRAW_APART_MS = 50;
const PLAY_STEP_MS = 100;
const REPLAY_STEP_MS = 1200;
const LOG_EVERY_MS = 2000;
/** @type {Record<string, (scene: Scene) => import('./dom.js').Tag>} */
const VIEWS = { Cluster: clusterView, Raft: raftView, Workloads: workloadsView, Request: requestView, Experiments: experimentsView, Problems: problemsView };

const root = /** @type {HTMLElement} */ (document.getElementById('page'));
const history = new History();
const incidents = new IncidentLog();
/** @type {Choices} */
const choices = {
    view: 'Cluster', selected: '', at: null, plays: false, faultSeconds: 5, command: '', error: '',
    filter: '', pod: '', container: '', previous: false, log: '', trace: null, podScope: '', podPeers: '', replay: null, guide: null,
};
/** @type {'connecting' | 'open' | 'lost' | 'refused'} */
let connection = 'connecting';
let isDrawDue = false;
let drawnAt = 0;

/** Draws at once, because a button of the former picture would act on the former selection. @param {Partial<Choices>} change */
function choose(change) {
    Object.assign(choices, 'at' in change && { replay: null }, change);
    draw();
}

/** @returns {Scene} */
function buildScene() {
    if (choices.at !== null) choices.at = Math.max(choices.at, history.first);
    const now = choices.at ?? history.last;
    if (choices.at === history.first && !history.recording) choices.replay = null; // its election is forgotten
    const tables = history.tablesAt(choices.at);
    const isLive = connection === 'open' && choices.at === null && !history.recording;
    return { tables, model: buildModel(tables, now), now, probes: history.probes, width: Math.min(root.clientWidth, 1500) - 32, isLive, choices, choose };
}

/** @param {Quorum} quorum @returns {[string, string]} a class and a sentence */
function describeQuorum({ voters, up, mayFail, leader }) {
    if (!voters) return ['waits', 'Waiting for reports'];
    if (mayFail < 0) return ['bad', `No quorum: ${up} of ${count(voters, 'master')} up`];
    if (!leader) return ['waits', 'Electing a leader'];
    const rest = mayFail ? `${mayFail} may still fail` : 'none may fail';
    return [up < voters ? 'waits' : 'ready', `${leader.name} leads · ${up} of ${count(voters, 'master')} up · ${rest}`];
}

/** @param {ProcessRow} row */
const servesApi = row => row.state === 'running' && row.actors.some(actor => actor.address.startsWith('apiserver/'));

/** @param {Scene} scene @returns {[string, string] | undefined} a class and a sentence */
function notice({ tables }) {
    const { recording } = history;
    const processes = [...tables.process];
    if (connection === 'refused') return ['bad', 'The token is wrong or missing. Open the address that troupectl ui has printed.'];
    if (connection === 'lost') return ['bad', 'The connection to troupectl ui is lost. Trying again…'];
    if (recording?.broken) return ['bad', `Simulation of seed ${recording.seed}, which has failed: ${recording.broken}`];
    if (recording) return ['', `Simulation of seed ${recording.seed}${recording.broken === '' ? ', which has passed' : ''}.`];
    if (choices.at !== null) return ['', 'This is the past. The button Live returns to the present.'];
    if (processes.length && !processes.some(([, row]) => servesApi(row))) return ['bad', 'No master is reachable. This is the last known state. Trying again…'];
    return undefined;
}

function toggleTheme() {
    const { dataset } = document.documentElement;
    const isDark = dataset.theme ? dataset.theme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    dataset.theme = isDark ? 'light' : 'dark';
}

function draw() {
    const scene = buildScene();
    const [look, summary] = describeQuorum(scene.model.quorum);
    const note = notice(scene);
    const problems = scene.tables.problems.get('')?.count ?? 0;
    root.classList.toggle('frozen', !scene.isLive && !choices.plays);
    render(root, h('div', {},
        h('header', {}, h('h1', {}, h('img', { src: 'icon.svg', alt: '', width: 22, height: 22 }), 'Troupe'),
            h('nav', { 'aria-label': 'views' }, Object.keys(VIEWS).map(view =>
                h('button', { 'aria-current': view === choices.view && 'page', onclick: () => choose({ view }) }, view,
                    view === 'Problems' && problems > 0 && h('b.bad', {}, ` ${problems}`)))),
            h('span.tag.summary', { class: look, role: 'status' }, summary),
            h('button.theme', { onclick: toggleTheme, 'aria-label': 'Light or dark', title: 'Light or dark' }, '◐')),
        note && h('p.notice', { class: note[0], role: 'alert' }, note[1]),
        h('main', { key: choices.view }, choices.guide && guideProgress(scene, choices.guide), VIEWS[choices.view](scene)),
        foot(scene, history)).children);
    drawnAt = performance.now();
}

function drawSoon() {
    if (isDrawDue) return;
    isDrawDue = true;
    setTimeout(() => requestAnimationFrame(() => {
        isDrawDue = false;
        draw();
    }), drawnAt + DRAW_APART_MS - performance.now());
}

/** It reads the present, also while the page shows the past or is hidden. @param {import('./types.js').GuideRun} run */
function tickOff(run) {
    const { live: tables, last: now, probes } = history;
    run.seen = countSeen({ tables, model: buildModel(tables, now), now, probes, width: 0, isLive: true, choices, choose }, run);
}

/** Incidents are updated for each point in time at which a part may have changed. @param {string[]} lines */
function takeLines(lines) {
    let hasChanged = false;
    for (const line of lines.map(text => JSON.parse(text))) {
        if (hasChanged && line[0] > history.last) incidents.update(history);
        hasChanged = (hasChanged && line[0] <= history.last) || ['process', 'node', 'clock'].includes(line[1]);
        history.take(line);
        if (line[1] === 'recording') Object.assign(choices, { at: history.first, plays: !matchMedia('(prefers-reduced-motion)').matches });
    }
    if (hasChanged) incidents.update(history);
    if (choices.guide) tickOff(choices.guide);
    history.trim();
    connection = 'open';
    drawSoon();
    return !history.recording;
}

function play() {
    if (!choices.plays || choices.at === null) return;
    const at = choices.at + PLAY_STEP_MS;
    choose(at < history.last ? { at } : { at: history.recording ? history.last : null, plays: false });
}

function replayStep() {
    if (choices.replay !== null && choices.replay < findElections(buildScene())[0].length) choose({ replay: choices.replay + 1 });
}

addEventListener('resize', drawSoon);
addEventListener('keydown', event => event.key === 'Escape' && choose({ selected: '' }));
setInterval(play, PLAY_STEP_MS);
setInterval(replayStep, REPLAY_STEP_MS);
setInterval(() => choices.pod && loadLog(buildScene()), LOG_EVERY_MS);
draw();
follow(takeLines, state => {
    connection = state;
    drawSoon();
});
