// Keeps the tables of the feed, and their changes of the last minutes for the time slider.
/** @import {Probe, ProcessRow, Tables, Visit} from './types.js' */
/** @typedef {{at: number, table: keyof Tables, key: string, row: unknown, previous: unknown}} Change */

const KEPT_MS = 5 * 60e3;
const CHANGES_MAX = 500e3;
/** @type {(keyof Tables)[]} */
const NAMES = ['process', 'traffic', 'member', 'node', 'pod', 'deployment', 'event', 'experiment', 'problems', 'setting', 'machine', 'incident'];

/** @param {Tables} [from] */
const copyTables = from => /** @type {Tables} */ (Object.fromEntries(
    NAMES.map(name => [name, new Map(/** @type {Map<string, any>} */ (from?.[name]))])));

/** @param {Tables} tables @param {Change} change @param {any} row */
function put(tables, { table, key }, row) {
    if (row === null || row === undefined) tables[table].delete(key);
    else tables[table].set(key, row);
}

export class History {
    live = copyTables();
    /** @type {Change[]} */
    changes = [];
    /** @type {Probe[]} */
    probes = [];
    /** @type {Visit[]} */
    visits = [];
    url = '';
    first = 0;
    last = 0;
    /** @type {{seed: string, broken?: string} | null} */
    recording = null;
    /** The tables of the slider's time, which contain the first `applied` changes.
     * @type {{tables: Tables, applied: number} | null} */
    past = null;

    /** @param {keyof Tables} table @param {string} key @param {unknown} row null deletes it */
    set(table, key, row) {
        const change = { at: this.last, table, key, row, previous: this.live[table].get(key) };
        this.changes.push(change);
        put(this.live, change, row);
    }

    /** Takes one line of the feed. @param {[number, string, string, any]} line */
    take([at, table, key, row]) {
        if (table === 'recording') Object.assign(this, new History(), { recording: row });
        this.last = Math.max(this.last, at);
        this.first ||= at;
        if (table === 'setting' && key === 'url' && row !== this.url) Object.assign(this, { url: row, visits: [] });
        if (table === 'verdict' && this.recording) this.recording.broken = row.broken;
        else if (table === 'probe') this.probes.push({ ...row, at });
        else if (table === 'visit') this.visits.push({ at: at - row.ageMs, ms: row.ms, error: row.error });
        else if (table === 'live') this.clear();
        else if (table === 'process') this.set(table, key, this.withLastKnown(key, row));
        else if (NAMES.some(name => name === table)) this.set(/** @type {keyof Tables} */ (table), key, row);
    }

    /** A process that does not report keeps its actors, and its pause. @param {string} name @param {ProcessRow} row */
    withLastKnown(name, row) {
        const known = this.live.process.get(name);
        if (!known || row.state === 'running') return row;
        return { ...known, state: row.state, faults: known.faults.filter(fault => fault.kind === 'pause') };
    }

    /** After a new connection all rows come again. */
    clear() {
        for (const table of NAMES.filter(name => name !== 'incident'))
            for (const key of [...this.live[table].keys()]) this.set(table, key, null);
    }

    /** Drops old changes, in steps of some seconds. */
    trim() {
        if (this.recording || (this.last - this.first < KEPT_MS + 10e3 && this.changes.length < CHANGES_MAX)) return;
        this.first = Math.max(this.last - KEPT_MS, this.changes.at(-CHANGES_MAX / 2)?.at ?? 0);
        this.changes = this.changes.filter(change => change.at > this.first);
        this.probes = this.probes.filter(probe => probe.at > this.first);
        this.visits = this.visits.filter(visit => visit.at > this.first);
        this.past = null;
    }

    /** @param {number | null} at null: now @returns {Tables} */
    tablesAt(at) {
        if (at === null) {
            this.past = null;
            return this.live;
        }
        const past = (this.past ??= { tables: copyTables(this.live), applied: this.changes.length });
        for (; this.changes[past.applied - 1]?.at > at; past.applied--)
            put(past.tables, this.changes[past.applied - 1], this.changes[past.applied - 1].previous);
        for (; this.changes[past.applied]?.at <= at; past.applied++)
            put(past.tables, this.changes[past.applied], this.changes[past.applied].row);
        return past.tables;
    }
}
