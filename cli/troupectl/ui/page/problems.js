// The view "Problems": what is wrong, and the next step.
/** @import {Scene} from './types.js' */
import { card, h } from './dom.js';
import { number } from './format.js';

/** @param {Scene} scene */
export function problemsView({ tables }) {
    const row = tables.problems.get('');
    if (!row) return card('Problems', h('p.hint', {}, 'They are not known yet. A recording has none.'));
    return card('Problems', !row.count && h('p', {}, 'There are none.'),
        h('ul.plain.events.problems', {}, row.first.map(({ id, severity, subject, name, message, nextStep }) => h('li', {},
            h('div.row', {}, h('b', {}, `${subject} ${name}`), h('span.tag', { class: severity === 'error' ? 'bad' : 'waits' }, `${severity}: ${id}`)),
            h('div', {}, message), h('div.hint', {}, nextStep)))),
        row.count > row.first.length && h('p.hint', {}, `${number(row.count - row.first.length)} more.`),
        h('p.hint', {}, h('code', {}, 'sudo troupe status'), ' on a master also checks its keys, backups and links.'));
}
