// The foot of the page: a client's requests with their gaps, and the time slider.
/** @import {Scene} from './types.js' */
/** @import {History} from './history.js' */
import { call } from './api.js';
import { h } from './dom.js';
import { clock, duration, percent } from './format.js';
import { OVERDUE_MS, SLOW_MS, findGaps, findOutages, longestOf } from './gaps.js';

const WINDOW_MS = 30e3;

/** @param {number} at @param {number} now */
const xOf = (at, now) => (((at - now + WINDOW_MS) / WINDOW_MS) * 1000).toFixed(1);

/** An answer's height is its latency. @param {number} from @param {number} to @param {number} ms @param {number} now */
const bar = (from, to, ms, now) => `M${xOf(from, now)} 30v-${Math.min(28, 8 + 7 * Math.log10(1 + ms)).toFixed(0)}H${xOf(to, now)}V30z`;

/** @param {{since: number, until: number}[]} gaps @param {string[]} answers @param {{at: number, error: string}[]} all @param {number} now */
const drawing = (gaps, answers, all, now) => h('svg', { viewBox: '0 0 1000 30', preserveAspectRatio: 'none', 'aria-hidden': 'true' },
    gaps.map(gap => h('rect', { x: xOf(gap.since, now), y: 0, width: Math.max(((gap.until - gap.since) / WINDOW_MS) * 1000, 3), height: 30 })),
    h('path.good', { d: answers.join('') }), h('path.failed', { d: all.map(one => (one.error ? `M${xOf(one.at, now)} 0v30` : '')).join('') }));

/** @param {number} ms */
const gapText = ms => h('span.gap', { class: ms > 0 && 'bad' }, ms ? `longest gap ${duration(ms)}` : 'no gap');

/** @param {Scene} scene @param {History} history */
function requests(scene, history) {
    const { now } = scene;
    const probes = history.probes.filter(probe => probe.at <= now && probe.at > now - 2 * WINDOW_MS);
    const gaps = findGaps(probes, now, Boolean(history.recording)).filter(gap => gap.until > now - WINDOW_MS);
    // An answer is drawn until the next request begins.
    const answers = probes.map((probe, i) => {
        const end = Math.min(probes[i + 1]?.at - probes[i + 1]?.ms || now, probe.at + OVERDUE_MS);
        return probe.error ? '' : bar(probe.at - Math.min(probe.ms, SLOW_MS), end, probe.ms, now);
    });
    const last = probes.at(-1);
    const writes = scene.tables.setting.has('writes');
    return h('div.strip', {},
        h('div.row', {},
            h('span', {}, h('b', { title: 'The last 30 s' }, 'API requests: '), gapText(longestOf(gaps)),
                h('span.hint.last', {}, last?.error ? `; ${last.error}` : last?.server && `; ${duration(last.ms)} at ${last.server}`)),
            !history.recording && h('label', {}, h('input', { type: 'checkbox', checked: writes, disabled: !scene.isLive,
                onchange: () => call('probe', { writes: String(!writes) }) }), ' write')),
        drawing(gaps, answers, probes, now));
}

/** @param {Scene} scene @param {History} history */
function service({ now, tables, isLive, choose }, history) {
    const url = String(tables.setting.get('url') ?? '');
    const visits = history.visits.filter(visit => visit.at <= now && visit.at > now - WINDOW_MS);
    const gaps = findOutages(visits);
    const answers = visits.map((visit, i) => (visit.error ? '' : bar(visit.at, visits[i + 1]?.at ?? visit.at, visit.ms, now)));
    const onchange = async (/** @type {Event} */ event) =>
        choose({ error: (await call('url', { url: /** @type {HTMLInputElement} */ (event.target).value.trim() })).error ?? '' });
    return h('div.strip.service', {},
        h('div.row', {},
            h('input', { type: 'text', value: url, disabled: !isLive, onchange, 'aria-label': 'Your URL', placeholder: 'Your URL, such as localhost:8080' }),
            visits.length > 0 && h('span', {}, `${percent(visits.filter(visit => !visit.error).length, visits.length)} available, `, gapText(longestOf(gaps)),
                h('span.hint', {}, visits.at(-1)?.error && `; ${visits.at(-1)?.error}`))),
        drawing(gaps, answers, visits, now));
}

/** @param {Scene} scene @param {History} history */
function slider({ now, choices, choose }, history) {
    const length = Math.max(history.last - history.first, 1);
    const text = history.recording ? `${((now - history.first) / 1000).toFixed(1)} s of ${(length / 1000).toFixed(1)} s`
        : choices.at === null ? clock(now) : `${duration(Math.max(history.last - now, 1))} ago`;
    const oninput = (/** @type {Event} */ event) => {
        const share = Number(/** @type {HTMLInputElement} */ (event.target).value) / 1000;
        choose({ at: share === 1 && !history.recording ? null : history.first + share * length, plays: false });
    };
    const play = () => choose({ plays: !choices.plays, at: now < history.last ? now : history.first });
    return h('div.slider', {},
        choices.at === null ? h('button', { onclick: () => choose({ at: history.last, plays: false }) }, 'Hold')
            : h('button', { onclick: play }, choices.plays ? 'Hold' : 'Play'),
        h('input', { type: 'range', min: 0, max: 1000, 'aria-label': 'Time', 'aria-valuetext': text, oninput,
            value: choices.at === null ? 1000 : Math.min(Math.round(((now - history.first) / length) * 1000), history.recording ? 1000 : 999) }),
        h('output.hint', { 'aria-live': 'off' }, text),
        !history.recording && h('button', { class: choices.at !== null && 'primary', disabled: choices.at === null, onclick: () => choose({ at: null, plays: false }) }, 'Live'));
}

/** @param {Scene} scene @param {History} history */
export const foot = (scene, history) => h('footer', {},
    (scene.choices.command || scene.choices.error) && h('div.row.command', { key: 'command' },
        h('code', { tabindex: 0 }, scene.choices.command), h('span.bad', { role: 'alert' }, scene.choices.error),
        h('button.text', { onclick: () => scene.choose({ command: '', error: '' }) }, 'Hide')),
    h('div.time', { key: 'time' }, requests(scene, history), !history.recording && service(scene, history), slider(scene, history)));
