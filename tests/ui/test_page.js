// The page in Chromium, on `troupe dev --masters=3`.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { apply, check, ctl, deployment, finish, openPage, run, sleep, startUi, until } from './browser.js';

const HOSTILE = '<img src=x onerror=alert(1)></script>"\'&amp;';
const SLIDER_STEP_MAX_MS = 310; // a thousandth of the longest history
const work = process.env.HOME;
const ui = await startUi();
const page = await openPage(ui.url);
const isWell = async () => {
    await page.sees('.summary', '3 of 3 masters up · 1 may still fail');
    await until(async () => !(await page.locator('.part.bad, .part.waits').count()));
};
const endFaults = async () => {
    await page.press('End all faults');
    await isWell();
};

await check('the page shows masters, nodes, leaders and traffic', async () => {
    await isWell();
    await page.sees(`[data-id="store/${await page.leader()}"].leads`);
    await page.sees('[data-id="node/node-3"]', 'simulated');
    await page.sees('.labels', /\d\/s/);
    assert.equal(new URL(page.url()).hash, '', 'the token has left the address');
});

await check('a click kills the leader, and another master leads in a later term', async () => {
    const termOf = async name => Number(await page.part(name).locator('dt:text-is("Term") + dd').textContent());
    const old = await page.leader();
    await page.press('Raft');
    const term = await termOf(old);
    await page.press('Cluster');
    await page.select(`node/${old}`);
    await page.press('Kill');
    await page.sees('footer code', `troupectl chaos kill node/${old}`);
    await page.sees('.incidents li', new RegExp(`node/${old} .*, back after \\d`));
    await isWell();
    await page.press('Raft');
    const leader = await page.leader();
    assert.ok(await termOf(leader) > term);
    await page.sees('.raft td', `votes for ${leader}`);
    await page.sees('.raft td', `follows ${leader} in term ${await termOf(leader)}`);
    await page.press('Cluster');
});

await check('while the first master is paused, another one reports the nodes', async () => {
    await page.select('node/master-1');
    await page.press('Pause');
    await page.sees('.incidents li', /node\/master-1 paused/);
    await until(() => ctl('chaos', 'kill', 'kubelet/node-1').catch(() => false));
    await page.sees('.incidents li', /kubelet\/node-1 .*back after/);
    await page.sees('.incidents li', /node\/master-1 paused, back after/);
    await isWell();
});

await page.getByLabel('A fault ends after').selectOption('60');
await check('without a quorum the strip shows a gap, and the page goes on', async () => {
    const leader = await page.leader();
    for (const master of ['master-1', 'master-2', 'master-3'].filter(name => name !== leader)) {
        await page.select(`node/${master}`);
        await page.press('Cut off');
        await page.sees(`[data-id="node/${master}"].bad`, 'cut off');
    }
    await page.sees('.summary', 'No quorum: 1 of 3');
    await page.sees('.strip .gap', /longest gap [\d.]+ s/);
    await sleep(SLIDER_STEP_MAX_MS);
    await endFaults();
});

await check('the slider shows the past, in which nothing can be broken', async () => {
    await page.getByRole('slider').fill('999');
    // All steps are taken in one task of the page: between two tasks the history grows, and each step means another time.
    await page.getByRole('slider').evaluate(slider => {
        for (let place = 998; place >= 0 && !document.querySelector('.summary').textContent.includes('No quorum'); place--) {
            slider.value = place;
            slider.dispatchEvent(new Event('input'));
        }
    });
    await page.sees('.summary', 'No quorum');
    assert.ok(await page.getByRole('button', { name: 'Kill', exact: true }).isDisabled());
    await page.sees('.notice', 'the past');
});
await page.press('Live');
await isWell();

await check('the keyboard alone kills an actor, which is back with its time', async () => {
    await page.part('scheduler/master-2').focus();
    await page.keyboard.press('Enter');
    await page.sees('aside h2', 'scheduler/master-2');
    await until(async () => {
        await page.keyboard.press('Tab');
        return page.evaluate(() => document.activeElement.textContent === 'Kill');
    });
    await page.keyboard.press('Enter');
    await page.sees('.incidents li', /scheduler\/master-2 restarted, back after \d/);
    assert.match(await ctl('get', 'actor', 'scheduler/master-2'), /chaos f-/);
});

await check('the buttons belong to a new selection at once', async () => {
    await page.select('store/master-1');
    const heading = await page.locator('aside td button', { hasText: 'store/master-2' }).evaluate(link => {
        link.click();
        return document.querySelector('aside h2').textContent;
    });
    assert.match(heading, /↔/);
    await page.press('Close');
});

await check('a link is delayed, and a fault of the command line shows, too', async () => {
    await page.select('store/master-1');
    await page.locator('aside td button', { hasText: 'store/master-2' }).click();
    await page.press('Delay');
    await page.sees('.labels', 'delayed');
    assert.match(await ctl('chaos', 'list'), /store\/master-\d ↔ store\/master-\d by 200ms/);
    await ctl('chaos', 'pause', 'node/node-2', '--for', '60s');
    await page.sees('[data-id="node/node-2"].bad', 'paused');
    await endFaults();
});

await check('workloads show pods, why one waits, events and logs, all as text', async () => {
    await apply(deployment('web', 3));
    await apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'picky' }, spec: { nodeSelector: { disk: 'none' }, containers: [{ name: 'c', image: 'nginx' }] } });
    await apply({ apiVersion: 'v1', kind: 'Event', metadata: { name: 'odd' }, reason: HOSTILE, message: HOSTILE, type: 'Warning',
        lastTimestamp: '2100-01-01T00:00:00Z', involvedObject: { kind: 'Pod', namespace: 'default', name: HOSTILE } });
    await page.press('Workloads');
    await page.sees('tr', /default\/web\s*3 of 3/);
    await page.sees('tr', /default\/picky.*Pending.*didn't match Pod's node affinity/);
    await page.sees('.events li', `Pod ${HOSTILE}`);
    await page.getByLabel('Filter').fill('app=web');
    await until(async () => !(await page.getByRole('button', { name: 'default/picky' }).count()));
    await page.locator('td button', { hasText: 'default/web-' }).first().click();
    await page.sees('.log', 'nginx');
    assert.equal(await page.locator('main img').count(), 0);
});

await check('a problem is listed with its next step, until it is gone', async () => {
    await page.getByRole('button', { name: 'Problems' }).click();
    await page.sees('main', 'There are none.');
    await apply({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: 'odd', annotations: { 'troupe.io/backup-failure': HOSTILE } },
        spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/odd' }, claimRef: { namespace: 'shop', name: 'odd' } } });
    await page.sees('.problems li', /claim shop\/odd.*warning: CopyFailed.*sudo troupe backup/);
    await page.sees('.problems li', HOSTILE);
    await page.sees('nav', 'Problems 1');
    assert.equal(await page.locator('main img').count(), 0);
    await ctl('delete', 'pv', 'odd');
    await page.sees('main', 'There are none.');
});

await check('a write is a waterfall that reaches the disks', async () => {
    await page.press('Request');
    await page.press('Trace a write');
    await page.sees('.hop', /client → apiserver.*api\.Patch/);
    await page.sees('.hop', /→ disk\//);
    await ctl('get', 'configmaps');
    await page.press('Last command of troupectl');
    await page.sees('.hop', /client → apiserver.*api\.List/);
});

await check('an experiment is saved as one HTML file', async () => {
    await apply({ apiVersion: 'chaos.troupe.io/v1', kind: 'Experiment', metadata: { name: 'short' },
        spec: { duration: '1s', recoveryTimeout: '60s', steadyState: [{ type: 'API' }],
            faults: [{ name: 'one', action: 'kill', targets: ['scheduler/master-1'], at: '100ms' }] } });
    await page.press('Experiments');
    await page.sees('.report .verdict', 'Passed');
    const [download] = await Promise.all([page.waitForEvent('download'), page.press('Save as HTML')]);
    await download.saveAs(`${work}/short.html`);
    const saved = await openPage(`file://${work}/short.html`);
    await saved.sees('.verdict', 'Passed');
    assert.ok((await saved.locator('rect.fault').boundingBox()).width > 0);
    assert.doesNotMatch(readFileSync(`${work}/short.html`, 'utf8'), /<script|https?:\/\//);
    assert.deepEqual(saved.problems, []);
    await saved.close();
    await page.press('Delete');
    await until(async () => !(await page.locator('.report').count()));
});

await check('every view fits a phone, and nothing moves with reduced motion', async () => {
    await page.setViewportSize({ width: 360, height: 700 });
    for (const view of ['Raft', 'Workloads', 'Request', 'Experiments', 'Problems', 'Cluster']) {
        await page.locator('nav button', { hasText: view }).click();
        await page.sees('nav [aria-current]', view);
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), 360, view);
    }
    assert.equal(await page.evaluate(() => document.getAnimations().length), 0);
    await page.emulateMedia({ reducedMotion: 'no-preference' });
    await until(() => page.evaluate(() => document.getAnimations().length));
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.setViewportSize({ width: 1340, height: 800 });
});

await check('the page is dark on request', async () => {
    const background = () => page.evaluate(() => getComputedStyle(document.body).backgroundColor);
    const light = await background();
    await page.press('Light or dark');
    assert.notEqual(await background(), light);
});

await check('the console has no error', () => assert.deepEqual(page.problems, []));

await check('the page recovers when all masters were killed', async () => {
    await ctl('chaos', 'kill', 'node/master-*').catch(() => {}); // its API server may end before the answer
    await until(async () => await page.locator('.incidents li', { hasText: /node\/master-\d .*, back/ }).count() === 3);
    await isWell();
});

await check('the page recovers from a lost connection, and has what it missed', async () => {
    ui.child.kill('SIGSTOP');
    await page.sees('.notice', 'connection to troupectl ui is lost')
        .then(() => ctl('delete', 'pod', 'picky'))
        .finally(() => ui.child.kill('SIGCONT'));
    await page.locator('.notice').waitFor({ state: 'detached' });
    await page.press('Workloads');
    await page.getByLabel('Filter').fill('');
    await page.sees('tr', 'default/web-');
    await until(async () => !(await page.getByRole('button', { name: 'default/picky' }).count()));
});

// ---- the server's guards ----
async function answerTo(path, headers, method = 'POST', body = '') {
    const [response] = await once(request(new URL(path, ui.url), { method, headers }).end(body), 'response');
    response.destroy();
    return response;
}

await check('calls need the token, our Host and our Origin', async () => {
    const codeOf = async (...args) => (await answerTo(...args)).statusCode;
    assert.equal(await codeOf('/api/clear', ui.headers), 200);
    assert.equal(await codeOf('/api/clear', {}), 401);
    assert.equal(await codeOf('/api/feed', { Authorization: `Bearer ${'0'.repeat(32)}` }, 'GET'), 401);
    assert.equal(await codeOf('/api/clear', { ...ui.headers, Host: 'example.com' }), 403);
    assert.equal(await codeOf('/api/clear', { ...ui.headers, Origin: 'http://example.com' }), 403);
    assert.equal(await codeOf('/api/clear', ui.headers, 'GET'), 405);
    assert.equal(await codeOf('/types.js', {}, 'GET'), 404);
    assert.equal(await codeOf('/api/fault?kind=pause&target=scheduler', ui.headers), 400);
    assert.equal(await codeOf('/api/fault?kind=kill', ui.headers), 400);
    assert.equal(await codeOf('/api/create', ui.headers, 'POST', '{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a"}}'), 400);
    assert.equal(await codeOf('/api/create', ui.headers, 'POST', ' '.repeat(100e3)), 413);
    assert.match((await answerTo('/', {}, 'GET')).headers['content-security-policy'], /default-src 'none'; script-src 'self'; style-src 'self'/);
});

await check('the browser gets a ticket that works once', async () => {
    writeFileSync(`${work}/browser`, `#!/bin/sh\necho "$1" > ${work}/opened\n`, { mode: 0o755 });
    writeFileSync(`${work}/opened`, '');
    const other = await startUi([], { BROWSER: `${work}/browser` });
    const url = await until(() => readFileSync(`${work}/opened`, 'utf8').trim());
    assert.ok(!url.includes(other.url.hash.split('=')[1]));
    for (const [selector, text] of [['.summary', 'may still fail'], ['.notice', 'The token is wrong']]) {
        const opened = await openPage(url);
        await opened.sees(selector, text);
        await opened.close();
    }
});

await check('a closed page asks nothing, and the command cleans up', async () => {
    const reports = async () => (await run('troupe', ['metrics'])).match(/system_reports_total.*/g).sort().join();
    const changes = async () => await reports() !== await sleep(2500).then(reports);
    await until(changes);
    await page.close();
    await until(async () => !await changes());
    await ctl('get', 'configmap', '-n', 'kube-system', 'troupe-ui-probe');
    ui.child.kill('SIGTERM');
    assert.deepEqual(await once(ui.child, 'exit'), [0, null]);
    await assert.rejects(ctl('get', 'configmap', '-n', 'kube-system', 'troupe-ui-probe'), /NotFound/);
});

// ---- a recording ----
await check('a recorded seed is the same run, and the slider goes through it', async () => {
    const seed = ['simulate', '--masters', '3', '--seed', '7'];
    const hashOf = async words => (await run('troupe', words)).match(/trace hash \w+/)[0];
    assert.equal(await hashOf([...seed, '--record', `${work}/seed.jsonl`]), await hashOf(seed));
    await assert.rejects(ctl('ui', '-f', `${work}/short.html`), /is no recording/);
    const replay = await openPage((await startUi(['--no-browser', '-f', `${work}/seed.jsonl`])).url);
    await replay.sees('.notice', 'seed 7, which has passed');
    await replay.getByRole('slider').fill('1000');
    await replay.sees('.summary', '3 of 3 masters up');
    await replay.sees('.incidents', 'back after');
    await replay.sees('[data-id="node/node-5"]', /[1-9]\d* pod/);
    await replay.getByRole('slider').fill('0');
    await replay.sees('.summary', 'Waiting for reports');
    assert.deepEqual(replay.problems, []);
});
await finish();
