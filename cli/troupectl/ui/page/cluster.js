// The view "Cluster": machines, processes and actors as boxes, and their messages as lines.
/** @import {Link, Part, PodRow, Scene} from './types.js' */
/** @import {Box, Rect} from './layout.js' */
import { asButton, h, legend } from './dom.js';
import { count, duration, halves, number, rate, shorten } from './format.js';
import { lookOf } from './incidents.js';
import { inspector } from './inspector.js';
import { CELL, POD_ROW, layOut } from './layout.js';
import { buildLinks, machineOf, troubleAround } from './model.js';
import { podLook, podsByNode } from './workloads.js';

const CHAR = 6.6; // about the width of a letter
const SIDE = 324; // the inspector's width with its gap
const LONG_WAIT_US = 5000;

/** @param {string} text @param {number} x its middle @param {number} y @param {string} look */
function pill(text, x, y, look) {
    const width = text.length * 5.9 + 12;
    return h('g.pill', { class: look },
        h('rect', { x: x - width / 2, y: y - 8, width, height: 16, rx: 8 }), h('text', { x, y: y + 3.5 }, text));
}

/** @param {Box} box @param {PodRow[]} pods */
function podDots({ x, y, w, h: height }, pods) {
    const room = Math.floor((w - 70) / 10);
    const top = y + height - POD_ROW;
    return [h('text.small', { x: x + 10, y: top + 6 }, count(pods.length, 'pod')),
        pods.slice(0, room).map((pod, i) => h('circle.pod', { class: podLook(pod), cx: x + w - 14 - i * 10, cy: top + 2, r: 3.5 }))];
}

/** Returns the words at the right of a machine's name. @param {Scene} scene @param {Part} machine */
function sideOf(scene, machine) {
    const { look, words } = lookOf(scene, machine);
    if (words) return { look, text: words };
    if (scene.model.quorum.leader?.machine === machine) return { look: 'leads', text: 'Raft leader' };
    return { look: '', text: machine.isMaster ? 'master' : machine.node?.simulated ? 'simulated' : 'node' };
}

/** Is drawn above the lines. @param {Scene} scene @param {Box} box */
function drawSide(scene, { part, x, y, w }) {
    const { look, text } = sideOf(scene, part);
    return h('text.side', { key: part.id, x: x + w - 10, y: y + 21, class: look }, text);
}

/** @param {Scene} scene @param {Box} box @param {Map<string, PodRow[]>} pods */
function drawBox(scene, box, pods) {
    const { part, x, y, w, h: height } = box;
    const { look, words, short } = lookOf(scene, part);
    const isActor = part.kind === 'actor';
    const leads = part.actor?.leads && !troubleAround(part);
    const side = part.kind === 'machine' ? sideOf(scene, part).text : '';
    const title = part.kind === 'process' && w > 150 ? `process ${part.name}` : part.name;
    const label = [part.kind, isActor ? part.id : part.name, leads && 'leader', side || words].filter(Boolean).join(', ');
    const classes = [part.kind, look, leads && 'leads', troubleAround(part.parent) && 'within',
        scene.choices.selected === part.id && 'selected'];
    return h('g.part', { key: part.id, 'data-id': part.id, class: classes.filter(Boolean).join(' '),
        ...asButton(label, () => scene.choose({ selected: part.id })) },
    h('title', {}, label),
    h('rect', { x, y, width: w, height, rx: isActor ? 7 : 10 }),
    h('text.name', isActor ? { x: x + w / 2, y: y + 18 } : { x: x + 10, y: y + (part.kind === 'machine' ? 21 : 16) },
        shorten(title, isActor ? 12 : Math.floor((w - 16 - side.length * CHAR) / (side ? CHAR + 1 : CHAR)))),
    part.node && podDots(box, pods.get(part.name) ?? []),
    Number(part.actor?.mailbox) > 1 && pill(number(Number(part.actor?.mailbox)), x + w - 2, y, 'waits'),
    part.kind !== 'machine' && words && pill(short ?? words, x + w / 2, isActor ? y + height + 2 : y - 1, look));
}

/** Stores are joined above their machines, and API servers below. @param {Link} link @param {Rect} a @param {Rect} b */
function curveOf(link, a, b) {
    const [ax, bx] = [a.x + a.w / 2, b.x + b.w / 2];
    const role = halves(link.a)[0];
    if (a.y === b.y && role === halves(link.b)[0] && (role === 'store' || role === 'apiserver')) {
        const bend = Math.min(Math.abs(ax - bx) / 330, 2);
        const [y, reach] = role === 'store' ? [a.y, -74 - 32 * bend] : [a.y + a.h, 20 + 18 * bend];
        const lean = Math.sign(bx - ax) * (30 - 12 * bend);
        return { d: `M${ax + lean} ${y}C${ax + lean} ${y + reach} ${bx - lean} ${y + reach} ${bx - lean} ${y}`, x: (ax + bx) / 2, y: y + reach * 0.75 };
    }
    const [ay, by] = [a.y + a.h / 2, b.y + b.h / 2];
    if (ax === bx && role === 'store' && halves(link.b)[0] === role) { // the masters stand above each other
        const reach = ax + 110 + Math.abs(ay - by) / 12;
        return { d: `M${ax} ${ay}C${reach} ${ay} ${reach} ${by} ${bx} ${by}`, x: ax + (reach - ax) * 0.7, y: (ay + by) / 2 + 16 };
    }
    if (ay === by && Math.abs(ax - bx) > 1.5 * a.w) { // around the actors between them
        const y = a.y + a.h;
        return { d: `M${ax} ${y}C${ax} ${y + 22} ${bx} ${y + 22} ${bx} ${y}`, x: (ax + bx) / 2, y: y + 16 };
    }
    const middle = { x: (ax + bx) / 2, y: (ay + by) / 2 };
    const isFar = Math.abs(ay - by) > 50 && Math.hypot(ax - bx, ay - by) > 150;
    return { d: `M${ax} ${ay}${isFar ? `C${ax} ${middle.y} ${bx} ${middle.y} ` : 'L'}${bx} ${by}`, ...middle };
}

/** @param {Scene} scene @param {Link} link @param {Rect} a @param {Rect} b */
function drawLink({ model, choices, choose }, link, a, b) {
    const total = link.rate + link.back;
    const { d, x, y } = curveOf(link, a, b);
    const [from, to] = [model.parts.get(link.a), model.parts.get(link.b)];
    const isRaft = from?.name === 'store' && to?.name === 'store';
    const isFar = !from || !to || machineOf(from) !== machineOf(to);
    const isBundle = link.id.endsWith(':kubelet/*');
    const isChosen = [link.id, link.a, link.b].includes(choices.selected);
    const isSlow = link.waitUs > LONG_WAIT_US;
    const look = link.trouble ? 'bad' : isSlow ? 'waits' : '';
    const text = link.trouble || `${rate(total)}${isSlow || choices.selected === link.id ? `, queued ${duration(link.waitUs / 1000)}` : ''}`;
    const hasLabel = ((isRaft || isBundle) && (total > 0 || link.trouble)) || (isChosen && (isFar || choices.selected === link.id));
    const classes = [look, isRaft && 'raft', isFar && !isBundle && 'far', isChosen && 'chosen', total > 200 ? 'fast' : total > 15 ? 'brisk' : ''];
    return {
        line: h('g.link', { key: link.id, 'data-id': link.id, class: classes.filter(Boolean).join(' '), onclick: () => choose({ selected: link.id }) },
            h('title', {}, `${link.a} ↔ ${link.b}: ${rate(total)}, queued ${duration(link.waitUs / 1000)}`),
            h('path.reach', { d }), h('path.wire', { d }),
            total > 0 && link.trouble !== 'cut off' && h('path.dots', { d, 'stroke-width': (2 + Math.log10(1 + total) * 0.8).toFixed(1) })),
        label: hasLabel && pill(text, x, y, look),
    };
}

/** Returns where the lines of an address end. All workers of the grid share one place for each master.
 * @param {Map<string, Box>} boxes @param {Rect | null} grid @param {string} address @param {string} other */
function anchorOf(boxes, grid, address, other) {
    const peer = boxes.get(other);
    if (boxes.has(address) || !grid || !peer || !address.startsWith('kubelet/')) return boxes.get(address);
    return { x: peer.x + peer.w / 2, y: grid.y, w: 0, h: 0 };
}

/** Joins the links of the grid's workers. @param {Link[]} links @param {Map<string, Box>} boxes */
function bundle(links, boxes) {
    /** @type {Map<string, Link>} */
    const joined = new Map();
    for (const link of links) {
        const [a, b] = [link.a, link.b].map(end => (boxes.has(end) ? end : `${halves(end)[0]}/*`));
        const id = [a, b].sort().join(':');
        const sum = joined.get(id);
        joined.set(id, sum ? { ...sum, rate: sum.rate + link.rate + link.back } : { ...link, id, a, b, trouble: id === link.id ? link.trouble : '' });
    }
    return [...joined.values()];
}

/** One stop for the Tab key; the arrow keys choose a node.
 * @param {Scene} scene @param {NonNullable<ReturnType<typeof layOut>['grid']>} grid @param {Map<string, PodRow[]>} pods */
function drawGrid(scene, grid, pods) {
    const { workers } = scene.model;
    const at = workers.findIndex(part => part.id === scene.choices.selected);
    const select = (/** @type {Part | undefined} */ part) => part && scene.choose({ selected: part.id });
    /** @type {Record<string, number>} */
    const steps = { ArrowLeft: -1, ArrowRight: 1, ArrowUp: -grid.columns, ArrowDown: grid.columns };
    const onkeydown = (/** @type {KeyboardEvent} */ event) => {
        if (!(event.key in steps)) return;
        event.preventDefault();
        select(workers[at < 0 ? 0 : at + steps[event.key]]);
    };
    const troubled = workers.filter(part => part.trouble);
    const side = troubled.length ? `${number(troubled.length)} in trouble: ${troubled.slice(0, 9).map(part => part.name).join(', ')}`
        : 'all Ready; faint ones have no pods';
    const title = count(workers.length, 'node');
    return h('g.grid', { key: 'grid', tabindex: 0, role: 'listbox', 'aria-label': `${title}, ${side}`, 'aria-activedescendant': at >= 0 && 'chosen-node', onkeydown },
        h('rect.panel', { x: grid.x, y: grid.y, width: grid.w, height: grid.h, rx: 10 }),
        h('text.name', { x: grid.left, y: grid.y + 21 }, title),
        h('text.side', { x: grid.x + grid.w - 14, y: grid.y + 21, class: troubled.length > 0 && 'bad' }, shorten(side, Math.floor((grid.w - 120) / 6))),
        workers.map((part, i) => h('rect.cell', {
            key: part.id, 'data-id': part.id, id: i === at && 'chosen-node', role: 'option', 'aria-selected': String(i === at),
            class: `${[part, ...part.children].map(one => lookOf(scene, one).look).find(Boolean) || (pods.has(part.name) ? 'used' : '')} ${i === at ? 'selected' : ''}`,
            x: grid.left + (i % grid.columns) * CELL, y: grid.top + Math.floor(i / grid.columns) * CELL,
            width: CELL - 4, height: CELL - 4, rx: 3, onclick: () => select(part),
        }, h('title', {}, `${part.name}: ${part.trouble || 'Ready'}, ${count(pods.get(part.name)?.length ?? 0, 'pod')}`))));
}

/** @param {Scene} scene */
export function clusterView(scene) {
    const { width, height, boxes, grid } = layOut(scene.model, scene.width - (scene.width > 900 ? SIDE : 0));
    const byId = new Map(boxes.map(box => [box.part.id, box]));
    const pods = podsByNode(scene.tables);
    const links = bundle(buildLinks(scene.model, scene.tables), byId);
    const drawn = links.flatMap(link => {
        const [a, b] = [anchorOf(byId, grid, link.a, link.b), anchorOf(byId, grid, link.b, link.a)];
        return a && b ? [drawLink(scene, link, a, b)] : [];
    });
    const draw = (/** @type {boolean} */ actors) =>
        h('g', {}, boxes.filter(box => (box.part.kind === 'actor') === actors).map(box => drawBox(scene, box, pods)));
    return h('div.with-side', {},
        h('div', {},
            h('svg.cluster', { viewBox: `0 0 ${width} ${height}`, role: 'group', 'aria-label': 'machines, processes and actors' },
                draw(false), grid && drawGrid(scene, grid, pods), h('g', {}, drawn.map(link => link.line)), draw(true),
                h('g.labels', {}, drawn.map(link => link.label), boxes.filter(box => box.part.kind === 'machine').map(box => drawSide(scene, box)))),
            legend({ leads: 'leads its role', bad: 'in trouble', waits: 'not ready, or messages queue',
                line: 'messages; larger dots are more' }, '↻ time to recover')),
        inspector(scene, links));
}
