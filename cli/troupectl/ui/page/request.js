// The view "Request": the messages of one request as a waterfall.
/** @import {Hop, Scene} from './types.js' */
import { act } from './api.js';
import { card, h, legend } from './dom.js';
import { count, duration } from './format.js';

const HOPS_MAX = 200;
const REQUESTS = [
    { of: 'write', label: 'Trace a write', command: 'troupectl --trace apply -f configmap.yaml' },
    { of: 'read', label: 'Trace a read', command: 'troupectl --trace get namespace kube-system' },
    { of: 'last', label: 'Last command of troupectl', command: 'troupectl trace --last' },
];

/** @param {string} address */
const nameOf = address => (address.startsWith('cli/') ? 'client' : address);

/** @param {Hop} hop */
const endOf = hop => hop.sentUs + hop.queuedUs + hop.handledUs;

/** @param {Hop} hop @param {number} beginUs @param {number} spanUs */
function drawHop(hop, beginUs, spanUs) {
    const share = (/** @type {number} */ us) => `${((100 * us) / spanUs).toFixed(2)}%`;
    const sent = hop.sentUs - beginUs;
    const queued = Math.max(hop.queuedUs, 0);
    return h('li.hop', {},
        h('span.path', {}, `${nameOf(hop.from)} → `, h('b', {}, nameOf(hop.to))),
        h('span.hint.type', { title: count(hop.bytes, 'byte') }, hop.type.replace('troupe.', '')),
        h('svg', { height: 14, 'aria-hidden': 'true' },
            h('rect.queued', { x: share(sent), y: 4, width: share(queued), height: 6 }),
            h('rect.handled', { x: share(sent + queued), y: 0, width: share(Math.max(hop.handledUs, spanUs / 300)), height: 14, rx: 2 })),
        h('span.hint.time', {}, `${duration(queued / 1000)} + ${duration(hop.handledUs / 1000)}`));
}

/** @param {{id: string, hops: Hop[]}} trace */
function waterfall({ id, hops: all }) {
    const hops = all.slice(0, HOPS_MAX);
    const beginUs = Math.min(...hops.map(hop => hop.sentUs));
    const spanUs = Math.max(1, ...hops.map(hop => endOf(hop) - beginUs));
    const answer = hops.find(hop => nameOf(hop.to) === 'client');
    return card(`Trace ${id}`,
        h('p', {}, `${count(all.length, 'message')} in ${duration(spanUs / 1000)}.`,
            answer && ` The client had its first answer after ${duration((answer.sentUs + answer.queuedUs - beginUs) / 1000)}.`,
            all.length > hops.length && ` The first ${HOPS_MAX} are shown.`),
        h('ol.plain.waterfall', {}, hops.map(hop => drawHop(hop, beginUs, spanUs * 1.005))),
        legend({ queued: 'queued in a mailbox', handled: 'handled by the actor' }, 'Gaps are the network, the disk, and work at the end of a round.'));
}

/** @param {Scene} scene */
export function requestView(scene) {
    const trace = async (/** @type {typeof REQUESTS[0]} */ { of, command }) =>
        scene.choose({ trace: (await act(scene, command, 'trace', { of })) ?? scene.choices.trace });
    return h('div.stack', {},
        card('The path of a request',
            h('p', {}, scene.isLive ? 'Each message that a request causes is a row, from the client to the disks of all members and back.' : 'Tracing needs a live cluster.'),
            h('div.buttons', {}, REQUESTS.map((request, i) =>
                h('button', { class: i === 0 && 'primary', disabled: !scene.isLive, onclick: () => trace(request) }, request.label)))),
        scene.choices.trace && waterfall(scene.choices.trace));
}
