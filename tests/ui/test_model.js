// The modules of the page that need no browser.
import assert from 'node:assert/strict';
import { quote } from '../../cli/troupectl/ui/page/format.js';
import { History } from '../../cli/troupectl/ui/page/history.js';
import { findOutages } from '../../cli/troupectl/ui/page/gaps.js';
import { IncidentLog } from '../../cli/troupectl/ui/page/incidents.js';
import { layOut } from '../../cli/troupectl/ui/page/layout.js';
import { buildModel } from '../../cli/troupectl/ui/page/model.js';
import { check, run } from './browser.js';

const actor = (address, state = 'ready') => ({ address, state, started: 1, recoveryUs: 0 });
const running = (host, actors, faults = []) => ({ host, state: 'running', actors, groups: [], faults });
const master = (name, faults, state) => running(name, ['store', 'apiserver', 'disk', 'kubelet'].map(role => actor(`${role}/${name}`, state)), faults);
const member = role => ({ commit: 5, peers: ['m1', 'm2', 'm3'].map(name => ({ name, kind: 'voter', heardMs: 0 })), transitions: [{ role, term: 2 }] });

function cluster(nodes = 0) {
    const history = new History();
    for (const name of ['m1', 'm2', 'm3']) {
        history.take([1000, 'process', name, master(name)]);
        history.take([1000, 'member', name, member(name === 'm1' ? 'leader' : 'follower')]);
    }
    for (let i = 1; i <= nodes; i++) history.take([1000, 'node', `node-${i}`, { ready: true }]);
    return history;
}

await check('the tables of each past time are what was live then', () => {
    const history = new History();
    const seen = [];
    for (let at = 1, draw = 7; at <= 300; at++) {
        draw = (draw * 1103515245 + 12345) % 2147483648;
        history.take([at, 'pod', `p${(draw >> 8) % 9}`, (draw >> 16) % 3 ? { at } : null]);
        seen[at] = new Map(history.live.pod);
        const past = 1 + ((draw >> 4) % at);
        assert.deepEqual(history.tablesAt(past).pod, seen[past]);
    }
});

await check('old changes are dropped, and their result stays', () => {
    const history = cluster();
    history.take([600e3, 'node', 'late', { ready: true }]);
    history.trim();
    assert.equal(history.changes.length, 1);
    assert.deepEqual([history.tablesAt(history.first).process.size, history.tablesAt(history.first).node.size], [3, 0]);
});

await check('masters that are gone or cut off count against the quorum, until the fault ends', () => {
    const history = cluster();
    const mayFail = now => buildModel(history.live, now).quorum.mayFail;
    assert.equal(mayFail(1000), 1);
    history.take([2000, 'process', 'm3', { host: '', state: 'gone', actors: [], faults: [] }]);
    assert.equal(mayFail(2000), 0);
    history.take([3000, 'process', 'm1', master('m1', [{ name: 'f', kind: 'partition', from: '*/m2', to: '*', until: 4000 }])]);
    assert.deepEqual([mayFail(3000), mayFail(4000)], [-1, 0]);
});

await check('a recovery lasts until all actors are ready', () => {
    const [history, incidents] = [cluster(), new IncidentLog()];
    for (const [at, row] of [[1500, master('m2')], [2000, { host: '', state: 'gone', actors: [], faults: [] }], [2050, master('m2', [], 'running')], [2300, master('m2')]]) {
        history.take([at, 'process', 'm2', row]);
        incidents.update(history);
    }
    assert.deepEqual([...history.live.incident], [['node/m2', { what: 'not reachable', since: 2000, until: 2300 }]]);
});

await check('a part that was never seen ready has no recovery', () => {
    const [history, incidents] = [cluster(), new IncidentLog()];
    for (const row of [{ host: '', state: 'gone', actors: [], faults: [] }, master('m2')]) {
        history.take([2000, 'process', 'm2', row]);
        incidents.update(history);
    }
    assert.equal(history.live.incident.size, 0);
});

await check('an unplugged master is out of the quorum, though it reports', () => {
    const history = cluster();
    history.take([2000, 'machine', 'm2', 'unplugged']);
    history.take([2000, 'machine', 'm3', 'off']);
    const model = buildModel(history.live, 2000);
    assert.deepEqual([model.parts.get('node/m2').trouble, model.quorum.mayFail], ['unplugged', -1]);
});

await check('the gap of a URL lasts from its first failed request to the next good answer', () => {
    const visits = ['', 'no answer', 'no answer', '', 'status 503', ''].map((error, i) => ({ at: i * 100, ms: 1, error }));
    assert.deepEqual(findOutages(visits), [{ since: 100, until: 301 }, { since: 400, until: 501 }]);
    const ends = results => findOutages([...results].map((c, i) => ({ at: i * 100, ms: Number(c) * 100, error: c === 'x' ? 'no answer' : '' }))).map(gap => gap.until);
    assert.deepEqual(['0xxx9876543210', '0x907050', '88888x8888'].map(ends), [[1300], [300], [700]]);
});

await check('no boxes overlap, and 1,000 nodes fit on a screen', () => {
    for (const [nodes, width] of [[3, 330], [12, 980], [12, 1400], [1000, 980]]) {
        const drawing = layOut(buildModel(cluster(nodes).live, 1000), width);
        for (const a of drawing.boxes) {
            assert.ok(a.x >= 0 && a.x + a.w <= drawing.width && a.y + a.h <= drawing.height, a.part.id);
            for (const b of drawing.boxes.filter(box => box !== a && box.part.parent === a.part.parent))
                assert.ok(a.x >= b.x + b.w || b.x >= a.x + a.w || a.y >= b.y + b.h || b.y >= a.y + a.h, `${a.part.id} and ${b.part.id}`);
        }
        assert.ok(nodes < 1000 || drawing.height < 800);
    }
});

await check('a shown command keeps names as they are', async () => {
    const name = 'a\'b $(c) "d" *';
    assert.equal(await run('sh', ['-c', `printf %s ${quote(name)}`]), name);
});
