// Measures for tests/bench/ui.sh.
import { readFileSync, readdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { finish, openPage, run, sleep, startUi } from './browser.js';

const ROUNDS = 3;
const SECONDS = 10; // the nodes renew their leases once in this time
const pids = (await run('pgrep', ['-f', `actor-process.*${dirname(process.env.TROUPE_SOCKET)}`])).trim().split('\n');
const median = values => values.sort((a, b) => a - b)[values.length >> 1];
const cpuNs = () => pids.flatMap(pid => readdirSync(`/proc/${pid}/task`).map(thread => `/proc/${pid}/task/${thread}/schedstat`))
    .reduce((sum, file) => sum + parseInt(readFileSync(file, 'utf8')), 0);

async function percentOfCore() {
    await sleep(2000);
    const before = cpuNs();
    await sleep(SECONDS * 1000);
    return (cpuNs() - before) / SECONDS / 1e7;
}

// The feed is read without a browser, which would take the processors from the cluster.
const ui = await startUi();
const [closed, open] = [[], []];
for (let i = 0; i < ROUNDS; i++) {
    closed.push(await percentOfCore());
    const abort = new AbortController();
    const feed = await fetch(new URL('/api/feed', ui.url), { headers: ui.headers, signal: abort.signal });
    feed.body.pipeTo(new WritableStream()).catch(() => {});
    open.push(await percentOfCore());
    abort.abort();
}
console.log(`the cluster's share of a core: ${median(closed).toFixed(2)} % with a closed page, ${median(open).toFixed(2)} % with an open one`);

// From the start of the command until the browser has drawn the change.
const page = await openPage(ui.url);
await page.sees('.summary', 'may still fail');
async function timeToShow(words, id) {
    const drawn = page.evaluate(selector => new Promise(resolve => {
        const look = () => (document.querySelector(selector) ? resolve(Date.now()) : requestAnimationFrame(look));
        look();
    }), `[data-id="${id}"].bad`);
    const begun = Date.now();
    await run('troupectl', ['chaos', ...words, id]);
    const ms = await drawn - begun;
    await sleep(2500);
    return ms;
}
for (const [words, id] of [[['kill'], 'node/master-3'], [['kill'], 'scheduler/master-2'], [['pause', '--for=300ms'], 'node/node-2']]) {
    const times = [];
    for (let i = 0; i < ROUNDS; i++) times.push(await timeToShow(words, id));
    console.log(`chaos ${words[0]} ${id} is drawn after ${median(times)} ms, at worst ${Math.max(...times)} ms`);
}
await finish();
