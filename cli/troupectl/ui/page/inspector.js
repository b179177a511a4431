// The panel beside the cluster: facts of the selected part, the faults that it can get, and recoveries.
/** @import {Link, Part, Scene} from './types.js' */
/** @import {Content} from './dom.js' */
import { act, actWithCare } from './api.js';
import { card, h, table } from './dom.js';
import { count, duration, number, quote, rate } from './format.js';
import { describeIncident, lookOf } from './incidents.js';
import { troubleAround } from './model.js';
import { ROLES } from './roles.js';

const DELAY_MS = 200;
const DROPPED = 0.3; // ui_calls.c has it, too
const LONGEST_S = 3600; // every fault ends by itself
const FAULTS = [
    { kind: 'kill', label: 'Kill' },
    { kind: 'pause', label: 'Pause' },
    { kind: 'delay', label: 'Delay' },
    { kind: 'partition', label: 'Cut off' },
    { kind: 'drop', label: 'Lose packets' },
    { kind: 'disk-slow', label: 'Slow disk' },
    { kind: 'stop', label: 'Shut down' },
    { kind: 'power-off', label: 'Power off' },
    { kind: 'unplug', label: 'Unplug' },
];

/** @param {Scene} scene @param {string} kind @param {string} target */
export function causeFault(scene, kind, target) {
    const seconds = scene.choices.faultSeconds;
    const command = `troupectl chaos ${kind} ${quote(target)}`
        + (['delay', 'disk-slow'].includes(kind) ? ` --delay ${DELAY_MS}ms` : '') + (kind === 'drop' ? ` --probability ${DROPPED}` : '')
        + (kind === 'kill' ? '' : ` --for ${seconds}s`);
    return actWithCare(scene, command, 'fault', { kind, target, forMs: String(seconds * 1000), delayMs: String(DELAY_MS) });
}

/** @param {Scene} scene @param {string} target @param {string[]} kinds @param {string} [of] names the target to a screen reader */
export const faultButtons = (scene, target, kinds, of) => h('div.buttons', {},
    FAULTS.filter(fault => kinds.includes(fault.kind)).map(({ kind, label }) => h('button', {
        key: kind, class: kind === 'kill' && 'danger', disabled: !scene.isLive, 'aria-label': of && `${label} ${of}`,
        onclick: () => causeFault(scene, kind, target),
    }, label)));

/** @param {Scene} scene @param {string} target @param {string[]} kinds */
export const breakIt = (scene, target, kinds) => [
    faultButtons(scene, target, kinds),
    h('label.hint', {}, 'A fault ends after ',
        h('select', { value: String(scene.choices.faultSeconds), onchange: event => scene.choose({ faultSeconds: Number(event.target.value) }) },
            [2, 5, 15, 60, LONGEST_S].map(seconds => h('option', { value: String(seconds) }, seconds === LONGEST_S ? 'a click on End' : `${seconds} s`)))),
];

/** @param {[string, Content][]} pairs those without a value are left out */
export const facts = pairs => h('dl', {}, pairs.filter(([, value]) => value || value === 0)
    .map(([name, value]) => [h('dt', { key: name }, name), h('dd', { key: name }, value)]));

/** @param {Scene} scene @param {string} id @param {string} [text] */
const selector = (scene, id, text = id) => h('button.text', { key: id, onclick: () => scene.choose({ selected: id }) }, text);

/** @param {Scene} scene @param {string} title */
const heading = (scene, title) => h('div.row', {}, h('h2', {}, title), selector(scene, '', 'Close'));

/** @param {Scene} scene @param {Part} part @param {Link[]} links */
function partCard(scene, part, links) {
    const { actor, node } = part;
    const own = links.filter(link => link.a === part.id || link.b === part.id).sort((x, y) => y.rate + y.back - x.rate - x.back);
    const hasDisk = part.isMaster || part.name === 'disk';
    const groups = scene.tables.process.get(part.kind === 'process' ? part.name : '')?.groups ?? [];
    return h('section.card.chosen', { key: 'selected' }, heading(scene, actor ? part.id : `${part.kind} ${part.name}`),
        actor && ROLES[part.name] && h('p.purpose', {}, ROLES[part.name]),
        part.hasSwitch && ['off', 'unplugged'].includes(scene.tables.machine.get(part.name) ?? '') && h('div.buttons', {}, h('button.primary', { disabled: !scene.isLive,
            onclick: () => act(scene, `troupectl chaos resume ${part.id}`, 'clear', { target: part.id }) }, 'Switch on')),
        breakIt(scene, part.id, ['kill', 'pause', 'delay', 'partition', hasDisk ? 'disk-slow' : '',
            ...node?.isDevMachine || part.hasSwitch ? ['stop', 'power-off', 'unplug'] : []]),
        facts([
            ['State', troubleAround(part) || lookOf(scene, part).words || 'ready'],
            ['Reason', node?.why],
            ['Role', actor?.leads && 'leader'],
            ['Runs in', part.parent && selector(scene, part.parent.id)],
            ['Queue', actor && count(actor.mailbox, 'message')],
            ['Restarts', actor?.restarts],
            ['Last exit', actor?.reason],
            ['Pods', node && h('button.text', { onclick: () => scene.choose({ view: 'Workloads', filter: part.name }) }, 'show them')],
            ['Also runs', groups.map(group => `${number(group.count)} × ${group.role}`).join(', ')],
        ]),
        own.length > 0 && table(['Link to', 'Rate', 'Queued'], own.slice(0, 12).map(link => [
            selector(scene, link.id, link.a === part.id ? link.b : link.a), rate(link.rate + link.back), duration(link.waitUs / 1000),
        ]), 'links'));
}

/** @param {Scene} scene @param {Link} link */
const linkCard = (scene, link) => h('section.card.chosen', { key: 'selected' }, heading(scene, `${link.a} ↔ ${link.b}`),
    breakIt(scene, link.id, ['delay', 'partition']),
    facts([['State', link.trouble || 'open'], [`To ${link.b}`, rate(link.rate)], [`To ${link.a}`, rate(link.back)],
        ['Queued', duration(link.waitUs / 1000)]]));

/** @param {Scene} scene */
function startCard(scene) {
    const leader = scene.model.quorum.leader?.machine;
    return h('section.card', { key: 'selected' }, h('h2', {}, scene.isLive ? 'Break it' : 'Look closer'),
        h('p', {}, 'Select a machine, a process, an actor or a line.', scene.isLive && ' You can kill it, pause it, delay it or cut it off.'),
        scene.isLive && leader && h('div.buttons', {}, h('button.danger', { onclick: () => causeFault(scene, 'kill', leader.id) }, 'Kill the leader')));
}

/** @param {Scene} scene */
export function faultsCard(scene) {
    const { faults } = scene.model;
    const end = (/** @type {string} */ name) => act(scene, `troupectl chaos clear ${quote(name)}`, 'clear', { name });
    return faults.length > 0 && card('Active faults',
        h('ul.plain', {}, faults.slice(0, 8).map(fault => h('li', {},
            h('b', {}, fault.kind), ` ${fault.target || [fault.from, fault.to].filter(Boolean).join(' ↔ ') || `process/${fault.process}`}`,
            fault.until > 0 && h('span.hint', {}, ` ${Math.ceil((fault.until - scene.now) / 1000)} s left `),
            scene.isLive && h('button.text', { onclick: () => end(fault.name.split('/')[0]) }, 'End')))),
        scene.isLive && h('div.buttons', {}, h('button', { onclick: () => act(scene, 'troupectl chaos clear', 'clear') }, 'End all faults')));
}

/** @param {Scene} scene */
function incidentsCard(scene) {
    const latest = [...scene.tables.incident].sort(([, a], [, b]) => b.since - a.since).slice(0, 6);
    return latest.length > 0 && card('Recoveries', h('ul.plain.incidents', {}, latest.map(([id, incident]) =>
        h('li', { key: id }, selector(scene, id), h('span', { class: incident.until ? 'hint' : 'bad' }, ` ${describeIncident(incident, scene.now)}`)))));
}

/** @param {Scene} scene @param {Link[]} links */
export function inspector(scene, links) {
    const part = scene.model.parts.get(scene.choices.selected);
    const link = links.find(one => one.id === scene.choices.selected);
    return h('aside', { 'aria-label': 'selection' },
        part ? partCard(scene, part, links) : link ? linkCard(scene, link) : startCard(scene), faultsCard(scene), incidentsCard(scene));
}
