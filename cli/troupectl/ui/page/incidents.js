// Follows each part from the start of a trouble until it is ready again, and so measures its recovery.
/** @import {Incident, Part, Scene} from './types.js' */
/** @import {History} from './history.js' */
import { duration } from './format.js';
import { buildModel, troubleAround } from './model.js';

const RED_MS = 1200; // a restart of a few milliseconds stays visible for so long
const SHOWN_MS = 10e3;

/** @param {Part} part @returns {boolean} */
const isReady = part => !troubleAround(part) && (part.actor?.state ?? 'ready') === 'ready' && part.children.every(isReady);

export class IncidentLog {
    /** The start and the recovery time of each actor, as last seen. @type {Map<string, string>} */
    lives = new Map();
    /** The parts that were seen ready. The rows of a new page arrive one by one, which is no recovery. @type {Set<string>} */
    wereReady = new Set();

    /** Call it after each change of processes or nodes. @param {History} history */
    update(history) {
        const now = history.last;
        for (const part of buildModel(history.live, now).parts.values()) {
            const known = history.live.incident.get(part.id);
            const lasts = known && !known.until;
            const recoveryMs = this.newRecoveryMs(part, now);
            if (isReady(part)) this.wereReady.add(part.id);
            if (part.trouble && !lasts && this.wereReady.has(part.id)) history.set('incident', part.id, { what: part.trouble, since: now, until: 0 });
            else if (recoveryMs && !part.trouble) history.set('incident', part.id, { what: 'restarted', since: now - recoveryMs, until: now });
            else if (lasts && isReady(part)) history.set('incident', part.id, { ...known, until: now });
        }
    }

    /** Returns the time that the actor's process has measured, once after each restart.
     * @param {Part} part @param {number} now */
    newRecoveryMs({ id, actor }, now) {
        if (!actor) return 0;
        const life = `${actor.started} ${actor.recoveryUs}`;
        const isNew = this.lives.has(id) ? this.lives.get(id) !== life : actor.restarts > 0 && Math.abs(now - actor.started) < SHOWN_MS;
        this.lives.set(id, life);
        return isNew ? actor.recoveryUs / 1000 : 0;
    }
}

/** @param {Incident} incident @param {number} now */
export const describeIncident = ({ what, since, until }, now) =>
    (until ? `${what}, back after ${duration(until - since)}` : `${what} for ${duration(Math.max(now - since, 1))}`);

/**
 * Returns how a part is drawn: a class, and a few words.
 * @param {Scene} scene @param {Part} part @returns {{look: '' | 'bad' | 'waits' | 'back', words: string, short?: string}}
 */
export function lookOf({ tables, now }, part) {
    const incident = tables.incident.get(part.id);
    if (part.trouble) return { look: 'bad', words: part.trouble };
    if (incident && !incident.until) return { look: 'waits', words: 'recovering' };
    if (incident && now - incident.until < SHOWN_MS && !troubleAround(part)) {
        const time = duration(incident.until - incident.since);
        return { look: now - incident.since < RED_MS ? 'bad' : 'back', words: `back after ${time}`, short: `↻ ${time}` };
    }
    return part.actor?.state === 'running' ? { look: 'waits', words: 'not ready' } : { look: '', words: '' };
}
