// The view "Workloads": deployments, nodes and pods, why a pod waits, events and logs.
/** @import {PodRow, Scene, Tables} from './types.js' */
import { call } from './api.js';
import { card, h, table } from './dom.js';
import { byName, clock, count, halves, number, quote } from './format.js';
import { breakIt, facts, faultsCard } from './inspector.js';

const SHOWN = { deployments: 12, nodes: 12, dots: 120, pods: 40, events: 20 };
let isLogAwaited = false; // a node that does not answer must not use up the browser's connections

/** @param {PodRow} pod */
export function podLook(pod) {
    if (pod.status === 'Completed' || pod.status === 'Terminating') return 'ends';
    if (pod.ready) return 'ready';
    return /Err|BackOff|Failed|Killed|Evicted|Unknown/.test(pod.status) ? 'bad' : 'waits';
}

/** @param {Tables} tables @returns {Map<string, (PodRow & {key: string})[]>} '' has the pods without a node */
export function podsByNode(tables) {
    const nodes = new Map();
    for (const [key, pod] of tables.pod)
        if (!nodes.get(pod.node)?.push({ ...pod, key })) nodes.set(pod.node, [{ ...pod, key }]);
    return nodes;
}

/** @param {number} all @param {number} shown */
const more = (all, shown) => all > shown && h('p.hint', {}, `${number(all - shown)} more; use the filter to find them.`);

/** @param {Scene} scene @param {...string} texts */
const passes = ({ choices }, ...texts) => texts.some(text => text.toLowerCase().includes(choices.filter.toLowerCase()));

/** @param {Scene} scene @param {string} key */
function selectPod(scene, key) {
    scene.choose({ pod: key, container: scene.tables.pod.get(key)?.containers[0] ?? '', previous: false, log: '', podScope: '', podPeers: '' });
    loadLog(scene);
}

/** Reads the end of the selected container's log. @param {Scene} scene */
export async function loadLog({ choices, choose, isLive }) {
    const { pod, container, previous } = choices;
    if (!pod || !isLive || choices.view !== 'Workloads' || isLogAwaited) return;
    const [namespace, name] = halves(pod);
    isLogAwaited = true;
    const answer = await call('logs', { namespace, name, container, previous: previous ? 'true' : '' });
    isLogAwaited = false;
    if (choices.pod === pod && choices.container === container && choices.previous === previous)
        choose({ log: answer.error ?? (answer.text || 'The log is empty.') });
}

/** @param {Scene} scene */
function deploymentsCard(scene) {
    const all = [...scene.tables.deployment].filter(([key]) => passes(scene, key)).sort(([a], [b]) => byName(a, b));
    const rows = all.slice(0, SHOWN.deployments).map(([key, { wanted, ready, updated }]) => [key,
        h('progress', { max: Math.max(wanted, 1), value: Math.min(ready, wanted), class: ready < wanted && 'waits', 'aria-label': 'ready pods' }),
        `${number(ready)} of ${number(wanted)}`, updated < wanted ? `${number(updated)} up to date` : 'up to date']);
    return card('Deployments', rows.length ? table(['Name', 'Ready', 'Pods', 'Rollout'], rows, 'deployments') : h('p.hint', {}, 'There are none.'),
        more(all.length, rows.length));
}

/** Nodes in trouble come first, then those with pods. @param {Scene} scene */
function nodesCard(scene) {
    const pods = podsByNode(scene.tables);
    const rank = (/** @type {string} */ name) => (scene.tables.node.get(name)?.ready === false ? 0 : pods.has(name) ? 1 : 2);
    const isWanted = (/** @type {string} */ name) => passes(scene, name) || pods.get(name)?.some(pod => passes(scene, pod.key));
    const all = [...scene.tables.node.keys(), ...(pods.has('') ? [''] : [])].filter(isWanted).sort((a, b) => rank(a) - rank(b) || byName(a, b));
    const tile = (/** @type {string} */ name) => {
        const node = scene.tables.node.get(name);
        const own = pods.get(name) ?? [];
        return h('div.tile', { key: name, class: node?.ready === false && 'bad' },
            h('div.row', {}, h('b', {}, name || 'No node yet'),
                h('span.hint', {}, node?.ready === false ? 'NotReady' : node?.cordoned ? 'cordoned' : count(own.length, 'pod'))),
            h('div.pods', {}, own.slice(0, SHOWN.dots).map(pod => h('span.pod', {
                key: pod.key, class: podLook(pod), title: `${pod.key}: ${pod.status}`, onclick: () => selectPod(scene, pod.key),
            }))));
    };
    return card('Nodes', h('div.tiles', {}, all.slice(0, SHOWN.nodes).sort(byName).map(tile)), more(all.length, SHOWN.nodes));
}

/** @param {Scene} scene */
function podsCard(scene) {
    const order = ['bad', 'waits', 'ends', 'ready'];
    const all = [...scene.tables.pod].filter(([key, pod]) => passes(scene, key, pod.node, pod.status, ...pod.labels));
    const first = order.flatMap(look => all.filter(([, pod]) => podLook(pod) === look).slice(0, SHOWN.pods).sort(([a], [b]) => byName(a, b)));
    const rows = first.slice(0, SHOWN.pods).map(([key, pod]) => [h('button.text', { onclick: () => selectPod(scene, key) }, key),
        h('span.tag', { class: podLook(pod) }, pod.status), h('span.word', {}, pod.node), pod.restarts || '', pod.why]);
    return card('Pods', rows.length ? table(['Name', 'Status', 'Node', 'Restarts', 'Why it waits'], rows, 'pods') : h('p.hint', {}, 'There are none.'),
        more(all.length, rows.length));
}

/** @param {Scene} scene */
function eventsCard(scene) {
    const [namespace, pod] = halves(scene.choices.pod);
    const all = [...scene.tables.event].filter(([key, event]) =>
        (pod ? event.name === pod && halves(key)[0] === namespace : passes(scene, event.name, event.reason, event.message)));
    const latest = all.reverse().sort(([, a], [, b]) => b.at - a.at).slice(0, SHOWN.events);
    return card(pod ? 'Its events' : 'Events', !latest.length && h('p.hint', {}, 'There are none.'),
        h('ul.plain.events', {}, latest.map(([key, event]) => h('li', { key },
            h('div.row', {}, h('b', { class: event.warns && 'bad' }, event.reason, event.count > 1 && ` × ${event.count}`), h('span.hint', {}, clock(event.at))),
            !pod && h('div.hint', {}, `${event.kind} ${event.name}`), h('div', {}, event.message)))));
}

/** A simulated pod has no processes and no network. @param {Scene} scene @param {PodRow} pod */
function podFaults(scene, pod) {
    const { pod: key, podScope, podPeers } = scene.choices;
    const [namespace] = halves(key);
    const isReal = !scene.tables.node.get(pod.node)?.simulated;
    const others = [...scene.tables.pod].filter(([name]) => halves(name)[0] === namespace).flatMap(([, other]) => other.labels);
    const target = `pods/${podScope ? `${namespace}/${podScope}` : key}${podPeers && `:pods/${namespace}/${podPeers}`}`;
    const choice = (/** @type {string} */ text, /** @type {'podScope' | 'podPeers'} */ name, /** @type {string} */ first, /** @type {string[]} */ labels) =>
        h('label.hint', {}, text, h('select', { value: scene.choices[name], onchange: event => scene.choose({ [name]: event.target.value }) },
            h('option', { value: '' }, first), [...new Set(labels)].sort().slice(0, SHOWN.dots).map(label => h('option', { value: label }, `pods with ${label}`))));
    return h('div.pod-faults', {}, choice('Hit ', 'podScope', 'this pod', pod.labels), isReal && choice('Its traffic with ', 'podPeers', 'anything', others),
        breakIt(scene, target, !isReal ? ['kill'] : podPeers ? ['partition', 'drop'] : ['kill', 'pause', 'delay', 'partition', 'drop']));
}

/** @param {Scene} scene */
function podCard(scene) {
    const { pod: key, container, previous, log } = scene.choices;
    const pod = scene.tables.pod.get(key);
    const [namespace, name] = halves(key);
    const change = (/** @type {Partial<Scene['choices']>} */ choice) => {
        scene.choose({ ...choice, log: '' });
        loadLog(scene);
    };
    return h('section.card.chosen', { key: 'pod' },
        h('div.row', {}, h('h2', {}, key), h('button', { onclick: () => scene.choose({ pod: '' }) }, 'Close')),
        pod ? facts([['Status', pod.status], ['Why it waits', pod.why], ['Node', pod.node], ['Deployment', pod.deployment], ['Labels', pod.labels.join(', ')]])
            : h('p', {}, 'The pod is deleted.'),
        pod && scene.isLive && [
            podFaults(scene, pod),
            h('div.row', {},
                h('label', {}, 'Log of ', h('select', { value: container, onchange: event => change({ container: event.target.value }) },
                    pod.containers.map(one => h('option', { value: one }, one)))),
                h('label', {}, h('input', { type: 'checkbox', checked: previous, onchange: () => change({ previous: !previous }) }), ' previous run')),
            h('div.log', { tabindex: 0, role: 'log', 'aria-live': 'off', 'aria-label': 'log' }, h('pre', {}, log)),
            h('code', {}, `troupectl logs -n ${quote(namespace)} ${quote(name)} -c ${quote(container)}${previous ? ' --previous' : ''}`),
        ]);
}

/** @param {Scene} scene */
export const workloadsView = scene => h('div.with-side.wide', {},
    h('div.stack', {},
        h('input.filter', { type: 'search', placeholder: 'Filter by name, node, status or label', 'aria-label': 'Filter',
            value: scene.choices.filter, oninput: event => scene.choose({ filter: event.target.value }) }),
        deploymentsCard(scene), nodesCard(scene), podsCard(scene)),
    h('aside', { 'aria-label': 'pod and events' }, scene.choices.pod && podCard(scene), faultsCard(scene), eventsCard(scene)));
