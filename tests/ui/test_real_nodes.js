// The page on a cluster of `troupe init` and `troupe join`, with the master m1 and the worker w1.
import assert from 'node:assert/strict';
import { check, ctl, finish, openPage, startUi } from './browser.js';

const HOSTILE = '<img src=x onerror=alert(1)><b>"bold"</b>';
const ui = await startUi();
const page = await openPage(ui.url);
const restarts = () => ctl('get', 'actor', 'kubelet/w1', '-o', 'jsonpath={.status.restarts}');

await check('the master passes on the report of its worker', async () => {
    await page.sees('.summary', 'm1 leads · 1 of 1 master up · none may fail');
    await page.part('proxy/w1').waitFor();
    await page.part('apiserver/m1:kubelet/w1').waitFor({ state: 'attached' });
});

await check('a fault on real nodes needs a confirmation', async () => {
    assert.equal((await fetch(new URL('/api/fault?kind=kill&target=kubelet/w1', ui.url), { method: 'POST', headers: ui.headers })).status, 428);
    await page.select('kubelet/w1');
    await page.press('Kill');
    await page.sees('dialog pre', 'troupectl chaos kill kubelet/w1');
    await page.press('Cancel');
    assert.equal(await restarts(), '');
    await page.press('Kill');
    await page.press('Cause the fault');
    await page.sees('.incidents li', /kubelet\/w1 .*back after/);
    assert.equal(await restarts(), '1');
});

await check('a container\'s log is text, whatever it holds', async () => {
    await ctl('run', 'noisy', '--image=busybox', '--restart=Never', '--', 'printf', '%s\\000\\377\\033[31m end\\n', HOSTILE);
    await page.press('Workloads');
    await page.press('default/noisy');
    await page.sees('.log', `${HOSTILE} \uFFFD\u001b[31m end`);
    assert.equal(await page.locator('main img, .log b').count(), 0);
});

await check('the console has no error', () => assert.deepEqual(page.problems, []));
await finish();
